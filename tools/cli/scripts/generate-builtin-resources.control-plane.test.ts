import { readFileSync } from "node:fs";
import { builtinResources } from "@gatewright/core";
import { isStored } from "@gatewright/core/k8s";
import { expect } from "chai";
import { describe, it } from "mocha";
import { toServedResources } from "./generate-builtin-resources.ts";
import { fetchServedApi } from "./kubernetes-types/fetch-served-api.ts";

describe("builtinResources", () => {
  it("has the resources of a real API server, and knows which ones it stores", async function () {
    const { gitVersion, resourceLists } = await fetchServedApi();
    const generated = readFileSync(
      new URL("../../../packages/core/src/k8s/discovered-resources.ts", import.meta.url),
      "utf8",
    );
    // KUBEBUILDER_ASSETS can have another version of Kubernetes, with other resources.
    if (!generated.includes(` kube-apiserver ${gitVersion} `)) this.skip();

    expect(builtinResources, "run: npm run generate resources").to.deep.equal(toServedResources(resourceLists));
    const watchable = resourceLists.flatMap(({ resources }) =>
      resources.filter(({ verbs }) => verbs.includes("watch")),
    );
    const stored = builtinResources.filter(isStored).map(({ resource }) => resource);
    expect(new Set(stored)).to.deep.equal(new Set(watchable.map(({ name }) => name)));
  });
});
