import { expect } from "chai";
import { describe, it } from "mocha";
import { FIXED_JOB_CHANGES, JOB_STATES, job, SUSPENDED_JOB_CHANGES } from "../../test/jobs.ts";
import { listFindings, type Mutate } from "../../test/mutators.ts";
import type { Any } from "../../test/naive-rules.ts";
import { creates, updates } from "../admission/requests.ts";

// `fields.control-plane.test.ts` sends the same changes to a real API server.
describe("PluginTester: a mutator that changes the template of a Job", () => {
  for (const { name, suspend, status, isMutable } of JOB_STATES) {
    it(`knows which fields can change in a Job that ${name}`, async () => {
      const request = updates(job({ suspend }, status), job({ suspend, parallelism: 2 }, status));
      const accepted = [];
      for (const [field, change] of Object.entries({ ...SUSPENDED_JOB_CHANGES, ...FIXED_JOB_CHANGES })) {
        const findings = await listFindings(({ spec }) => change(spec.template), request);
        if (findings.length === 0) accepted.push(field);
        for (const key of findings) expect(key, field).to.match(/^immutable spec\.template\./);
      }
      expect(accepted).to.deep.equal(isMutable ? Object.keys(SUSPENDED_JOB_CHANGES) : []);
    });
  }

  const on = { "batch/v1/jobs": ["CREATE", "UPDATE"] };
  const cap: Mutate = ({ spec }) => (spec.template.spec.containers[0].resources.limits.cpu = "2");
  const KEY = "immutable spec.template.spec.containers.resources.limits.cpu";
  const [running, suspended] = [job(), job({ suspend: true })];

  it("tries a later update of a new Job, also after it has been resumed", async () => {
    const capIfSuspended: Mutate = (object, ...rest) => object.spec.suspend && cap(object, ...rest);
    expect(await listFindings(capIfSuspended, creates(suspended), on)).to.deep.equal([]);
    expect(await listFindings(cap, creates(suspended), on)).to.deep.equal([KEY]);
    expect(await listFindings(cap, creates(running), on)).to.deep.equal([KEY]);
  });

  it("passes a mutator that leaves a Job alone once it has started", async () => {
    const capUntilStart: Mutate = (object, ...rest) => !object.status?.startTime && cap(object, ...rest);
    expect(await listFindings(capUntilStart, creates(suspended), on)).to.deep.equal([]);
  });

  it("passes a change in the update that resumes a Job, but not in the one that suspends it", async () => {
    const capOnToggle: Mutate = (object, context, request) =>
      object.spec.suspend !== request.oldObject.spec.suspend && cap(object, context, request);
    expect(await listFindings(capOnToggle, updates(suspended, running))).to.deep.equal([]);
    expect(await listFindings(capOnToggle, updates(running, suspended))).to.deep.equal([KEY]);
  });

  it("passes a change to a limit that the update adds", async () => {
    const unlimited: Any = job({ suspend: true });
    delete unlimited.spec.template.spec.containers[0].resources;
    expect(await listFindings(cap, updates(unlimited, suspended))).to.deep.equal([]);
  });
});
