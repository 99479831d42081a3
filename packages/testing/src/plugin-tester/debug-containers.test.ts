import { expect } from "chai";
import { describe, it } from "mocha";
import {
  createMutator,
  listFindings,
  listNewDebugContainers,
  type Mutate,
  testMutator,
  useMirror,
} from "../../test/mutators.ts";
import { type Any, pod } from "../../test/naive-rules.ts";
import { creates, updates } from "../admission/requests.ts";

describe("PluginTester: existing ephemeral containers", () => {
  const KEY = "immutable spec.ephemeralContainers";
  const on = { "v1/pods": ["CREATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] };
  const debugged = pod({}, { ephemeralContainers: [{ name: "debugger", image: "busybox" }] });
  const debug = updates(pod(), debugged, { subResource: "ephemeralcontainers" });
  const rewriteAll: Mutate = ({ spec }) => useMirror(spec.ephemeralContainers ?? spec.containers);

  it("says what fails, and how to fix or accept it", async () => {
    expect(await testMutator(createMutator(rewriteAll, on), debug))
      .to.include("kubectl debug fails")
      .and.include("Skip the containers whose names are in oldObject.spec.ephemeralContainers")
      .and.include(`acceptedFindings: { "${KEY}": `);
  });

  it("reports a mutator whose suite only creates a Pod, with a generated name", async () => {
    const request = creates({ ...pod(), metadata: { generateName: "a-" } });
    expect(await listFindings(rewriteAll, request, on)).to.deep.equal([KEY]);
  });

  it("reports a mutator that removes a container", async () => {
    const keepLast: Mutate = ({ spec }) => useMirror((spec.ephemeralContainers = spec.ephemeralContainers.slice(-1)));
    expect(await listFindings(keepLast, debug, on)).to.deep.equal([KEY]);
  });

  const harmless: Record<string, Mutate> = {
    "skips existing containers": (_object, _context, request) => useMirror(listNewDebugContainers(request)),
    "adds an empty list, which the API server drops": ({ spec }, _context, request) => {
      spec.ephemeralContainers.forEach((container: Any) => (container.env ??= []));
      useMirror(listNewDebugContainers(request));
    },
    "denies a second container": ({ spec }, { deny }) => {
      useMirror(spec.ephemeralContainers);
      if (spec.ephemeralContainers.length > 1) deny("no");
    },
  };
  for (const [name, mutate] of Object.entries(harmless)) {
    it(`passes a mutator that ${name}`, async () => expect(await listFindings(mutate, debug, on)).to.deep.equal([]));
  }
});
