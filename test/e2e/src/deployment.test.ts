import { definePlugin } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { onPodCreate, type Pod, pod } from "./pods.ts";
import { type TestBed, useTestBed } from "./test-fixture.ts";

function deployment(name: string, securityContext?: Pod["spec"]["securityContext"]) {
  const { spec } = pod("", securityContext);
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: {
      replicas: 2,
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec },
    },
  };
}

const rootUser = { runAsNonRoot: true, runAsUser: 0 };

/** Waits until the controller has created the Pods of a Deployment, or has failed. */
async function untilFinished(bed: TestBed, name: string): Promise<{ pods: number; error?: string }> {
  return waitUntil(
    async () => {
      const { stdout } = await bed.kubectl(["get", "pods", "-l", `app=${name}`, "-o", "json"]);
      const { items } = JSON.parse(stdout) as { items: object[] };
      if (items.length === 2) return { pods: 2 };
      const { status } = await bed.getStored(`deployment/${name}`);
      const failure = status.conditions?.find(
        ({ type, reason }: { type: string; reason: string }) => type === "ReplicaFailure" && reason === "FailedCreate",
      );
      return failure && { pods: items.length, error: failure.message };
    },
    { what: `the Pods of Deployment ${name}` },
  );
}

describe("run-as-nonroot, for the Pods of a Deployment", () => {
  const bed = useTestBed();
  before("start the server", () => bed.serve([runAsNonRoot()]));

  it("writes the reason into the status of the Deployment if its Pods are denied", async () => {
    await bed.kubectl(["apply", "-f", "-"], deployment("rooted", rootUser));
    const { pods, error } = await untilFinished(bed, "rooted");
    expect(pods).to.equal(0);
    expect(error).to.equal(
      'admission webhook "pods.e2e.gatewright.dev" denied the request: ' +
        "spec.securityContext.runAsUser: " +
        `uid 0 is root, which contradicts runAsNonRoot: true (from Deployment ${bed.namespace}/rooted)`,
    );
  });
});

describe("the option podTemplates, for a Deployment", () => {
  const bed = useTestBed();
  const apply = (object: object) => bed.kubectl(["apply", "-f", "-"], object);
  const denialPrefix = (path: string) =>
    `admission webhook "pods.e2e.gatewright.dev" denied the request: ${path}.securityContext.runAsUser: `;

  it("denies an invalid template with its path in the Deployment, and stores a valid one unchanged", async () => {
    await bed.serve([{ plugin: runAsNonRoot(), podTemplates: "deny" }]);
    const { stderr } = await apply(deployment("rooted", rootUser));
    expect(stderr).to.equal(
      `Error from server (Forbidden): error when creating "STDIN": ${denialPrefix("spec.template.spec")}` +
        "uid 0 is root, which contradicts runAsNonRoot: true\n",
    );
    expect((await apply(deployment("good"))).stderr).to.equal("");
    const { spec } = await bed.getStored("deployment/good");
    expect(spec.template.spec.securityContext).to.deep.equal({});
  });

  it("allows scaling and rolling back under a stricter policy, but denies a restart and violating Pods", async () => {
    const revisions = [{ runAsUser: 7 }, { runAsNonRoot: false, runAsUser: 0 }];
    for (const [index, securityContext] of revisions.entries()) {
      await apply(deployment("shop", securityContext));
      await waitUntil(
        async () => {
          const { metadata } = await bed.getStored("deployment/shop");
          return metadata.annotations["deployment.kubernetes.io/revision"] === `${index + 1}`;
        },
        { what: `revision ${index + 1}` },
      );
    }
    await bed.serve([{ plugin: runAsNonRoot({ strict: true }), podTemplates: "deny" }]);

    const scaled = await bed.kubectl(["scale", "deployment/shop", "--replicas=5"]);
    expect(scaled.stderr).to.equal("");
    const changed = deployment("shop", revisions[1]);
    const applied = await apply({ ...changed, spec: { ...changed.spec, replicas: 4 } });
    expect(applied.stderr).to.equal("");
    const restarted = await bed.kubectl(["rollout", "restart", "deployment/shop"]);
    expect(restarted.stderr).to.include(denialPrefix("spec.template.spec"));
    // Each new Pod is still reviewed.
    const failure = await waitUntil(
      async () => {
        const { conditions = [] } = (await bed.getStored("deployment/shop")).status;
        return conditions.find(({ type }: { type: string }) => type === "ReplicaFailure");
      },
      { what: "the denial of the new Pods" },
    );
    expect(failure.message).to.include(denialPrefix("spec"));

    const undone = await bed.kubectl(["rollout", "undo", "deployment/shop"]);
    expect(undone.exitCode, undone.stderr).to.equal(0);
    await waitUntil(
      async () => {
        const { stdout } = await bed.kubectl(["get", "pods", "-l", "app=shop", "-o", "json"]);
        const { items } = JSON.parse(stdout) as { items: Pod[] };
        return items.some(({ spec }) => spec.securityContext?.runAsUser === 7);
      },
      { what: "a Pod of the first revision" },
    );
  });
});

describe("the option podTemplates, compared with the Pods of controllers", () => {
  const bed = useTestBed();
  const seen: { app: string | undefined; user: string | undefined; spec: object }[] = [];
  before("serve a plugin that records Pods", () => {
    const record = definePlugin({
      name: "record",
      validate: {
        on: onPodCreate,
        sideEffects: "None",
        handle({ userInfo, object: { metadata, spec } }) {
          seen.push({ app: metadata.labels?.["app"], user: userInfo.username, spec });
        },
      },
    });
    return bed.serve([{ plugin: record(), podTemplates: "deny" }]);
  });

  for (const [apiVersion, kind] of [
    ["apps/v1", "Deployment"],
    ["apps/v1", "StatefulSet"],
    ["apps/v1", "ReplicaSet"],
    ["v1", "ReplicationController"],
    ["batch/v1", "Job"],
  ] as const) {
    it(`gives plugins the same Pod spec and user as the controller of a ${kind}`, async () => {
      const name = kind.toLowerCase();
      const labels = { app: name };
      const container = {
        ...pod("").spec.containers[0],
        ports: [{ containerPort: 8080 }],
        resources: { limits: { cpu: "1", memory: "1Gi" }, requests: { cpu: "500m" } },
      };
      const restartPolicy = kind === "Job" ? "Never" : "Always";
      const spec = { hostNetwork: true, restartPolicy, containers: [container] };
      const template = { metadata: { labels }, spec };
      // The API server sets the selector of the other kinds.
      const selector = apiVersion === "apps/v1" ? { selector: { matchLabels: labels } } : {};
      const workload = { apiVersion, kind, metadata: { name }, spec: { ...selector, template } };
      const { stderr } = await bed.kubectl(["apply", "-f", "-"], workload);
      expect(stderr).to.equal("");
      const reviewed = () => seen.filter(({ app }) => app === name);
      await waitUntil(async () => reviewed().length >= 2, { what: `the Pod of the ${kind}` });
      // Other admission plugins add these fields, and the StatefulSet the last two.
      const addedFields = ["tolerations", "volumes", "priority", "preemptionPolicy", "hostname", "subdomain"];
      const [ofTemplate, ofPod] = reviewed().map(({ user, spec: found }) => {
        const { containers = [], ...others } = found as Record<string, object[]>;
        const comparable = Object.entries(others).filter(([key]) => !addedFields.includes(key));
        const [firstContainer] = containers.map((original) => ({ ...original, volumeMounts: [] }));
        return { user, spec: Object.fromEntries(comparable), firstContainer };
      });
      expect(ofTemplate).to.deep.equal(ofPod);
    });
  }
});
