import { admit, createPipeline, creates, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, createCluster, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { findHostAccessProblems } from "./host-access.ts";

const template = (spec: object) => ({ spec: { containers: [{ name: "a", image: "a" }], ...spec } });
const workload = (spec: object) => ({ spec: { template: template(spec) } });
const withContainer = (fields: object, list = "containers") => workload({ [list]: [{ name: "a", ...fields }] });
const mounting = (path: string) => workload({ volumes: [{ name: "a", hostPath: { path } }] });
const adding = (...add: string[]) => withContainer({ securityContext: { capabilities: { add } } });
const privileged = { securityContext: { privileged: true } };
const hostProcess = { securityContext: { windowsOptions: { hostProcess: true } } };

const getDenial = (object: unknown, old: unknown = null) => findHostAccessProblems("team-a", old, object)[0]?.message;

describe("host access", () => {
  for (const [access, object] of [
    ["hostPID", workload({ hostPID: true })],
    ["hostIPC", workload({ hostIPC: true })],
    ["hostNetwork", { template: template({ hostNetwork: true }) }],
    ["hostNetwork", { data: workload({ hostNetwork: true }) }],
    ["hostProcess", workload(hostProcess)],
    ["hostProcess", withContainer(hostProcess)],
    ["hostCgroupNamespace", withContainer({ hostCgroupNamespace: true })],
    ["privileged", withContainer(privileged)],
    ["privileged", withContainer(privileged, "initContainers")],
    ["privileged", withContainer(privileged, "ephemeralContainers")],
    ["privileged", { spec: { steps: [{ image: "a", ...privileged }] } }],
    ["privileged", { spec: { image: "a", containers: [], ...privileged } }],
    ["hostPort:53", withContainer({ ports: [{ containerPort: 53, hostPort: 53 }] })],
    ["hostPath:/", mounting("/")],
    ["capability:SYS_ADMIN", adding("CHOWN", "cap_sys_admin")],
    ["capability:ALL", adding("all")],
    ["priorityClassName:system-node-critical", workload({ priorityClassName: "system-node-critical" })],
    ["hostPID", { spec: { hostPID: true } }],
    ["hostIPC", { spec: { hostIPC: true } }],
    ["hostNetwork", { spec: { hostNetwork: true } }],
    ["privileged", { spec: privileged }],
    ["privileged", { spec: { containerSecurityContext: { privileged: true } } }],
    ["hostProcess", { spec: hostProcess }],
    ["hostProcess", { spec: { podSecurityContext: hostProcess.securityContext } }],
    ["capability:BPF", { spec: { securityContext: { capabilities: { add: ["BPF"] } } } }],
    ["hostPort:53", { spec: { ports: [{ hostPort: 53 }] } }],
    ["hostPath:/", { spec: { extraVolumes: [{ hostPath: { path: "/" } }] } }],
    ["priorityClassName:system-node-critical", { spec: { priorityClassName: "system-node-critical" } }],
    ["hostNetwork", { spec: { nodeSets: [{ podTemplate: { spec: { hostNetwork: true } } }] } }],
    ["hostNetwork", { spec: { podTemplate: { hostNetwork: true } } }],
    ["hostPID", { spec: { agent: { image: "a", hostPID: true } } }],
    ["privileged", { spec: { container: privileged } }],
    ["privileged", { spec: { kafka: { template: { kafkaContainer: privileged } } } }],
    ["privileged", { spec: { stepTemplate: privileged, steps: [{ image: "a" }] } }],
    ["privileged", { spec: { stepTemplate: { image: "a" }, steps: [privileged] } }],
    ["httpGet.host:127.0.0.1", withContainer({ livenessProbe: { httpGet: { host: "127.0.0.1" } } })],
    ["tcpSocket.host:localhost", withContainer({ readinessProbe: { tcpSocket: { host: "localhost" } } })],
    ["httpGet.host:a", withContainer({ startupProbe: { httpGet: { host: "a" } } }, "initContainers")],
    ["httpGet.host:a", withContainer({ lifecycle: { postStart: { httpGet: { host: "a" } } } })],
    ["tcpSocket.host:a", withContainer({ lifecycle: { preStop: { tcpSocket: { host: "a" } } } })],
    ["httpGet.host:a", { spec: { livenessProbe: { httpGet: { host: "a" } } } }],
  ] as const) {
    it(`denies ${JSON.stringify(object)}`, () => {
      expect(getDenial(object)).to.include(`may not add ${access} in namespace "team-a"`);
      expect(getDenial(object, object)).to.equal(undefined);
    });
  }

  it("allows what stays inside a Pod", () => {
    for (const object of [
      null,
      workload({ hostNetwork: false, hostUsers: true, priorityClassName: "high" }),
      withContainer({ securityContext: { privileged: false }, ports: [{ containerPort: 80, hostPort: 0 }] }),
      withContainer({ livenessProbe: { httpGet: { host: "", httpHeaders: [{ name: "Host", value: "a" }] } } }),
      { spec: { hostNetwork: false, securityContext: { privileged: false }, priorityClassName: "high" } },
      adding("NET_BIND_SERVICE", "NET_ADMIN", "NET_RAW", "IPC_LOCK", "SYS_PTRACE", "SYS_NICE", "SYS_RESOURCE"),
    ]) {
      expect(getDenial(object), JSON.stringify(object)).to.equal(undefined);
    }
  });

  it("allows these keys where they don't describe a Pod", () => {
    for (const object of [
      { spec: { role: "admin", privileged: true, hostPort: 5432, capabilities: { add: ["ALL"] } } },
      { spec: { values: { exporter: { enabled: false, hostNetwork: true, hostPath: { path: "/" }, ...privileged } } } },
      { spec: { matchLabels: { priorityClassName: "system-node-critical" } } },
      { spec: { host: "a", httpGet: { host: "a" }, ports: [80], livenessProbe: true, lifecycle: "a" } },
      { status: workload({ hostPID: true }) },
      { spec: { containers: [null, 1, { ports: "80", securityContext: { capabilities: { add: [1] } } }] } },
    ]) {
      expect(getDenial(object), JSON.stringify(object)).to.equal(undefined);
    }
  });

  it("lets an object rename or drop its access, but not widen it", () => {
    const container = (name: string) => ({ name, ...privileged });
    const one = workload({ containers: [container("a")] });
    expect(getDenial(workload({ containers: [container("b")] }), one)).to.equal(undefined);
    expect(getDenial(workload({}), one)).to.equal(undefined);
    expect(getDenial(workload({ containers: [container("a"), container("b")] }), one)).to.include("privileged");
    expect(getDenial(mounting("/"), mounting("/var/log"))).to.include("hostPath:/ ");
  });

  it("lets an existing probe change its path and port, but not its host", () => {
    const probing = (httpGet: object) => withContainer({ livenessProbe: { httpGet } });
    const old = probing({ host: "a", port: 80 });
    expect(getDenial(probing({ host: "a", port: 81, path: "/livez" }), old)).to.equal(undefined);
    expect(getDenial(probing({ host: "b", port: 80 }), old)).to.include("omit the host");
  });

  it("finds access at a depth that would overflow the stack, and keeps a path on one line", () => {
    let object: object = mounting("/a\nb");
    for (let depth = 0; depth < 50_000; depth++) object = { spec: [object] };
    expect(getDenial(object)).to.include('"hostPath:/a\\nb"');
  });

  it("applies to tenants and their service accounts, unless the namespace is labeled privileged", async () => {
    const labeled = (level: string) => ({ labels: { "pod-security.kubernetes.io/enforce": level } });
    const cluster = createCluster(
      namespace("unowned"),
      namespace("plain"),
      namespace("open", {}, labeled("privileged")),
    );
    const plugins = [namespaceTenancy({ allowedNames: ["*"], administrators: ["root"], controllers: ["operator"] })];
    const pipeline = await createPipeline({ webhooks: { "tenancy.example.com": { plugins } }, cluster });
    const isAllowed = async (user: string, name: string) => {
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "a", namespace: name } };
      return (await admit(pipeline, creates({ ...pod, ...template({ hostPID: true }) }, { user }))).allowed;
    };
    try {
      for (const name of ["plain", "open"]) {
        const before = (await cluster.get("v1/namespaces", name)) ?? expect.fail();
        const after = { ...before, metadata: { ...before.metadata, annotations: belongsTo(["alice"]) } };
        await admit(pipeline, updates(before, after, { user: "root" }));
        await cluster.update("v1/namespaces", after, { fieldManager: "test" });
      }
      expect(await isAllowed("alice", "plain")).to.equal(false);
      expect(await isAllowed("system:serviceaccount:plain:default", "plain")).to.equal(false);
      expect(await isAllowed("root", "plain")).to.equal(true);
      expect(await isAllowed("operator", "plain")).to.equal(true);
      expect(await isAllowed("alice", "open")).to.equal(true);
      expect(await isAllowed("alice", "unowned")).to.equal(true);
    } finally {
      await pipeline.close();
      await cluster.close();
    }
  });
});
