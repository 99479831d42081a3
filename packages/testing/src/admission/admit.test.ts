import { definePlugin, type KubernetesObject, type WebhookOptions } from "@gatewright/core";
import { copyJson } from "@gatewright/core/k8s";
import { createPipeline } from "@gatewright/core/review";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod, pods, wellBehaved } from "../../test/pods.ts";
import { admit } from "./admit.ts";
import { creates, deletes, evicts, updates } from "./requests.ts";

/** Copies the label `from` to the label `key`, which shows the order of the calls. */
const copying = (key: string, from: string) =>
  definePlugin({
    name: `copying-${key}`,
    mutate: {
      on: pods,
      handle({ object }, { warn }) {
        const labels = (object.metadata.labels ??= {});
        labels[key] = labels[from] ?? "unset";
        warn(`${key} was here`);
      },
    },
  })();

const breaking = definePlugin({
  name: "breaking",
  validate: {
    on: pods,
    handle() {
      throw new Error("boom");
    },
  },
})();

const denyingWith = (name: string, code: number) =>
  definePlugin({
    name,
    validate: {
      on: pods,
      handle(_, { deny, audit }) {
        deny(`${name} says no`, { code, field: "spec" });
        audit("why", name);
      },
    },
  })();

describe("admit(webhooks, request, options)", () => {
  it("returns the changed object, the patches and the audit annotations", async () => {
    const patch = [{ op: "add", path: "/spec/priorityClassName", value: "gold" }];
    expect(await admit([wellBehaved({ class: "gold" })], creates(pod("web")))).to.deep.equal({
      allowed: true,
      object: pod("web", { priorityClassName: "gold" }),
      status: undefined,
      deniedBy: undefined,
      skipped: [],
      warnings: [],
      auditAnnotations: { "plugins.gatewright.dev/class": "gold" },
      patches: [{ webhook: "plugins.gatewright.dev", patch, reinvocation: false }],
      errors: [],
    });
  });

  it("gives an existing Pod the Pod-level requests that the API server has stored", async () => {
    const reporting = definePlugin({
      name: "reporting",
      validate: {
        on: { "v1/pods": ["UPDATE", "DELETE"], "v1/pods/resize": ["UPDATE"] },
        handle({ object, oldObject }, { warn }) {
          warn([oldObject, object].map((sent) => sent?.spec.resources?.requests?.["cpu"] ?? "none").join(" to "));
        },
      },
    });
    const withLimit = (cpu: string) => pod("web", { resources: { limits: { cpu } } });
    const getWarnings = async (request: Parameters<typeof admit>[1]) => (await admit([reporting()], request)).warnings;
    const resize = updates(withLimit("1"), withLimit("2"), { subResource: "resize" });
    expect(await getWarnings(updates(withLimit("1"), withLimit("1")))).to.deep.equal(["1 to 1"]);
    expect(await getWarnings(resize)).to.deep.equal(["1 to 2"]);
    expect(await getWarnings(deletes(withLimit("1")))).to.deep.equal(["1 to none"]);
  });

  it("returns the denials of several plugins in one message, as the API server does", async () => {
    const webhooks = { "pods.example.com": { plugins: [denyingWith("a", 422), denyingWith("b", 403)] } };
    const { allowed, status, auditAnnotations } = await admit(webhooks, creates(pod("web")));
    const getCause = (message: string) => ({ reason: "Forbidden", message, field: "spec" });
    expect({ allowed, status }).to.deep.equal({
      allowed: false,
      status: {
        status: "Failure",
        reason: "Forbidden",
        code: 422,
        message: 'admission webhook "pods.example.com" denied the request: spec: a says no; spec: b says no',
        details: { causes: [getCause("a says no"), getCause("b says no")] },
      },
    });
    expect(auditAnnotations).to.deep.equal({
      "pods.example.com/why": "a",
      "pods.example.com/b.why": "b",
    });
  });

  it("passes the mutated object to validating webhooks, with a generated name and a uid", async () => {
    let seen: { name?: unknown; object?: unknown } = {};
    const seeing = definePlugin({
      name: "seeing",
      validate: {
        on: pods,
        handle: (request) => void (seen = JSON.parse(JSON.stringify(request))),
      },
    })();
    const request = creates({ ...pod("x"), metadata: { generateName: "web-" } });
    const { object } = await admit([seeing, wellBehaved()], request);
    const { metadata, spec } = seen.object as { metadata: Record<string, string>; spec: object };
    expect([seen.name, metadata["name"]]).to.deep.equal(["web-x7k2p", "web-x7k2p"]);
    expect(metadata).to.include.keys("uid", "creationTimestamp");
    expect(spec).to.include({ priorityClassName: "standard" });
    expect(object?.metadata).to.deep.equal({ generateName: "web-", namespace: "default" });
  });

  it("calls a mutating webhook a second time if a later webhook changed the object", async () => {
    const getLabels = async (reinvocationPolicy: "Never" | "IfNeeded") => {
      const webhooks = Object.fromEntries(
        [copying("a", "b"), copying("b", "c"), copying("c", "d")].map((plugin, index) => [
          `${index}.example.com`,
          { reinvocationPolicy, plugins: [plugin] },
        ]),
      );
      const start = { ...pod("web"), metadata: { name: "web", labels: { d: "1" } } };
      const { object, warnings } = await admit(webhooks, creates(start));
      expect(warnings).to.deep.equal(["a was here", "b was here", "c was here"]);
      return object?.metadata?.labels;
    };
    // The first webhook does not copy the last change, because there is no third round.
    expect(await getLabels("IfNeeded")).to.deep.equal({ a: "unset", b: "1", c: "1", d: "1" });
    expect(await getLabels("Never")).to.deep.equal({ a: "unset", b: "unset", c: "1", d: "1" });
  });

  it("calls no further webhook after a mutating webhook has denied the request", async () => {
    const denying = definePlugin({
      name: "denying",
      mutate: { on: pods, handle: (_, { deny }) => deny("not here") },
    })();
    const { status, object, errors } = await admit(
      {
        "a.example.com": { plugins: [denying] },
        "b.example.com": { plugins: [copying("c", "d"), breaking] },
      },
      creates(pod("web")),
    );
    expect(status?.message).to.contain('"a.example.com" denied the request: not here');
    expect([object?.metadata?.labels, errors]).to.deep.equal([undefined, []]);
  });

  it("allows or rejects a request after a plugin error, according to failurePolicy", async () => {
    const send = (failurePolicy: NonNullable<WebhookOptions["failurePolicy"]>) =>
      admit({ "a.example.com": { failurePolicy, plugins: [breaking] } }, creates(pod("web")));
    const failed = await send("Fail");
    expect(failed.status).to.include({ code: 500, reason: "InternalError" });
    expect(failed.status?.message).to.match(
      /^Internal error occurred: failed calling webhook "a.example.com": failed to call webhook: an error on the server \("plugin \\"breaking\\" failed \(GW_PLUGIN_ERROR\): CREATE pods, review [0-9a-f-]+"\) has prevented the request from succeeding$/,
    );
    const ignored = await send("Ignore");
    expect(ignored.allowed).to.equal(true);
    expect(ignored.errors[0]).to.include({ plugin: "breaking", code: "GW_PLUGIN_ERROR" });
    expect(ignored.errors[0]?.message).to.match(/^Error: boom\n +at /);
  });

  it("returns a denial instead of another webhook's error", async () => {
    const webhooks = {
      "a.example.com": { plugins: [breaking] },
      "b.example.com": { plugins: [denyingWith("b", 403)] },
    };
    expect((await admit(webhooks, creates(pod("web")))).status?.message).to.include("b says no");
  });

  it("allows requests that a plugin with enforcement: warn denies, and requests without a hook", async () => {
    const plugins = [{ plugin: denyingWith("a", 403), enforcement: "warn" } as const];
    const warned = await admit(plugins, creates(pod("web")));
    expect(warned.allowed).to.equal(true);
    expect(warned.warnings).to.deep.equal(["a (not enforced) would deny: spec: a says no"]);
    const deleted = await admit([denyingWith("a", 403)], deletes(pod("web")));
    expect(deleted).to.deep.include({ allowed: true, object: null, patches: [], warnings: [] });
  });

  it("closes the plugins after the review, but not the plugins of a given pipeline", async () => {
    let closed = 0;
    const plugin = definePlugin({
      name: "closing",
      close: () => void closed++,
      validate: { on: pods, handle() {} },
    });
    await admit([plugin()], creates(pod("a")));
    expect(closed).to.equal(1);
    const pipeline = await createPipeline({
      webhooks: { "a.example.com": { plugins: [plugin()] } },
    });
    await admit(pipeline, creates(pod("a")));
    expect(closed).to.equal(1);
    await pipeline.close();
  });
});

describe("admit(webhooks, request, options) with selectors, conditions and exclusions", () => {
  const toWebhooks = (options: Partial<WebhookOptions>) => ({
    "a.example.com": { ...options, plugins: [denyingWith("a", 403)] },
  });
  const podIn = (namespace: string, labels = {}) => ({ ...pod("web"), metadata: { name: "web", namespace, labels } });
  /** Returns why the webhook was skipped, or else the message of the rejection. */
  const send = async (options: Partial<WebhookOptions>, request = creates(pod("web")), admitOptions = {}) => {
    const { allowed, skipped, status } = await admit(toWebhooks(options), request, admitOptions);
    return allowed ? skipped[0]?.reason : status?.message;
  };
  const when = (expression: string) => ({ matchConditions: [{ name: "mine", expression }] });

  it("excludes kube-system, unless the webhook disables this exclusion", async () => {
    const request = creates(podIn("kube-system"));
    expect(await send({}, request)).to.contain("the namespaceSelector excludes the namespace kube-system");
    expect(await send({ disableDefaultExclusions: ["kube-system"] }, request)).to.contain("a says no");
  });

  it("compares the namespaceSelector with namespaceLabels, or with the Namespace in the cluster", async () => {
    const options = { namespaceSelector: { matchLabels: { team: "a" } } };
    expect(await send(options)).to.equal('the namespaceSelector excludes the namespace shop, by "team in (a)"');
    expect(await send(options, undefined, { namespaceLabels: { team: "a" } })).to.contain("a says no");
    const objects = [{ apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", labels: { team: "a" } } }];
    expect(await send(options, undefined, { cluster: () => createFakeCluster({ objects }) })).to.contain("a says no");
  });

  it("compares the objectSelector with the labels of the object", async () => {
    const options = { objectSelector: { matchLabels: { app: "web" } } };
    expect(await send(options)).to.equal('the objectSelector "app in (web)" excludes the labels of the object');
    expect(await send(options, creates(podIn("shop", { app: "web" })))).to.contain("a says no");
  });

  it("evaluates match conditions, and applies the failurePolicy if a condition fails", async () => {
    expect(await send(when('request.userInfo.username == "alice"'))).to.contain("a says no");
    expect(await send(when("has(object.spec.nodeName)"))).to.contain("the match condition mine excludes the request");
    expect(await send(when("object.spec.hostPID"))).to.equal(
      `pods "web" is forbidden: expression 'object.spec.hostPID' resulted in error: no such key: hostPID`,
    );
    const ignored = await admit(
      toWebhooks({ ...when("object.spec.hostPID"), failurePolicy: "Ignore" }),
      creates(pod("a")),
    );
    expect(ignored.allowed).to.equal(true);
  });

  it("throws if only a cluster can evaluate a match condition", async () => {
    const error = await send(when('quantity("1Gi").isInteger()')).catch((thrown: unknown) => thrown);
    expect(String(error)).to.contain("cannot tell whether the webhook a.example.com gets the request");
  });

  it("does not send the requests of exempt users", async () => {
    const plugin = definePlugin({
      name: "exempting",
      validate: { on: pods, exemptUsernames: ["bob"], handle: (_, { deny }) => deny("no") },
    });
    const { skipped } = await admit([plugin()], creates(pod("web"), { user: "bob" }));
    expect(skipped[0]?.excludedBy).to.equal("gatewright-not-exempt-users");
  });
});

describe("admit(webhooks, request) with defaulting and validation", () => {
  // oxlint-disable-next-line typescript/no-explicit-any -- the mutators have the errors that our types prevent
  type Change = (object: any) => unknown;
  const changing = (change: Change, on: object = pods) =>
    definePlugin({
      name: "changing",
      mutate: { on, handle: ({ object }: { object: unknown }) => void change(object) },
    } as never)();

  it("applies defaults and mounts the service account token, including in injected containers", async () => {
    let containers: { imagePullPolicy?: string; volumeMounts?: { mountPath: string }[] }[] = [];
    const seeing = definePlugin({
      name: "seeing",
      validate: { on: pods, handle: ({ object }) => void (containers = copyJson(object.spec.containers) as never) },
    })();
    const injecting = changing(({ spec }) => (spec.containers[1] ??= { name: "proxy", image: "proxy:1" }));
    await admit([injecting, seeing], creates(pod("web")));
    const token = "/var/run/secrets/kubernetes.io/serviceaccount";
    expect(containers.map((item) => [item.imagePullPolicy, item.volumeMounts?.[0]?.mountPath])).to.deep.equal([
      ["Always", token],
      ["IfNotPresent", token],
    ]);
  });

  it("returns the changes of several webhooks without the defaults", async () => {
    const adding = (key: string) =>
      changing(({ spec }) => {
        if (spec.volumes.some(({ name }: { name: string }) => name === key)) return;
        spec.volumes.unshift({ name: key, emptyDir: {} });
        spec.tolerations.push({ key, operator: "Exists" });
        spec.containers[0].ports[0].name = key;
      });
    const container = { name: "web", image: "nginx", resources: { limits: { cpu: "1000m" } } };
    const webhooks = { "a.example.com": { plugins: [adding("a")] }, "b.example.com": { plugins: [adding("b")] } };
    const written = pod("web", { containers: [{ ...container, ports: [{ containerPort: 80 }] }] });
    expect((await admit(webhooks, creates(written))).object).to.deep.equal(
      pod("web", {
        containers: [{ ...container, ports: [{ containerPort: 80, name: "b" }] }],
        volumes: ["b", "a"].map((name) => ({ name, emptyDir: {} })),
        tolerations: ["a", "b"].map((key) => ({ key, operator: "Exists" })),
      }),
    );
  });

  const issues: [string, Change][] = [
    ["metadata.labels.size must be a string, not a number", ({ metadata }) => (metadata.labels = { size: 1 })],
    ["metadata.annotations.done must be a string", ({ metadata }) => (metadata.annotations = { done: true })],
    ["spec.priority must be a number, not a string", ({ spec }) => (spec.priority = "1")],
    ["env[0].value must be a string", ({ spec }) => (spec.containers[0].env = [{ name: "PORT", value: 80 }])],
    ["cannot change metadata.namespace", ({ metadata }) => (metadata.namespace = "other")],
    ["cannot change kind", (object) => (object.kind = "Secret")],
    ['the value "a@b" of the label owner', ({ metadata }) => (metadata.labels = { owner: "a@b" })],
    ['the key "a/b/c"', ({ metadata }) => (metadata.annotations = { "a/b/c": "" })],
  ];
  for (const [message, change] of issues) {
    it(`rejects the result of a mutator, even with failurePolicy Ignore: ${message}`, async () => {
      const plugins = [changing(change), denyingWith("a", 403)];
      const result = await admit({ "a.example.com": { failurePolicy: "Ignore", plugins } }, creates(pod("web")));
      expect(result).to.include({ allowed: false, deniedBy: undefined });
      expect(result.status?.message).to.include(message);
    });
  }

  it("allows non-string labels in the spec of a custom resource", async () => {
    const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" } };
    const plugin = changing((object) => (object.spec = { labels: { a: 1 } }), { "example.com/v1/widgets": ["CREATE"] });
    expect((await admit([plugin], creates(widget))).allowed).to.equal(true);
  });

  it("names the webhook that has denied a request, but not one that has failed", async () => {
    expect((await admit([denyingWith("a", 500)], creates(pod("web")))).deniedBy).to.equal("plugins.gatewright.dev");
    expect((await admit([breaking], creates(pod("web")))).deniedBy).to.equal(undefined);
  });
});

describe("admit(webhooks, request, { conversions })", () => {
  const getSpec = (widget: { spec?: unknown }) => widget.spec as Record<string, number>;
  const move = (from: string, to: string) => (widget: KubernetesObject) => ({ spec: { [to]: getSpec(widget)[from] } });
  const versions = { v1: { toHub: move("size", "replicas"), fromHub: move("replicas", "size") } };
  const conversions = [{ resource: "example.com/widgets", kind: "Widget", hub: "v2", versions }];
  const widget = (size: number) => ({
    apiVersion: "example.com/v1",
    kind: "Widget",
    metadata: { name: "a" },
    spec: { size },
  });
  const growing = definePlugin({
    name: "growing",
    mutate: {
      on: { "example.com/v2/widgets": ["UPDATE"] },
      handle({ object, oldObject }) {
        object.spec = { replicas: Math.max(getSpec(object)["replicas"] ?? 0, getSpec(oldObject)["replicas"] ?? 0) };
      },
    },
  });

  it("converts both objects for a plugin, and returns the result in the version of the request", async () => {
    const { object } = await admit([growing()], updates(widget(3), widget(1)), { conversions });
    expect(object).to.deep.include({ apiVersion: "example.com/v1", spec: { size: 3 } });
  });
});

describe("admit(webhooks, request) for an Eviction with deleteOptions.dryRun", () => {
  const on = { "v1/pods/eviction": ["CREATE"] } as const;
  const request = evicts(pod("web"), { deleteOptions: { dryRun: ["All"] } });

  it("rejects a write to the cluster", async () => {
    const writing = definePlugin({
      name: "writing",
      writes: { "v1/configmaps": ["create"] },
      validate: {
        on,
        sideEffects: "NoneOnDryRun",
        async handle({ namespace }, { cluster }) {
          const metadata = { name: "evicted", namespace };
          await cluster.create("v1/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata });
        },
      },
    });
    const { errors } = await admit([writing()], request);
    expect(errors.map(({ code }) => code)).to.deep.equal(["GW_DRY_RUN_WRITE"]);
  });

  it("gives validators a real request if a mutator removes the flag", async () => {
    const removing = definePlugin({
      name: "removing",
      mutate: {
        on,
        handle({ object, dryRun }, { warn }) {
          warn(`mutate: ${dryRun}`);
          delete object.deleteOptions;
        },
      },
      validate: { on, handle: ({ dryRun }, { warn }) => warn(`validate: ${dryRun}`) },
    });
    expect((await admit([removing()], request)).warnings).to.deep.equal(["mutate: true", "validate: false"]);
  });
});

describe("admit(), called from JavaScript", () => {
  it("says to put a single plugin in an array", async () => {
    const plugin = copying("a", "b");
    for (const target of [plugin, { plugin }, () => plugin]) {
      const request = creates({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } });
      expect(await admit(target as never, request).catch(String)).to.include("put it in an array");
    }
  });
});
