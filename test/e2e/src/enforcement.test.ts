import { definePlugin, type Enforcement } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { onPodCreate, pod } from "./pods.ts";
import { getSharedCluster } from "./shared-control-plane.ts";
import { useTestBed, webhookName } from "./test-fixture.ts";

const warns = definePlugin({
  name: "warns",
  validate: {
    on: onPodCreate,
    sideEffects: "None",
    handle: (_request, { warn }) => warn("this image is old"),
  },
});

const rootSpec = { containers: [{ name: "web", image: "nginx", securityContext: { runAsUser: 0 } }] };

describe("a plugin whose enforcement is warn or audit", () => {
  const bed = useTestBed();
  const create = (object: object) => bed.kubectl(["create", "-f", "-"], object);

  for (const enforcement of ["warn", "audit"] as const satisfies Enforcement[]) {
    it(`blocks no Pods while the server is down, with enforcement ${enforcement}`, async () => {
      const server = await bed.serve([{ plugin: runAsNonRoot(), enforcement }]);
      await server.close();
      const { stderr, exitCode } = await create(pod(`down-${enforcement}`));
      expect(exitCode, stderr).to.equal(0);
    });
  }

  it("shows its changes and denials to the user, without an effect, with enforcement warn", async () => {
    const plugin = runAsNonRoot({ strict: true });
    await bed.serve([{ plugin, enforcement: "warn" }]);
    const good = await create(pod("good"));
    expect(good.stderr).to.include("run-as-nonroot (not enforced) would change: ");
    expect(good.stderr).not.to.include("would deny");
    const bad = await create({ ...pod("bad"), spec: rootSpec });
    expect(bad.stderr).to.include("run-as-nonroot (not enforced) would deny: ");
    // The API server does not store the changes.
    expect((await bed.getStored("pod/good")).spec.securityContext).to.deep.equal({});
  });

  it("writes its result only to the audit log, with enforcement audit", async () => {
    await bed.serve([{ plugin: warns(), enforcement: "audit" }]);
    expect((await create(pod("audited"))).stderr).to.equal("");
    await waitUntil(
      async () => {
        const events = await (await getSharedCluster()).readAuditEvents();
        const texts = events.flatMap(({ annotations = {} }) => Object.values(annotations));
        return texts.includes("would warn: this image is old");
      },
      { what: "the audit annotation" },
    );
  });

  it("has both its change and its denial in the audit log", async () => {
    await bed.serve([{ plugin: runAsNonRoot({ strict: true }), enforcement: "audit" }]);
    await create({ ...pod("both"), spec: { containers: [...rootSpec.containers, { name: "plain", image: "nginx" }] } });
    const findEvent = async () =>
      (await (await getSharedCluster()).readAuditEvents()).find(({ objectRef }) => objectRef?.name === "both");
    await waitUntil(async () => (await findEvent()) !== undefined, { what: "the audit event" });
    const { annotations = {} } = (await findEvent()) ?? {};
    expect(annotations[`${webhookName}/run-as-nonroot`]).to.match(/^would change: /);
    expect(annotations[`${webhookName}/run-as-nonroot.validate`]).to.match(/^would deny: /);
  });
});
