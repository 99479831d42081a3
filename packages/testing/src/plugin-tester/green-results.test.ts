import { type AdmissionRequest, definePlugin, hasChanged, type ReviewContext } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod, pods } from "../../test/pods.ts";
import { runSuite } from "../../test/run-suite.ts";
import { connects, creates, updates } from "../admission/requests.ts";
import type { PluginSuite } from "./cases.ts";

// oxlint-disable-next-line typescript/no-explicit-any -- the plugins have the errors that our types prevent
type Any = any;
type Handle = (request: Any, context: ReviewContext) => unknown;

const validator = (on: object, handle: Handle): Any =>
  definePlugin({ name: "rule", validate: { on, handle } } as never);
const mutator = (handle: Handle): Any => definePlugin({ name: "rule", mutate: { on: pods, handle } } as never);

/** Returns the messages of all failures, and the texts of the two tests of variants. */
async function run(plugin: Any, suite: PluginSuite) {
  const notes: Record<string, string> = {};
  const results = await runSuite(plugin, suite as never, notes);
  return {
    failures: Object.values(results)
      .flatMap((error) => error?.message ?? [])
      .join("\n"),
    bypass: notes["variants: tries known bypasses"],
    missing: notes["variants: tries missing fields"],
  };
}

describe("PluginTester with a plugin that allows only emptyDir", () => {
  const allowing = (isAllowed: (volume: Any) => unknown) =>
    validator(pods, ({ object }, { deny }) => ((object.spec.volumes ?? []).every(isAllowed) ? undefined : deny("no")));
  const suite = {
    allows: [{ name: "emptyDir", request: creates(pod("a", { volumes: [{ name: "v", emptyDir: {} }] })) }],
    denies: [{ request: creates(pod("a", { volumes: [{ name: "v", hostPath: { path: "/" } }] })), message: "no" }],
  };

  it("fails the allowed case, names the token's volume, and skips the variants", async () => {
    const { failures, bypass, missing } = await run(
      allowing((volume) => volume.emptyDir),
      suite,
    );
    expect(failures).to.include('allows "emptyDir": the request was denied');
    expect(failures).to.include('The API server first sets /spec/volumes/1 to {"name":"kube-api-access-');
    expect(bypass).to.equal('skipped: the case allows "emptyDir" has failed: fix it first');
    expect(missing).to.equal(bypass);
  });

  it("passes, and says what it has tried, if the plugin allows the token", async () => {
    const { failures, bypass, missing } = await run(
      allowing((volume) => volume.emptyDir ?? volume.projected),
      suite,
    );
    expect(failures).to.equal("");
    for (const text of [bypass, missing]) expect(text).to.match(/^tried .*\d × CREATE pods/);
  });
});

describe("PluginTester without a pair of an allowed and a denied object", () => {
  const service = (type: string, namespace = "shop") => ({
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "a", namespace },
    spec: { type, ports: [{ port: 80 }] },
  });
  const nodePorts = (...operations: string[]) =>
    validator({ "v1/services": operations }, (request, { deny }) => {
      if (request.userInfo.username === "network-team" || request.namespace === "network") return;
      if (hasChanged(request, ({ spec }: Any) => spec.type) && request.object.spec.type !== "ClusterIP") deny("no");
    });
  const denies = [{ request: creates(service("NodePort")), message: "no" }];
  const exempt = [creates(service("NodePort"), { user: "network-team" }), creates(service("NodePort", "network"))];

  it("skips the search if the cases differ only by user or namespace", async () => {
    for (const request of exempt) {
      const { failures, bypass } = await run(nodePorts("CREATE"), { allows: [request], denies });
      expect(failures).to.equal("");
      expect(bypass).to.match(/^skipped: .*add a case to allows.*same user.*"no pair"/);
    }
  });

  it("finds the update after the author follows the advice, and passes after the fix", async () => {
    const suite = { allows: [...exempt, creates(service("ClusterIP"))], denies };
    expect((await run(nodePorts("CREATE"), suite)).failures).to.include('"update spec.type"');
    const { failures, bypass } = await run(nodePorts("CREATE", "UPDATE"), suite);
    expect(failures).to.equal("");
    expect(bypass).to.match(/^tried .*UPDATE services/);
  });

  it("reports the unpaired cases instead of skipping if the suite accepts them", async () => {
    const acceptedFindings = { "no pair": "The rule is about the user." };
    const { failures, bypass } = await run(nodePorts("CREATE"), { allows: exempt, denies, acceptedFindings });
    expect(failures).to.equal("");
    expect(bypass).to.match(/^tried .*; no pair for 1 of 1 denied cases$/);
  });

  it("skips nothing for a rule about a subresource, because no other case would help", async () => {
    const plugin = validator({ "v1/services/status": ["UPDATE"] }, (request, { deny }) => {
      if (request.userInfo.username !== "metallb" && hasChanged(request, ({ status }: Any) => status.loadBalancer))
        deny("no");
    });
    const withStatus = (loadBalancer: object) => ({ ...service("LoadBalancer"), status: { loadBalancer } });
    const assign = (user: string) =>
      updates(withStatus({}), withStatus({ ingress: [{ ip: "192.0.2.1" }] }), { user, subResource: "status" });
    const result = await run(plugin, {
      allows: [assign("metallb")],
      denies: [{ request: assign("bob"), message: "no" }],
    });
    expect(result).to.include({ failures: "", bypass: undefined });
    expect(result.missing).to.match(/^tried /);
  });

  it("declares no bypass test for a rule about kubectl exec", async () => {
    const plugin = validator(
      { "v1/pods/exec": ["CONNECT"] },
      ({ name }, { deny }) => void (name === "db" && deny("no")),
    );
    const exec = (name: string) => connects(pod(name), { subResource: "exec" });
    const result = await run(plugin, { allows: [exec("web")], denies: [{ request: exec("db"), message: "no" }] });
    expect(result).to.include({ failures: "", bypass: undefined });
    expect(result.missing).to.match(/^tried /);
  });
});

describe("PluginTester with an injector", () => {
  const proxy = { name: "proxy", image: "proxy:1" };
  const injector = (onSecondCall: (context: ReviewContext) => void) =>
    mutator(({ object: { spec } }, context) => {
      if (spec.hostNetwork) return;
      if (spec.containers.some(({ name }: Any) => name === "proxy")) onSecondCall(context);
      else spec.containers.push(structuredClone(proxy));
    });
  const suiteFor = (spec: object) => ({
    allows: [creates(pod("a", { hostNetwork: true }))],
    patches: [
      {
        request: creates(pod("a", spec)),
        object: pod("a", { ...spec, containers: [...pod("a").spec.containers, proxy] }),
      },
    ],
  });

  it("reports no bypass for an invalid annotation that is added after the injection", async () => {
    const plugin = mutator(({ object }, { deny }) => {
      if (object.metadata.annotations?.inject === "maybe") deny("no");
    });
    const annotated = (inject: string) => creates({ ...pod("a"), metadata: { name: "a", annotations: { inject } } });
    const { failures, bypass } = await run(plugin, {
      allows: [annotated("false")],
      denies: [{ request: annotated("maybe"), message: "no" }],
    });
    expect(failures).to.equal("");
    expect(bypass).to.match(/^tried /);
  });

  // The API server mounts the token into the new container, and then calls the mutator again by itself.
  for (const spec of [{}, { automountServiceAccountToken: false }]) {
    it(`fails if the second call denies or throws, for a Pod with ${JSON.stringify(spec)}`, async () => {
      const denying = injector(({ deny }) => deny("no"));
      expect((await run(denying, suiteFor(spec))).failures).to.include(
        "a second call to mutate denied the changed object: no",
      );
      const throwing = injector(() => {
        throw new Error("twice");
      });
      expect((await run(throwing, suiteFor(spec))).failures).to.include(
        "a second call to mutate threw for the changed object: twice",
      );
    });
  }

  it("passes with an expected object without defaults, and declares no bypass test", async () => {
    const { failures, bypass } = await run(
      injector(() => {}),
      suiteFor({}),
    );
    expect(failures).to.equal("");
    expect(bypass).to.equal(undefined);
  });

  it("doesn't blame a mutator for a wrong type that it has only moved", async () => {
    const plugin = mutator(({ object }) => void object.spec.containers.unshift({ name: "first", image: "a" }));
    const invalid = {
      ...pod("a"),
      spec: { containers: [{ name: "a", image: "a", ports: [{ containerPort: "80" }] }] },
    };
    const { failures } = await run(plugin, { patches: [{ request: creates(invalid as never), object() {} }] });
    expect(failures).not.to.include("the API server rejects");
  });

  it("fails if the API server rejects the mutated object", async () => {
    const plugin = mutator(({ object }) => void (object.metadata.labels = { size: 1 }));
    const { failures } = await run(plugin, { patches: [{ request: creates(pod("a")), object() {} }] });
    expect(failures).to.include("the API server rejects the mutated object: metadata.labels.size must be a string");
  });
});

describe("PluginTester with a mutator for a subresource", () => {
  const annotate: Handle = ({ object }) => void (object.metadata.annotations = { debugged: "true" });
  const label: Handle = ({ object }) => void (object.metadata.labels = { team: "a" });
  const runFor = (resource: string, subResource: string, object: object, handle: Handle) => {
    const plugin = definePlugin({
      name: "rule",
      mutate: { on: { [`${resource}/${subResource}`]: ["UPDATE"] }, handle },
    } as never);
    const request = updates(object as never, object as never, { resource, subResource });
    return run(plugin, { patches: [{ request, object() {} }] });
  };
  const deployment = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "a" }, spec: {} };
  const disk = { apiVersion: "example.com/v1", kind: "Disk", metadata: { name: "a" } };

  for (const [resource, subResource, object, handle] of [
    ["v1/pods", "ephemeralcontainers", pod("a"), annotate],
    ["v1/pods", "resize", pod("a"), annotate],
    ["apps/v1/deployments", "scale", deployment, annotate],
    ["apps/v1/deployments", "status", deployment, label],
    ["example.com/v1/disks", "status", disk, annotate],
  ] as const) {
    it(`fails for a change that ${resource}/${subResource} discards`, async () => {
      const { failures } = await runFor(resource, subResource, object, handle);
      expect(failures)
        .to.match(/changed \/metadata\/\w+, but the API server discards that/)
        .and.not.to.include("idempotent");
    });
  }

  it("doesn't report a change that the subresource keeps", async () => {
    expect((await runFor("v1/pods", "status", pod("a"), annotate)).failures).not.to.include("discards");
  });
});

describe("PluginTester with a custom resource", () => {
  const disk = (size: number) => ({
    apiVersion: "example.com/v1",
    kind: "Disk",
    metadata: { name: "a" },
    spec: { size },
  });
  const smallDisks = (operations: string[]) =>
    validator({ "example.com/v1/disks": operations }, (request, { deny }) => {
      if (hasChanged(request, ({ spec }: Any) => spec?.size) && request.object.spec?.size > 10) deny("no");
    });
  const suite = { allows: [creates(disk(1))], denies: [{ request: creates(disk(99)), message: "no" }] };
  const crdFile = new URL("../../test/disks.crd.yaml", import.meta.url);
  const withStatus = new URL("../../test/disks-with-status.crd.yaml", import.meta.url);

  it("skips the search for a bypass without the CRD, and names the remedy", async () => {
    for (const more of [{}, { cluster: () => createFakeCluster() }]) {
      const { failures, bypass } = await run(smallDisks(["CREATE"]), { ...suite, ...more });
      expect(failures).to.equal("");
      expect(bypass).to.match(/^skipped: .*disks\.example\.com.*CustomResourceDefinition.*crdFile: new URL/);
    }
  });

  it("needs no CRD if the cases have only metadata, as in a generated project", async () => {
    const labeled = (labels: object) => ({
      apiVersion: "example.com/v1",
      kind: "Disk",
      metadata: { name: "a", labels },
    });
    const getTeam = ({ metadata }: Any) => metadata.labels?.team;
    const plugin = validator({ "example.com/v1/disks": ["CREATE", "UPDATE"] }, (request, { deny }) => {
      if (hasChanged(request, getTeam) && !getTeam(request.object)) deny("no");
    });
    const denies = [{ request: creates(labeled({})), message: "no" }];
    const { bypass, missing } = await run(plugin, { allows: [creates(labeled({ team: "a" }))], denies });
    for (const text of [bypass, missing]) expect(text).to.match(/^tried .*UPDATE disks/);
  });

  it("finds the update with crdFile, and passes if the plugin checks updates", async () => {
    expect((await run(smallDisks(["CREATE"]), { ...suite, crdFile })).failures).to.include('"update spec.size"');
    const { failures, bypass } = await run(smallDisks(["CREATE", "UPDATE"]), { ...suite, crdFile });
    expect(failures).to.equal("");
    expect(bypass).to.match(/^tried .*UPDATE disks/);
  });

  it("sends the defaults of the CRD", async () => {
    const plugin = validator({ "example.com/v1/disks": ["CREATE"] }, ({ object }, { warn }) => warn(object.spec.class));
    const allows = [{ request: creates(disk(1)), warnings: ["standard"] }];
    expect(await runSuite(plugin, { crdFile, allows })).to.have.property("allows: CREATE disks default/a", undefined);
  });

  it("resets the status before validators if the CRD has the subresource status", async () => {
    const plugin = validator({ "example.com/v1/disks": ["CREATE"] }, ({ object }, { deny }) => {
      if (object.status) deny("no");
    });
    const allows = [creates({ ...disk(1), status: { ready: true } })];
    const results = await runSuite(plugin, { crdFile: withStatus, allows });
    expect(results).to.have.property("allows: CREATE disks default/a", undefined);
  });

  it("gives validators the old status in a plain update, if the CRD has the subresource status", async () => {
    const plugin = validator({ "example.com/v1/disks": ["UPDATE"] }, ({ object }, { deny }) => {
      if (object.status) deny("no");
    });
    const denies = [{ request: updates(disk(1), { ...disk(1), status: { ready: true } }), message: "no" }];
    expect((await run(plugin, { crdFile: withStatus, denies })).failures).to.include("validators got the old status");
  });

  it("keeps the new managedFields in a write to the status", async () => {
    const plugin = validator({ "example.com/v1/disks/status": ["UPDATE"] }, ({ object }, { warn }) =>
      warn(object.metadata.managedFields[0].manager),
    );
    const written = { ...disk(1), metadata: { name: "a", managedFields: [{ manager: "kubectl" }] } };
    const request = updates(disk(1), written, { subResource: "status" });
    const results = await runSuite(plugin, {
      crdFile: withStatus,
      allows: [{ name: "case", request, warnings: ["kubectl"] }],
    });
    expect(results).to.have.property("allows: case", undefined);
  });

  it("rejects a request that the CRD's subresources rule out", async () => {
    const getFailures = async (file: URL, request: AdmissionRequest) => {
      const plugin = validator({ "example.com/v1/disks/*": ["*"] }, (_, { deny }) => deny("no"));
      return (await run(plugin, { crdFile: file, denies: [{ request, message: "no" }] })).failures;
    };
    const [ready, subResource] = [{ ...disk(1), status: { ready: true } }, "status"];
    expect(await getFailures(crdFile, updates(disk(1), ready, { subResource }))).to.include(
      "have no subresource status",
    );
    expect(await getFailures(withStatus, creates(ready, { subResource }))).to.include("disks/status has no CREATE");
  });

  it("fails if crdFile has no CRD", async () => {
    const wrong = { ...suite, crdFile: new URL("../../package.json", import.meta.url) };
    expect(await run(smallDisks(["CREATE"]), wrong).catch(String)).to.include(
      "crdFile has no CustomResourceDefinition",
    );
  });
});

describe("PluginTester with a request that no API server accepts", () => {
  const noDebugging = (on: object) =>
    validator(on, (request, { deny }) => {
      const select = ({ spec }: Any) => spec.ephemeralContainers;
      if (hasChanged(request, select) && select(request.object)) deny("no");
    });
  const debugged = pod("a", { ephemeralContainers: [{ name: "debug", image: "busybox" }] });

  for (const [request, reason] of [
    [creates(debugged), 'add "v1/pods/ephemeralcontainers": ["UPDATE"] to on'],
    [updates(pod("a"), debugged), "only the subresource ephemeralcontainers adds ephemeral containers"],
    [updates(pod("a"), debugged, { subResource: "ephemeralContainers" }), "have no subresource ephemeralContainers"],
    [updates(pod("b"), pod("a")), "an update cannot change metadata.name"],
  ] as const) {
    it(`rejects the case: ${reason}`, async () => {
      const plugin = noDebugging({ "v1/pods": ["CREATE", "UPDATE"] });
      const { failures, missing } = await run(plugin, {
        allows: [creates(pod("a"))],
        denies: [{ request, message: "no" }],
      });
      expect(failures).to.include("no API server accepts this request").and.include(reason);
      expect(missing).to.match(/^skipped: /);
    });
  }

  it("explains why a change of the status isn't denied, but passes a real denial", async () => {
    const denies = [{ request: updates(pod("a"), { ...pod("a"), status: { phase: "Failed" } }), message: "no" }];
    const on = { "v1/pods": ["UPDATE"] };
    const handle: Handle = (request, { deny }) => {
      if (hasChanged(request, ({ status }: Any) => status?.phase)) deny("no");
    };
    expect((await run(validator(on, handle), { denies })).failures).to.include(
      'add "v1/pods/status": ["UPDATE"] to on',
    );
    // Mutators get the new status, in a cluster too.
    const plugin: Any = definePlugin({ name: "rule", mutate: { on, handle } } as never);
    expect(await runSuite(plugin, { denies })).to.have.property("denies: UPDATE pods shop/a", undefined);
  });

  it("passes an allowed update that changes only the status, which the API server ignores", async () => {
    const request = updates(pod("a"), { ...pod("a"), status: { phase: "Failed" } });
    const results = await runSuite(noDebugging({ "v1/pods": ["UPDATE"] }), { allows: [{ name: "case", request }] });
    expect(results).to.have.property("allows: case", undefined);
  });

  it("passes with the subresource ephemeralcontainers", async () => {
    const subResource = "ephemeralcontainers";
    const { failures } = await run(noDebugging({ "v1/pods/ephemeralcontainers": ["UPDATE"] }), {
      allows: [updates(pod("a"), pod("a"), { subResource })],
      denies: [{ request: updates(pod("a"), debugged, { subResource }), message: "no" }],
    });
    expect(failures).to.equal("");
  });
});
