import { type AdmissionRequest, definePlugin, type Outcome } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { onPodCreate, pod } from "./pods.ts";
import { service, useTestBed, webhookName } from "./test-fixture.ts";

const rootUser = { runAsNonRoot: true, runAsUser: 0 };
const rootDenial =
  `Error from server (Forbidden): error when creating "STDIN": admission webhook "${webhookName}" denied the ` +
  "request: spec.securityContext.runAsUser: uid 0 is root, which contradicts runAsNonRoot: true\n";

describe("a dry run, with run-as-nonroot", () => {
  const bed = useTestBed();
  const seen: AdmissionRequest[] = [];
  before("serve run-as-nonroot", () =>
    bed.serve([runAsNonRoot()], {
      server: {
        aroundReview({ request }, next) {
          seen.push(request);
          return next();
        },
      },
    }),
  );
  const dryRunArgs = ["create", "--dry-run=server", "-f", "-"];

  it("returns the changed Pod, stores no Pod, and sets dryRun in both phases", async () => {
    const { stdout, stderr } = await bed.kubectl([...dryRunArgs, "-o", "json"], pod("rehearsed"));
    expect(stderr).to.equal("");
    const { securityContext } = JSON.parse(stdout).spec;
    expect(securityContext).to.deep.equal({ runAsNonRoot: true, runAsUser: 1234 });
    expect((await bed.kubectl(["get", "pods"])).stderr).to.match(/^No resources found/);
    expect(seen.splice(0).map(({ dryRun }) => dryRun)).to.deep.equal([true, true]);
  });

  it("is denied with the same message as a real request", async () => {
    expect((await bed.kubectl(dryRunArgs, pod("rehearsed", rootUser))).stderr).to.equal(rootDenial);
    const realRequest = await bed.kubectl(["create", "-f", "-"], pod("rehearsed", rootUser));
    expect(realRequest.stderr).to.equal(rootDenial);
  });
});

describe("a webhook that is registered for AdmissionReview v1beta1", () => {
  const bed = useTestBed();
  before("serve run-as-nonroot", () =>
    bed.serve([runAsNonRoot()], {
      registration: { service, admissionReviewVersions: ["v1beta1"] },
    }),
  );

  // The API server rejects a response with another version than the request.
  it("changes and denies Pods", async () => {
    expect((await bed.kubectl(["create", "-f", "-"], pod("old"))).stderr).to.equal("");
    const { spec } = await bed.getStored("pod/old");
    expect(spec.securityContext).to.deep.equal({ runAsNonRoot: true, runAsUser: 1234 });
    expect((await bed.kubectl(["create", "-f", "-"], pod("older", rootUser))).stderr).to.equal(rootDenial);
  });
});

describe("a mutating webhook with reinvocationPolicy IfNeeded", () => {
  const bed = useTestBed();
  const outcomes: Outcome[] = [];
  const addsSidecar = (securityContext: object) =>
    definePlugin({
      name: "adds-sidecar",
      mutate: {
        on: onPodCreate,
        sideEffects: "None",
        handle({ object: { spec } }) {
          if (spec?.containers?.some(({ name }) => name === "sidecar")) return;
          spec?.containers?.push({
            name: "sidecar",
            image: "example.com/sidecar:1",
            securityContext,
          });
        },
      },
    })();

  before("serve run-as-nonroot", () =>
    bed.serve([runAsNonRoot()], {
      server: {
        async aroundReview({ endpoint }, next) {
          const outcome = await next();
          if (endpoint.phase === "mutate") outcomes.push(outcome);
          return outcome;
        },
      },
    }),
  );

  /** Starts a second server, whose webhook configuration is called after the first server's. */
  const serveSidecar = (securityContext: object) =>
    bed.serve([addsSidecar(securityContext)], {
      webhook: "sidecars.e2e.gatewright.dev",
      registration: { name: "z-sidecar" },
    });

  it("changes nothing in the second call", async () => {
    await serveSidecar({});
    expect((await bed.kubectl(["create", "-f", "-"], pod("twice"))).stderr).to.equal("");
    const { spec } = await bed.getStored("pod/twice");
    expect(spec.containers.map(({ name }: { name: string }) => name)).to.deep.equal(["main", "sidecar"]);
    expect(spec.securityContext).to.deep.equal({ runAsNonRoot: true, runAsUser: 1234 });
    expect(outcomes.splice(0).map(({ patch }) => patch.length > 0)).to.deep.equal([true, false]);
  });

  it("reviews the containers that another webhook has added", async () => {
    await serveSidecar({ runAsUser: 0, runAsNonRoot: true });
    const { stderr } = await bed.kubectl(["create", "-f", "-"], pod("rooted"));
    expect(stderr).to.include(`admission webhook "${webhookName}" denied the request: `);
    expect(stderr).to.include("spec.containers[1]");
  });
});
