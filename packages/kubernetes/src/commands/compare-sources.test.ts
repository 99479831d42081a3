import { randomUUID } from "node:crypto";
import type { SourceHashes } from "@gatewright/core/config";
import { expect } from "chai";
import { describe, it } from "mocha";
import { toRecordAnnotation, toRecordedSources } from "../configurations/record.ts";
import { compareSources } from "./compare-sources.ts";

const createDeployment = (uid: string) => ({ apiVersion: "apps/v1", kind: "Deployment", metadata: { uid } });
const toSources = (files: Record<string, string[]>): SourceHashes => new Map(Object.entries(files));

const deployment = createDeployment("7f0c1c9e-3f0b-4a55-9d0e-0a8f6c1d2b34");
const inImage = toSources({ "a.config.ts": ["a", "b"], "plugin.ts": ["c", "d"], "compiled.js": [] });

describe("compareSources(sources, live, deployment)", () => {
  const sources = toRecordedSources(inImage, deployment);
  // A server with only conversions has no calls.
  const annotations = toRecordAnnotation({ id: "", phase: "validate", keyId: "", calls: [], sources });
  const live = { mutate: undefined, validate: { apiVersion: "", kind: "", metadata: { annotations } } };

  it("reports a file only if it agrees in no hash", () => {
    const own = toSources({ "a.config.ts": ["changed", "b"], "plugin.ts": ["changed", "too"] });
    expect(compareSources(own, live, deployment).differences).to.deep.equal([
      "the Pods run another version of plugin.ts: build and deploy an image with a new tag",
    ]);
  });

  it("names the files that either side couldn't hash", () => {
    const own = toSources({ "a.config.ts": ["a", "b"], "plugin.ts": [], "compiled.js": ["e", "f"] });
    expect(compareSources(own, live, deployment)).to.deep.equal({
      differences: [],
      scope: "compared a.config.ts with the image, but not dependencies, plugin.ts, compiled.js",
    });
  });

  for (const [what, config, current] of [
    ["the Pods load another module", "b.config.ts", deployment],
    ["the Deployment has been replaced", "a.config.ts", createDeployment("other")],
    ["there is no Deployment", "a.config.ts", undefined],
  ] as const) {
    it(`says that nothing was compared if ${what}`, () => {
      const own = toSources({ [config]: ["a", "b"], "plugin.ts": ["changed", "too"] });
      const { differences, scope } = compareSources(own, live, current);
      expect(differences).to.deep.equal([]);
      expect(scope).to.include("options and code weren't compared");
    });
  }

  it("has checksums that can't be computed without the Deployment's uid", () => {
    const other = toRecordedSources(inImage, createDeployment(randomUUID()));
    expect(other?.files).to.have.all.keys("a.config.ts", "plugin.ts").and.not.deep.equal(sources?.files);
    expect(JSON.stringify(sources)).not.to.include(deployment.metadata.uid);
  });
});
