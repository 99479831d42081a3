import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import jsonPatch from "fast-json-patch";
import { before, describe, it } from "mocha";
import { sampleRequests } from "./sample-requests.ts";

describe("sampleRequests", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
  });

  for (const { operation, kind, resource, namespace, object } of sampleRequests) {
    if (operation !== "CREATE") continue;
    it(`includes a valid ${kind.kind} ${kind.version} with the defaults of kube-apiserver`, async () => {
      const { group, version } = resource;
      const api = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
      const place = kind.kind === "Namespace" || namespace === undefined ? "" : `/namespaces/${namespace}`;
      const path = `${api}${place}/${resource.resource}?dryRun=All`;
      const { status, text } = await plane.request(path, { method: "POST", body: object });
      expect(status, text).to.equal(201);
      const changes = jsonPatch.compare(object ?? {}, JSON.parse(text));
      const changed = changes.filter(({ op }) => op !== "add").map((change) => change.path);
      expect(changed).to.have.members(["/metadata/uid", "/metadata/creationTimestamp"]);
    });
  }
});
