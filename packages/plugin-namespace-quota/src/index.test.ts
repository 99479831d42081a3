import { mock } from "node:test";
import { ClusterError, createWebhooks, type KubernetesObject, type LabelSelector } from "@gatewright/core";
import {
  admit,
  createFakeCluster,
  createPipeline,
  creates,
  deletes,
  PluginTester,
  reconcile,
  updates,
} from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../core/test/log-recorder.ts";
import plugin from "./index.ts";

const object = (kind: string, name: string, namespace: string, rest = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace },
  ...rest,
});
const namespace = (name: string, metadata = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, ...metadata },
});
const old = namespace("old", { creationTimestamp: "2026-01-01T00:00:00Z" });
// The plugin starts after its cluster, so with the current time, this would count as old if the second had changed.
const newNamespace = namespace("new", { creationTimestamp: "2999-01-01T00:00:00Z" });
const configMap = (within: string, name = "a") => object("ConfigMap", name, within);
const quota = object("ResourceQuota", "gatewright-quota", "old", { spec: { hard: { pods: "1" } } });
const REVERT_WARNING =
  "namespace-quota will revert this change: edit the namespace's rule in the plugin's configuration instead";
const withLimits = <const Limits extends object[]>(...limits: Limits) => ({
  rules: [{ quota: { configmaps: 1 }, limitRange: { limits } }],
});

PluginTester.run("namespace-quota", plugin, {
  config: {
    rules: [{ match: { labelSelector: "large" }, quota: {} }, { quota: { configmaps: 1 } }],
  },
  cluster: () => createFakeCluster({ objects: [old] }),
  allows: [
    {
      name: "a write in a namespace that is older than the server",
      request: creates(configMap("old")),
    },
    {
      name: "a ConfigMap that has the name of the managed quota",
      request: creates(configMap("old", "gatewright-quota")),
    },
    {
      name: "the creation of kube-root-ca.crt in a new namespace",
      cluster: () => createFakeCluster({ objects: [newNamespace] }),
      request: creates(configMap("new", "kube-root-ca.crt")),
    },
    {
      name: "a write if the LimitRange has equal values, unrelated values out of order, and empty defaults for Pod",
      config: withLimits(
        { type: "Container", min: { cpu: 0.7 }, default: { cpu: "700m", memory: "1024Mi" }, max: { memory: "1Gi" } },
        { type: "Pod", min: { memory: "2Gi" }, max: { cpu: 2 }, default: {}, defaultRequest: {} },
      ),
      request: creates(configMap("old")),
    },
    {
      name: "a write in kube-system",
      webhook: { disableDefaultExclusions: ["kube-system"] },
      request: creates(configMap("kube-system")),
    },
    {
      name: "a change of the quota by an administrator",
      request: updates(quota, { ...quota, spec: {} }, { user: "root", groups: ["system:masters"] }),
      warnings: [REVERT_WARNING],
    },
    {
      name: "a change of the quota by a user in the option administrators",
      request: deletes(quota, { serviceAccount: "ci:bot" }),
      warnings: [REVERT_WARNING],
      config: {
        rules: [{ quota: { configmaps: 1 } }],
        administrators: ["system:serviceaccount:ci:bot"],
      },
    },
    {
      name: "a user's quota in a namespace without a rule",
      request: creates(object("ResourceQuota", "own", "old", { spec: { hard: { resourcequotas: "0" } } })),
      config: { rules: [{ quota: { configmaps: 1 } }], excludedNamespaces: ["old"] },
    },
    {
      name: "the deletion of the quota by the namespace controller",
      request: deletes(quota, { serviceAccount: "kube-system:namespace-controller" }),
    },
  ],
  denies: [
    {
      name: "a write in a new namespace whose quota is not active yet",
      cluster: () => createFakeCluster({ objects: [newNamespace] }),
      request: creates(configMap("new")),
      message: 'the quota of namespace "new" is not active yet. Try again',
      code: 429,
    },
    {
      name: "an administrator's write in a new namespace whose quota is not active yet",
      cluster: () => createFakeCluster({ objects: [newNamespace] }),
      request: creates(configMap("new"), { user: "root", groups: ["system:masters"] }),
      message: 'the quota of namespace "new" is not active yet. Try again',
      code: 429,
    },
    {
      name: "a write if the cache still has a deleted namespace with the same name",
      cluster: async () => {
        const objects = [namespace("old", { finalizers: ["example.com/stay"] })];
        const cluster = createFakeCluster({ objects });
        await cluster.delete("v1/namespaces", "old");
        return cluster;
      },
      request: creates(configMap("old")),
      message: 'the quota of namespace "old" is not active yet. Try again',
      code: 429,
    },
    {
      name: "a change of the quota by another user",
      request: updates(quota, { ...quota, spec: {} }),
      message: "only administrators can change resourcequotas gatewright-quota",
    },
    {
      name: "the deletion of the LimitRange by another user",
      config: withLimits({ type: "Container", max: { cpu: 1 } }),
      request: deletes(object("LimitRange", "gatewright-quota", "old")),
      message: "only administrators can change limitranges gatewright-quota",
    },
    {
      name: "a quota that leaves no space for the managed quota",
      request: creates(object("ResourceQuota", "own", "old", { spec: { hard: { resourcequotas: "0" } } })),
      message: "only administrators can limit the number of ResourceQuotas and LimitRanges",
    },
    {
      name: "the deletion of the quota by another service account of kube-system",
      request: deletes(quota, { serviceAccount: "kube-system:other" }),
      message: "only administrators can change resourcequotas gatewright-quota",
    },
    {
      name: "the deletion of the quota by a user with the name of an administrators' group",
      request: deletes(quota, { user: "group:system:masters" }),
      message: "only administrators can change resourcequotas gatewright-quota",
    },
    {
      name: "the deletion of kube-root-ca.crt by a deletecollection",
      request: { ...deletes(configMap("old", "kube-root-ca.crt")), name: "" },
      message: "only administrators can delete configmaps kube-root-ca.crt",
    },
    {
      name: "the deletion of kube-root-ca.crt by the garbage collector, after a user has given it an owner",
      request: deletes(configMap("old", "kube-root-ca.crt"), {
        serviceAccount: "kube-system:generic-garbage-collector",
      }),
      message: "only administrators can delete configmaps kube-root-ca.crt",
    },
    {
      name: "the deletion of the quota by the garbage collector, after a user has given it an owner",
      request: deletes(quota, { serviceAccount: "kube-system:generic-garbage-collector" }),
      message: "only administrators can change resourcequotas gatewright-quota",
    },
    {
      name: "a change of labels that select another rule",
      request: updates(namespace("old"), namespace("old", { labels: { large: "" } })),
      message: "only administrators can change labels that select another quota",
    },
  ],
  rejectsConfig: [
    { config: { rules: [{}, { match: { labelSelector: "plan=big" } }] }, message: /matches first/ },
    {
      config: { rules: [{ match: { names: ["a*"] } }, { match: { names: ["ab-*"] } }] },
      message: /matches first/,
    },
    { config: { rules: [{ match: { names: ["kube-system"] } }] }, message: /get no quota/ },
    { config: { rules: [{ match: { names: ["team-"] } }] }, message: /not a valid namespace name/ },
    { config: { rules: [{ match: { labelSelector: "a=b,a=c" } }] }, message: /contradict/ },
    ...["count/deployment.apps", "count/events.events.k8s.io", "requests.kubernetes.io/batch-cpu"].map((limit) => ({
      config: { rules: [{ quota: { [limit]: 1 } }] },
      message: /cannot count/,
    })),
    {
      config: { rules: [{ limitRange: { limits: [{ type: "container" }] } }] },
      message: /must be Container/,
    },
    ...["min", "defaultRequest", "default", "max"].flatMap((lower, index, fields) =>
      fields.slice(index + 1).map((upper) => ({
        config: withLimits({ type: "Container", [lower]: { memory: "1Gi" }, [upper]: { memory: "1G" } }),
        message: `"1Gi" must not be greater than ${upper}, which is "1G"`,
        pointer: `/rules/0/limitRange/limits/0/${lower}/memory`,
      })),
    ),
    { config: withLimits({ type: "Pod", min: { cpu: "1m" }, max: { cpu: 0 } }), message: /greater than max/ },
    {
      config: withLimits({ type: "Container" }, { type: "Pod" }, { type: "Container" }),
      message: /merge the entries/,
      pointer: "/rules/0/limitRange/limits/2/type",
    },
    ...["default", "defaultRequest"].map((field) => ({
      config: withLimits({ type: "Pod", [field]: { cpu: 1 } }),
      message: /not allowed for the type Pod/,
      pointer: `/rules/0/limitRange/limits/0/${field}`,
    })),
    { config: { rules: [{}], administrators: ["system:masters"] }, message: /is a group/ },
    { config: {}, message: /"rules" is missing/, pointer: "" },
    {
      config: { rules: [{ quota: { pod: 1 } }] },
      message: "the quota cannot count this: use names such as pods, requests.cpu or count/jobs.batch",
      pointer: "/rules/0/quota/pod",
    },
    {
      config: { rules: [{ quota: { "count/limitranges": 1 } }] },
      message: /^the quota cannot count this/,
      pointer: "/rules/0/quota/count~1limitranges",
    },
    {
      config: { rules: [{ quota: { "count/jobs.batch": "1.5" } }] },
      message: '"1.5" is not a whole number',
      pointer: "/rules/0/quota/count~1jobs.batch",
    },
    {
      config: { rules: [{ quota: { "limits.cpu": "4 cores" } }] },
      message: '"4 cores" is not a number of CPUs: use a quantity such as 500m or 2',
      pointer: "/rules/0/quota/limits.cpu",
    },
    {
      config: { rules: [{ quota: { "limits.memory": "128m" } }] },
      message: '"128m" is only 0.128 bytes: use 128Mi',
      pointer: "/rules/0/quota/limits.memory",
    },
    {
      config: {
        rules: [{ limitRange: { limits: [{ type: "Container", default: { memory: "128m" } }] } }],
      },
      message: '"128m" is only 0.128 bytes: use 128Mi',
      pointer: "/rules/0/limitRange/limits/0/default/memory",
    },
    {
      config: { rules: [{ quota: { pods: 1 } }], administrators: ["team-*"] },
      message: "must be the full name of a user, or of a group: group:admins",
      pointer: "/administrators/0",
    },
    {
      config: { rules: [{ match: { labelSelector: "a b" }, quota: { pods: 1 } }] },
      message: /"a b" is not a label selector/,
    },
  ],
});

const newClaim = object("ResourceClaim", "a", "new", { apiVersion: "resource.k8s.io/v1", spec: {} });
const newVolumeClaim = object("PersistentVolumeClaim", "a", "new", { spec: {} });

PluginTester.run("namespace-quota: claims in a new namespace", plugin, {
  acceptedFindings: { "no pair": "a claim waits whatever it contains" },
  config: { rules: [{ quota: { "requests.example.com/gpu": 1 } }] },
  cluster: () => createFakeCluster({ objects: [newNamespace] }),
  allows: [
    {
      name: "a ResourceClaim if only another namespace has a limit for devices",
      config: {
        rules: [
          { match: { names: ["other"] }, quota: { "requests.example.com/gpu": 1 } },
          { quota: { pods: 1, "requests.hugepages-2Mi": "4Mi" } },
        ],
      },
      request: creates(newClaim),
    },
  ],
  denies: [
    ...["alice", "system:kube-scheduler", "system:serviceaccount:kube-system:resource-claim-controller"].map(
      (user) => ({ name: `a ResourceClaim by ${user}`, request: creates(newClaim, { user }) }),
    ),
    ...["persistentvolumeclaims", "requests.storage"].map((limit) => ({
      name: `a claim that counts toward ${limit} of a StorageClass named requests`,
      config: { rules: [{ quota: { [`requests.storageclass.storage.k8s.io/${limit}`]: 0 } }] },
      request: creates(newVolumeClaim),
    })),
    {
      name: "a ResourceClaim that counts toward a DeviceClass named requests",
      config: { rules: [{ quota: { "requests.deviceclass.resource.k8s.io/devices": 0 } }] },
      request: creates(newClaim),
    },
  ].map((test) => ({ ...test, message: /is not active yet/, code: 429 })),
});

for (const [status, reason] of [
  [401, "Unauthorized"],
  [403, "Forbidden"],
] as const) {
  const reject = () => Promise.reject(new ClusterError("no access", { status, reason }));
  const uninstalled = () => ({ ...createFakeCluster(), get: reject, username: reject });
  const administrator = { user: "root", groups: ["system:masters"] };

  PluginTester.run(`namespace-quota: reading the Namespace fails with ${status}`, plugin, {
    config: {
      rules: [{ match: { labelSelector: "large" }, quota: {} }, { quota: { configmaps: 1 } }],
      excludedNamespaces: ["excluded"],
    },
    cluster: () => ({ ...createFakeCluster(), get: reject }),
    allows: [
      { name: "an unprotected write", cluster: uninstalled, request: creates(configMap("old")) },
      {
        name: "the deletion of the quota by an administrator",
        cluster: uninstalled,
        request: deletes(quota, administrator),
      },
      {
        name: "the deletion of the quota by the namespace controller",
        cluster: uninstalled,
        request: deletes(quota, { serviceAccount: "kube-system:namespace-controller" }),
      },
      {
        name: "the deletion of the quota in an excluded namespace",
        request: deletes(object("ResourceQuota", "gatewright-quota", "excluded")),
      },
    ],
    denies: [
      {
        name: "the deletion of the quota",
        request: deletes(quota),
        message: "only administrators can change resourcequotas gatewright-quota",
      },
      {
        name: "the deletion of kube-root-ca.crt",
        request: deletes(configMap("old", "kube-root-ca.crt")),
        message: "only administrators can delete configmaps kube-root-ca.crt",
      },
      {
        name: "a change of labels that select another rule",
        request: updates(namespace("old"), namespace("old", { labels: { large: "" } })),
        message: "only administrators can change labels that select another quota",
      },
    ],
  });
}

describe("namespace-quota: an administrator's changes", () => {
  const root = { user: "root", groups: ["system:masters"] };
  const limitRange = { limits: [{ type: "Container", max: { cpu: "1" } }] };
  const range = object("LimitRange", "gatewright-quota", "old", { spec: limitRange });
  const other = object("ResourceQuota", "other", "old");
  const config = { rules: [{ match: { labelSelector: "large" } }, { quota: { configmaps: 1 }, limitRange }] };
  const cluster = () => createFakeCluster({ objects: [old] });
  const warnings = [REVERT_WARNING];

  PluginTester.run("the warning", plugin, {
    config,
    cluster,
    allows: [
      { name: "a change of the LimitRange", request: updates(range, { ...range, spec: {} }, root), warnings },
      { name: "the deletion of the LimitRange", request: deletes(range, root), warnings },
      { name: "a deletecollection", request: { ...deletes(quota, root), name: "" }, warnings },
      { name: "a restore from a backup", request: creates(quota, root) },
      {
        name: "an annotation",
        request: updates(quota, { ...quota, metadata: { ...quota.metadata, annotations: { a: "b" } } }, root),
      },
      {
        name: "a change of the status",
        request: updates(quota, { ...quota, status: { used: { pods: "1" } } }, { ...root, subResource: "status" }),
      },
      { name: "relabeling a namespace", request: updates(old, namespace("old", { labels: { large: "" } }), root) },
      { name: "the deletion of kube-root-ca.crt", request: deletes(configMap("old", "kube-root-ca.crt"), root) },
      {
        name: "a protected change of another quota",
        request: updates(other, { ...other, spec: { hard: { resourcequotas: "5" } } }, root),
      },
      {
        name: "the deletion of a LimitRange that the rule doesn't define",
        config: { rules: [{ quota: { pods: 1 } }] },
        request: deletes(range, root),
      },
      {
        name: "the deletion of a quota that the rule doesn't define",
        config: { rules: [{ limitRange }] },
        request: deletes(quota, root),
      },
      {
        name: "a deletion in a terminating namespace",
        cluster: async () => {
          const terminating = createFakeCluster({ objects: [namespace("old", { finalizers: ["example.com/stay"] })] });
          await terminating.delete("v1/namespaces", "old");
          return terminating;
        },
        request: deletes(quota, root),
      },
      {
        name: "a deletion while the lookup of the server's username hangs",
        cluster: () => ({ ...cluster(), username: () => new Promise<string>(() => {}) }),
        request: deletes(quota, root),
        warnings,
      },
    ],
  });

  for (const enforcement of ["warn", "audit"] as const) {
    it(`get no warning in ${enforcement} mode, which reverts nothing`, async () => {
      const webhooks = { "quota.example.com": { plugins: [{ plugin: plugin(config), enforcement }] } };
      const pipeline = await createPipeline({ webhooks, cluster: cluster(), reconcile: false });
      try {
        expect(await admit(pipeline, deletes(quota, root))).to.deep.include({ allowed: true, warnings: [] });
      } finally {
        await pipeline.close();
      }
    });
  }
});

describe("namespace-quota: reconciler", () => {
  it("creates the ResourceQuota and LimitRange, reverts drift, and deletes them if no rule matches", async () => {
    const cluster = createFakeCluster({ objects: [old] });
    const limitRange = { limits: [{ type: "Container", default: { cpu: "1" } }] };
    const run = (config: object = {}) =>
      reconcile(plugin({ rules: [{ quota: { configmaps: 1, pods: 10 }, limitRange }], ...config }), { cluster });
    const getSpecs = async () => {
      const get = async (resource: string) =>
        (await cluster.get(`v1/${resource}`, "gatewright-quota", { namespace: "old" })) as { spec: object } | undefined;
      return [(await get("resourcequotas"))?.spec, (await get("limitranges"))?.spec];
    };
    await run();
    // The namespace's own kube-root-ca.crt is a ConfigMap, too.
    const expected = [{ hard: { configmaps: "2", pods: "10" } }, limitRange];
    expect(await getSpecs()).to.deep.equal(expected);

    await cluster.update("v1/resourcequotas", quota, { fieldManager: "test" });
    await cluster.delete("v1/limitranges", "gatewright-quota", { namespace: "old" });
    await run();
    expect(await getSpecs()).to.deep.equal(expected);

    await run({ excludedNamespaces: ["old"] });
    expect(await getSpecs()).to.deep.equal([undefined, undefined]);
  });

  it("removes owner references that a user added while the webhook wasn't registered", async () => {
    const limitRange = { limits: [{ type: "Container", default: { cpu: "1" } }] };
    const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "trigger", uid: "1" }];
    const metadata = { name: "gatewright-quota", namespace: "old", ownerReferences };
    const planted = [
      { ...quota, metadata },
      { apiVersion: "v1", kind: "LimitRange", metadata, spec: limitRange },
    ];
    const cluster = createFakeCluster({ objects: [old, ...planted] });
    const rules = [{ quota: { pods: 1 }, limitRange }];
    const webhooks = { "quota.example.com": { plugins: [plugin({ rules })] } };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
    try {
      await pipeline.reconcile();
      for (const copy of planted)
        await cluster.update(`v1/${copy.kind.toLowerCase()}s`, copy, { fieldManager: "test" });
      await pipeline.reconcile();
    } finally {
      await pipeline.close();
    }
    for (const resource of ["v1/resourcequotas", "v1/limitranges"]) {
      const found = await cluster.get(resource, metadata.name, { namespace: "old" });
      expect(found?.metadata).not.to.have.property("ownerReferences");
    }
  });

  it("skips system namespaces and the server's namespace", async () => {
    const names = ["kube-system", "kube-public", "kube-node-lease", "hooks", "shop"];
    const objects = names.map((name) => namespace(name, { creationTimestamp: "2026-01-01T00:00:00Z" }));
    const cluster = createFakeCluster({ objects, username: "system:serviceaccount:hooks:server" });
    const limitRange = { limits: [{ type: "Container", default: { cpu: "1" } }] };
    await reconcile(plugin({ rules: [{ quota: { pods: 1 }, limitRange }] }), { cluster });
    for (const resource of ["v1/resourcequotas", "v1/limitranges"]) {
      const found = await Promise.all(
        names.map((name) => cluster.get(resource, "gatewright-quota", { namespace: name })),
      );
      expect(names.filter((_, index) => found[index] !== undefined)).to.deep.equal(["shop"]);
    }
  });

  it("raises the limits to make room for built-in objects", async () => {
    const cluster = createFakeCluster({ objects: [old] });
    const limits = { "count/serviceaccounts": 0, resourcequotas: 0, secrets: 0 };
    await reconcile(plugin({ rules: [{ quota: limits }] }), { cluster });
    expect(await cluster.get("v1/resourcequotas", "gatewright-quota", { namespace: "old" })).to.deep.include({
      spec: { hard: { "count/serviceaccounts": "1", resourcequotas: "1", secrets: "0" } },
    });
  });
});

describe("namespace-quota: the webhook's namespaceSelector", () => {
  const key = "kubernetes.io/metadata.name";
  const rules = [{ quota: { configmaps: 1 }, limitRange: { limits: [{ type: "Container", max: { cpu: "1" } }] } }];
  const toWebhooks = (namespaceSelector: LabelSelector) => ({
    "quota.example.com": { namespaceSelector, allowExclusions: true, plugins: [plugin({ rules })] },
  });

  for (const selector of [
    { matchLabels: { [key]: "old" } },
    { matchExpressions: [{ key, operator: "NotIn", values: ["cni", "new"] }] },
  ] as const) {
    it(`removes its objects from the namespaces outside ${JSON.stringify(selector)}`, async () => {
      const cni = namespace("cni", { creationTimestamp: "2026-01-01T00:00:00Z" });
      const cluster = createFakeCluster({ objects: [old, cni] });
      await reconcile(plugin({ rules }), { cluster });
      const pipeline = await createPipeline({ webhooks: toWebhooks(selector), cluster, reconcile: false });
      await pipeline.reconcile();
      await pipeline.close();
      for (const resource of ["v1/resourcequotas", "v1/limitranges"]) {
        const { items } = await cluster.list(resource);
        expect(items.map(({ metadata }) => metadata?.namespace)).to.deep.equal(["old"]);
      }
    });
  }

  it("doesn't delay writes in an unselected namespace if an older registration still sends them", async () => {
    const cluster = createFakeCluster();
    const selector = { matchLabels: { [key]: "pilot" } };
    const webhooks = await createWebhooks({ webhooks: toWebhooks(selector), cluster, log: "silent" });
    const countDenials = async (name: string) => {
      await cluster.create("v1/namespaces", namespace(name), { fieldManager: "test" });
      return (await webhooks.review("/validate/quota.example.com", creates(configMap(name)))).denials.length;
    };
    try {
      expect([await countDenials("pilot"), await countDenials("other")]).to.deep.equal([1, 0]);
    } finally {
      await webhooks.close();
    }
  });

  for (const selector of [
    { matchLabels: { [key]: "old", skip: "no" } },
    { matchExpressions: [{ key: "skip", operator: "DoesNotExist" }] },
  ] as const) {
    it(`rejects ${JSON.stringify(selector)} at startup, even with allowExclusions`, async () => {
      const started = createPipeline({ webhooks: toWebhooks(selector), cluster: createFakeCluster() });
      expect(await started.then((pipeline) => pipeline.close(), String)).to.match(
        /uses the label "skip".*select namespaces by kubernetes\.io\/metadata\.name, or .* its own webhook/,
      );
    });
  }
});

describe("namespace-quota: limits that Kubernetes doesn't count", () => {
  const limit = "count/widget.example.com";
  const hard = { pods: "5", secrets: "5", [limit]: "5" };
  const toQuota = (within: string, pods: string) =>
    object("ResourceQuota", "gatewright-quota", within, { spec: { hard }, status: { hard, used: { pods } } });
  const webhooks = { "quota.example.com": { plugins: [plugin({ rules: [{ quota: hard }] })] } };

  it("logs once that a custom resource's CRD may be missing or misspelled", async () => {
    const other = namespace("other", { creationTimestamp: "2026-01-01T00:00:00Z" });
    const cluster = createFakeCluster({ objects: [old, other, toQuota("old", "1"), toQuota("other", "1")] });
    const log = createRecordingLogger();
    const pipeline = await createPipeline({ webhooks, cluster, log, reconcile: false });
    await pipeline.reconcile();
    await pipeline.close();
    const lines = log.lines.filter(({ message }) => message.includes("missing or misspelled"));
    expect(lines).to.have.length(1);
    expect(JSON.stringify(lines)).to.include(limit);
  });

  it("retries instead of overwriting usage that the API server has just recorded", async () => {
    const cluster = createFakeCluster({ objects: [old, toQuota("old", "1")] });
    const racing: typeof cluster = {
      ...cluster,
      async apply(...args) {
        await cluster.update("v1/resourcequotas/status", toQuota("old", "2"), { fieldManager: "kube-apiserver" });
        return cluster.apply(...args);
      },
    };
    await reconcile(plugin({ rules: [{ quota: hard }] }), { cluster: racing });
    expect(await cluster.get("v1/resourcequotas", "gatewright-quota", { namespace: "old" })).to.deep.include({
      status: { hard, used: { pods: "2", secrets: "0", [limit]: "0" } },
    });
  });
});

describe("namespace-quota: clock skew", () => {
  beforeEach(() => mock.timers.enable({ apis: ["Date"], now: Date.parse("2026-06-01T00:00:00Z") }));
  afterEach(() => mock.timers.reset());

  for (const behindSeconds of [0, 3, 180]) {
    /** Starts a replica in a cluster with a namespace, and optionally its quota, that were created just now. */
    const start = async (used?: string) => {
      const creationTimestamp = new Date(Date.now() + behindSeconds * 1_000).toISOString();
      const hard = { configmaps: "2" };
      const metadata = { name: "gatewright-quota", namespace: "new", creationTimestamp };
      const counted = { ...quota, metadata, spec: { hard }, status: { hard, used: { configmaps: used } } };
      const objects = [namespace("new", { creationTimestamp }), ...(used === undefined ? [] : [counted])];
      const cluster = createFakeCluster({ objects });
      const webhooks = { "quota.example.com": { plugins: [plugin({ rules: [{ quota: { configmaps: 1 } }] })] } };
      const pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
      const reconcileAfter = async (milliseconds: number) => {
        mock.timers.tick(milliseconds);
        await pipeline.reconcile();
        return (await cluster.get("v1/resourcequotas", metadata.name, { namespace: "new" }))?.metadata?.uid;
      };
      return { pipeline, reconcileAfter };
    };

    it(`creates the quota after two seconds if the replica's clock is ${behindSeconds} s behind`, async () => {
      const { pipeline, reconcileAfter } = await start();
      const uids = [await reconcileAfter(0), await reconcileAfter(1_999), await reconcileAfter(1)];
      await pipeline.close();
      expect(uids.map((uid) => uid !== undefined)).to.deep.equal([false, false, true]);
    });

    it(`replaces a miscounted quota after two seconds if the replica's clock is ${behindSeconds} s behind`, async () => {
      const { pipeline, reconcileAfter } = await start("0");
      const [first, second, third] = [await reconcileAfter(0), await reconcileAfter(1_999), await reconcileAfter(1)];
      await pipeline.close();
      expect(second).to.equal(first);
      expect(third).not.to.equal(first);
    });

    it(`delays writes for only two seconds if the replica's clock is ${behindSeconds} s behind`, async () => {
      const { pipeline } = await start("1");
      const verdicts: boolean[] = [];
      // The later writes cover the moment when the replica's clock reaches the timestamp.
      for (const milliseconds of [0, 1_999, 1, 1_000, 177_000, 1_000, 1_000]) {
        mock.timers.tick(milliseconds);
        verdicts.push((await admit(pipeline, creates(configMap("new")))).allowed);
      }
      await pipeline.close();
      expect(verdicts).to.deep.equal([false, false, true, true, true, true, true]);
    });
  }
});
