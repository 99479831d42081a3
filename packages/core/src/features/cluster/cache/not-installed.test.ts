import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeClock, settled } from "../../../../test/fake-clock.ts";
import { createRecordingLogger } from "../../../../test/log-recorder.ts";
import { createScriptedCluster } from "../../../../test/scripted-cluster.ts";
import { ClusterError } from "../../../diagnostics/errors.ts";
import { startPluginCaches } from "./cache.ts";

describe("an optional resource that the cluster does not have", () => {
  async function getWarnings(resource: string, served: string[], { cache = true } = {}) {
    const listed = new ClusterError("no such resource", { status: 404, reason: "NotFound" });
    const connection = Object.assign(createScriptedCluster(), { listed, served, namespace: "default" });
    const log = createRecordingLogger();
    const reads = [{ resource, keep: () => true, selections: [{}], optional: true, cache }];
    const caches = startPluginCaches({ connection, reads, log, clock: createFakeClock(), registry: new Registry() });
    await settled();
    await caches.close();
    return log.lines.filter(({ level }) => level === "warn").map(({ reason }) => reason);
  }
  const monitors = ["podmonitors", "servicemonitors", "servicemonitors/status"];

  for (const cache of [true, false]) {
    it(`causes a warning if the cluster has a similar name, with cache: ${cache}`, async () => {
      expect(await getWarnings("monitoring.coreos.com/v1/servicemonitor", monitors, { cache })).to.deep.equal([
        'the cluster has "monitoring.coreos.com/v1/servicemonitors"',
      ]);
    });
  }

  it("causes a warning if a built-in group has no such version or resource", async () => {
    expect(await getWarnings("apps/v2/deployments", [])).to.deep.equal(["deployments do not have the version v2"]);
    expect(await getWarnings("apps/v1/rollouts", ["deployments"])).to.deep.equal([
      'the API group "apps" has no resource "rollouts"',
    ]);
  });

  it("causes no warning if only other resources of its group are installed, or none", async () => {
    expect(await getWarnings("monitoring.coreos.com/v1/servicemonitors", ["podmonitors"])).to.deep.equal([]);
    expect(await getWarnings("monitoring.coreos.com/v1/servicemonitors", [])).to.deep.equal([]);
    expect(await getWarnings("resource.k8s.io/v1/resourceclaims", [])).to.deep.equal([]);
  });

  it("causes no warning once it is installed", async () => {
    expect(await getWarnings("monitoring.coreos.com/v1/servicemonitors", monitors, { cache: false })).to.deep.equal([]);
  });
});
