import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";
import { fetchServedApi } from "./fetch-served-api.ts";
import { generateShapesFile, SHAPES_FILE } from "./shapes-file.ts";
import { generateFiles, readGeneratedFiles, TYPES_FOLDER } from "./write-files.ts";

describe("@gatewright/kubernetes-types", () => {
  it("has the files that generate types writes for this version of Kubernetes", async function () {
    const checkedIn = readGeneratedFiles(TYPES_FOLDER);
    const api = await fetchServedApi();
    const head = checkedIn.get("kinds.ts")?.split("\n", 1)[0];
    // KUBEBUILDER_ASSETS may bring another version: then there is nothing to compare with.
    if (head?.includes(` ${api.gitVersion} `) !== true) this.skip();

    expect(readFileSync(SHAPES_FILE, "utf8")).to.equal(generateShapesFile(api));
    const generated = generateFiles(api, checkedIn);
    expect([...checkedIn.keys()]).to.have.members([...generated.keys()]);
    for (const [path, text] of generated) {
      expect(checkedIn.get(path) === text, join("src", path)).to.equal(true);
    }
  });
});
