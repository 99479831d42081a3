import { setTimeout as delay } from "node:timers/promises";
import { type ApiResponse, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { isCounted, MANAGED_NAME, type QuotaBed, type QuotaServer, useQuotaBed } from "./quota-fixture.ts";

const getPath = (namespace: string, resource: string) => `/api/v1/namespaces/${namespace}/${resource}`;

const podWith = (memory: string) => ({
  spec: { containers: [{ name: "a", image: "nginx", resources: { limits: { memory } } }] },
});
const claimOf = (storage: string) => ({
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
});

/** Creates an object, and retries while the plugin delays it or the namespace has no ServiceAccount for it. */
function createWhenActive(bed: QuotaBed, path: string, object: object = {}): Promise<ApiResponse> {
  return waitUntil(
    async () => {
      const response = await bed.call(path, { body: { metadata: { generateName: "a-" }, ...object } });
      const isTemporary = [409, 429].includes(response.status) || /serviceaccount .* not found/.test(response.text);
      if (isTemporary) throw new Error(response.text);
      return response;
    },
    { what: `a final response for ${path}` },
  );
}

describe("namespace-quota in a new namespace", () => {
  const bed = useQuotaBed();
  const limits = [
    { type: "Container", max: { memory: "1Gi" } },
    { type: "PersistentVolumeClaim", max: { storage: "1Gi" } },
  ];
  before("start the server", () =>
    bed.serve({
      rules: [
        { match: { labelSelector: "limit=one" }, quota: { configmaps: 1 } },
        { match: { labelSelector: "limit=range" }, limitRange: { limits } },
        { match: { labelSelector: "limit=both" }, quota: { configmaps: 1 }, limitRange: { limits } },
        {
          quota: { configmaps: 3, pods: 1, "limits.cpu": "1" },
          limitRange: { limits: [{ type: "Container", default: { cpu: "400m" } }] },
        },
      ],
    }),
  );

  it("allows one ConfigMap of the user if the limit is 1", async () => {
    const name = await bed.createNamespace({ limit: "one" });
    const create = (which: string) => bed.kubectl("create", "configmap", which, "--namespace", name);
    // The first responses are 429. kubectl repeats the request without a message.
    expect(await create("first")).to.deep.equal({
      stdout: "configmap/first created\n",
      stderr: "",
      exitCode: 0,
    });
    const second = await create("second");
    expect(second.exitCode).to.equal(1);
    // The plugin adds one to the limit for the ConfigMap kube-root-ca.crt.
    expect(second.stderr).to.include(
      "exceeded quota: gatewright-quota, requested: configmaps=1, used: configmaps=2, limited: configmaps=2",
    );
  });

  it("counts the Pods of the first Deployment, with the defaults of the LimitRange", async () => {
    const name = await bed.createNamespace();
    const create = ["create", "deployment", "web", "--image=nginx", "--replicas=3"];
    const { exitCode, stderr } = await bed.kubectl(...create, "--namespace", name);
    expect(exitCode, stderr).to.equal(0);
    const { status } = await bed.untilQuota(name, (quota) => quota.status.used?.pods === "1");
    expect(status.used["limits.cpu"]).to.equal("400m");
  });

  it("applies a LimitRange to the first Pod and claim, although no quota covers them", async () => {
    const check = async (limit: string) => {
      const namespace = await bed.createNamespace({ limit });
      const create = (size: string) =>
        Promise.all([
          createWhenActive(bed, getPath(namespace, "pods"), podWith(size)),
          createWhenActive(bed, getPath(namespace, "persistentvolumeclaims"), claimOf(size)),
        ]);
      for (const { text } of await create("64Gi")) expect(text).to.match(/maximum \w+ usage per \w+ is 1Gi/);
      for (const { status, text } of await create("1Gi")) expect(status, text).to.equal(201);
    };
    await Promise.all(["range", "both"].map(check));
  });

  it("never exceeds the limit, even when concurrent clients retry in a tight loop", async () => {
    const path = getPath(await bed.createNamespace(), "configmaps");
    let created = 0;
    const deadline = Date.now() + 120_000;
    const client = async () => {
      for (;;) {
        const { status, text } = await bed.call(path, {
          body: { metadata: { generateName: "c-" } },
        });
        if (status === 201) created++;
        else if (status === 403 && text.includes("exceeded quota")) return;
        if (Date.now() > deadline) expect.fail(`the quota was never exceeded, and the last response was: ${text}`);
      }
    };
    await Promise.all([client(), client(), client()]);
    expect(created).to.equal(3);
  });
});

describe("namespace-quota in its very first namespaces, which are created during a restart", () => {
  const bed = useQuotaBed();

  it("stores only 2 of 20 ConfigMaps, also if the API server rejects the LimitRange", async () => {
    const config = {
      rules: [
        { match: { labelSelector: "restart=plain" }, quota: { configmaps: 2 } },
        {
          match: { labelSelector: "restart=misspelled" },
          quota: { configmaps: 2, "requests.memory": "8Gi" },
          limitRange: { limits: [{ type: "Container", default: { mem: "1Gi" } }] },
        },
      ],
    };
    const first = await bed.serve(config);
    await bed.untilLease();
    await first.stop({ unregister: false });
    const names = [
      await bed.createNamespace({ restart: "plain" }),
      await bed.createNamespace({ restart: "misspelled" }),
    ];
    const created = Date.now();
    await waitUntil(() => Date.now() > created + 1_000, { what: "the next second" });
    await bed.serve(config);
    const countStored = async (name: string) => {
      const writes = Array.from({ length: 20 }, () => createWhenActive(bed, getPath(name, "configmaps")));
      return (await Promise.all(writes)).filter(({ status }) => status === 201).length;
    };
    expect(await Promise.all(names.map(countStored))).to.deep.equal([2, 2]);
  });
});

describe("namespace-quota with limits for devices", () => {
  const bed = useQuotaBed();
  const api = "/apis/resource.k8s.io/v1";
  const deviceClassName = "gpu.example.com";
  const limits = ["requests.example.com/gpu", `requests.deviceclass.resource.kubernetes.io/${deviceClassName}`];
  before("create a DeviceClass, and start the server", async () => {
    const body = { metadata: { name: deviceClassName }, spec: { extendedResourceName: "example.com/gpu" } };
    const { status, text } = await bed.call(`${api}/deviceclasses`, { body });
    expect(status, text).to.equal(201);
    await bed.serve({
      rules: limits.map((limit, index) => ({ match: { labelSelector: `limit=${index}` }, quota: { [limit]: 1 } })),
    });
  });
  after("delete the DeviceClass", () => bed.call(`${api}/deviceclasses/${deviceClassName}`, { method: "DELETE" }));

  for (const [index, limit] of limits.entries()) {
    it(`counts the first ResourceClaim of a new namespace toward ${limit}`, async () => {
      const path = `${api}/namespaces/${await bed.createNamespace({ limit: String(index) })}/resourceclaims`;
      const create = (count: number) => {
        const requests = [{ name: "a", exactly: { deviceClassName, count } }];
        return bed.call(path, { body: { metadata: { generateName: "a-" }, spec: { devices: { requests } } } });
      };
      const text = await waitUntil(
        async () => {
          const response = await create(8);
          return response.status !== 429 && response.text;
        },
        { what: "the quota" },
      );
      expect(text).to.include(`exceeded quota: gatewright-quota, requested: ${limit}=8`);
      expect((await create(1)).status).to.equal(201);
    });
  }
});

describe("namespace-quota in a terminating namespace, whose quota is gone", () => {
  const bed = useQuotaBed();
  const annotation = "volume.beta.kubernetes.io/storage-class";
  let path = "";
  const patch = (name: string, body: object) => bed.call(`${path}/${name}`, { method: "PATCH", body });
  before("create claims with finalizers, and delete their namespace", async () => {
    await bed.serve({ rules: [{ quota: { "gold.storageclass.storage.k8s.io/persistentvolumeclaims": 0 } }] });
    const namespace = await bed.createNamespace();
    path = getPath(namespace, "persistentvolumeclaims");
    const finalizers = ["example.com/stay"];
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    for (const body of [
      { metadata: { name: "classless", finalizers }, spec },
      {
        metadata: { name: "overridden", finalizers, annotations: { [annotation]: "" } },
        spec: { ...spec, storageClassName: "gold" },
      },
    ]) {
      await waitUntil(async () => (await bed.call(path, { body })).status === 201, { what: body.metadata.name });
    }
    await bed.call(`/api/v1/namespaces/${namespace}`, { method: "DELETE" });
    const quota = getPath(namespace, `resourcequotas/${MANAGED_NAME}`);
    await waitUntil(async () => (await bed.call(quota)).status === 404, { what: "the deletion of the quota" });
  });

  it("denies a StorageClass for a claim that had none", async () => {
    const { status, text } = await patch("classless", { spec: { storageClassName: "gold" } });
    expect(status, text).to.equal(429);
  });

  it("denies the removal of an empty annotation that overrides a claim's StorageClass", async () => {
    const { status, text } = await patch("overridden", { metadata: { annotations: { [annotation]: null } } });
    expect(status, text).to.equal(429);
  });

  it("allows the removal of finalizers", async () => {
    for (const name of ["classless", "overridden"]) {
      const { status, text } = await patch(name, { metadata: { finalizers: null } });
      expect(status, text).to.equal(200);
    }
  });
});

describe("namespace-quota in existing namespaces", () => {
  const bed = useQuotaBed();
  const names: string[] = [];
  before("create the namespaces", async () => {
    for (let count = 0; count < 10; count++) names.push(await bed.createNamespace());
    // A namespace counts as new if it was created in the same second as the server.
    const created = Date.now();
    await waitUntil(() => Date.now() > created + 1_000, { what: "the next second" });
  });

  /**
   * Creates ConfigMaps and Secrets in all namespaces until `work` ends, and returns the responses other than 201.
   * Retries a write once if the API server fails to update the quota's usage, which can happen with any ResourceQuota:
   * https://github.com/kubernetes/kubernetes/issues/67761
   */
  const writeDuring = async (work: () => Promise<unknown>): Promise<string[]> => {
    const rejections: string[] = [];
    let isDone = false;
    const write = async (resource: string) => {
      for (let index = 0; !isDone; index++) {
        const path = getPath(names[index % names.length] ?? "", resource);
        const create = () => bed.call(path, { body: { metadata: { generateName: "a-" } } });
        let response = await create();
        if (response.status === 409 && response.text.includes("cannot be fulfilled on resourcequotas")) {
          await delay(500);
          response = await create();
        }
        if (response.status !== 201) rejections.push(`${response.status} ${response.text}`);
      }
    };
    const writers = [write("configmaps"), write("secrets")];
    await work().finally(() => (isDone = true));
    await Promise.all(writers);
    return rejections;
  };
  const untilCounted = async (limitCount: number) => {
    const isReady = (quota: { spec: { hard: object } }) =>
      Object.keys(quota.spec.hard).length === limitCount && isCounted(quota);
    for (const name of names) await bed.untilQuota(name, isReady);
  };

  let server: QuotaServer;

  it("rejects no write while the plugin is installed, and while it gets a new limit", async () => {
    const installing = await writeDuring(async () => {
      server = await bed.serve({ rules: [{ quota: { configmaps: 100_000 } }] });
      await untilCounted(1);
    });
    expect(installing).to.deep.equal([]);
    const changing = await writeDuring(async () => {
      const next = await bed.serve({
        rules: [{ quota: { configmaps: 100_000, secrets: 100_000 } }],
      });
      await server.stop({ unregister: false });
      server = next;
      await untilCounted(2);
    });
    expect(changing).to.deep.equal([]);
  });

  it("restores the ResourceQuota after an administrator has changed or deleted it", async () => {
    const [name = ""] = names;
    const path = getPath(name, `resourcequotas/${MANAGED_NAME}`);
    // The configured limit, plus one for kube-root-ca.crt.
    const isExpected = ({ spec }: { spec: { hard: { configmaps: string } } }) => spec.hard.configmaps === "100001";
    const { metadata } = await bed.untilQuota(name, isExpected);
    const body = { spec: { hard: { configmaps: "99" } } };
    const changed = await bed.call(path, { method: "PATCH", body, user: "admin" });
    expect(changed.status, changed.text).to.equal(200);
    expect(changed.headers["warning"]).to.include("namespace-quota will revert this change");
    await bed.untilQuota(name, isExpected);
    await bed.call(path, { method: "DELETE", user: "admin" });
    await bed.untilQuota(name, (quota) => quota.metadata.uid !== metadata.uid && isExpected(quota));
  });

  // The manifests of a configuration without the plugin take the permissions at once, and old replicas still respond.
  it("rejects no write after the server has lost its permissions", async () => {
    const rejections = await writeDuring(async () => {
      await bed.revokePermissions();
      const path = getPath(await bed.createNamespace(), "configmaps");
      const create = () => bed.call(path, { body: { metadata: { name: "a" } } });
      // The API server applies RBAC changes after a moment.
      await waitUntil(async () => (await create()).status === 201, { what: "a new ConfigMap" });
    });
    expect(rejections).to.deep.equal([]);
  });
});

describe("namespace-quota in a namespace that exceeds its new quota", () => {
  const bed = useQuotaBed();
  let namespace = "";
  let server: QuotaServer;
  const createPod = (name: string) =>
    bed.call(getPath(namespace, "pods"), {
      body: { metadata: { name }, spec: { containers: [{ name, image: "nginx" }] } },
    });
  before("create two Pods, and then start the server", async () => {
    namespace = await bed.createNamespace();
    for (const name of ["a", "b"]) await waitUntil(async () => (await createPod(name)).status === 201, { what: name });
    const created = Date.now();
    await waitUntil(() => Date.now() > created + 1_000, { what: "the next second" });
    server = await bed.serve({ rules: [{ quota: { "count/pods": 1 } }] });
    await bed.untilQuota(namespace);
  });

  it("counts the existing objects, and does not delete them", async () => {
    expect((await createPod("c")).text).to.include("used: count/pods=2, limited: count/pods=1");
    expect((await bed.call(getPath(namespace, "pods"))).body.items).to.have.length(2);
  });

  it("counts Pods with count/pods even if a user has marked them as ended", async () => {
    for (const name of ["a", "b"]) {
      const body = { status: { phase: "Succeeded" } };
      const { status, text } = await bed.call(getPath(namespace, `pods/${name}/status`), { method: "PATCH", body });
      expect(status, text).to.equal(200);
    }
    // The plugin restores the quota, and Kubernetes counts all Pods again.
    const { metadata } = await bed.untilQuota(namespace);
    await bed.call(getPath(namespace, `resourcequotas/${MANAGED_NAME}`), { method: "DELETE", user: "admin" });
    const { status } = await bed.untilQuota(namespace, (next) => next.metadata.uid !== metadata.uid && isCounted(next));
    expect(status.used).to.deep.equal({ "count/pods": "2" });
  });

  it("keeps the quota in effect while no replica runs", async () => {
    await server.stop({ unregister: false });
    try {
      const deleted = await bed.call(getPath(namespace, `resourcequotas/${MANAGED_NAME}`), { method: "DELETE" });
      expect(deleted.text).to.include("failed calling webhook");
      expect((await createPod("c")).text).to.include("failed calling webhook");
    } finally {
      await server.stop();
    }
    expect((await createPod("c")).text).to.include("exceeded quota");
  });
});

describe("namespace-quota with a LimitRange that the API server rejects", () => {
  const bed = useQuotaBed();
  let withMemory = "";
  let withoutMemory = "";
  let newNames: string[] = [];
  const pod = { metadata: { generateName: "a-" }, spec: { containers: [{ name: "a", image: "nginx" }] } };
  const createPod = () => bed.call(getPath(withMemory, "pods"), { body: pod });
  const serve = (resource: string) => {
    const limitRange = { limits: [{ type: "Container", default: { [resource]: "1Gi" } }] };
    return bed.serve({
      rules: [
        { match: { labelSelector: "covers=memory" }, quota: { "requests.memory": "8Gi" }, limitRange },
        { match: { names: [withoutMemory] }, quota: { pods: 5 }, limitRange },
        { match: { labelSelector: "covers=configmaps" }, quota: { configmaps: 5 }, limitRange },
        { match: { labelSelector: "covers=nothing" }, limitRange },
      ],
    });
  };
  let server: QuotaServer;
  before("create two namespaces, and then start the server", async () => {
    withMemory = await bed.createNamespace({ covers: "memory" });
    withoutMemory = await bed.createNamespace();
    const created = Date.now();
    await waitUntil(async () => (await createPod()).status === 201, { what: "the default ServiceAccount" });
    await waitUntil(() => Date.now() > created + 1_000, { what: "the next second" });
    server = await serve("mem");
  });

  it("creates a quota that needs no defaults", async () => {
    await bed.untilQuota(withoutMemory);
  });

  it("creates a new namespace's memory quota, but still admits Pods in an existing one", async () => {
    // The existing namespace is reconciled before the new one.
    await bed.untilQuota(await bed.createNamespace({ covers: "memory" }));
    const { status, text } = await createPod();
    expect(status, text).to.equal(201);
  });

  it("admits the Pods of new namespaces whose quota needs no defaults, or that have none", async () => {
    newNames = await Promise.all(["configmaps", "nothing"].map((covers) => bed.createNamespace({ covers })));
    for (const name of newNames) {
      const { status, text } = await createWhenActive(bed, getPath(name, "pods"), pod);
      expect(status, text).to.equal(201);
    }
  });

  it("writes the remaining objects once the LimitRange is fixed", async () => {
    await server.stop();
    await serve("memory");
    await bed.untilQuota(withMemory);
    for (const name of newNames) {
      const path = getPath(name, `limitranges/${MANAGED_NAME}`);
      await waitUntil(async () => (await bed.call(path)).text.includes('"memory":"1Gi"'), { what: path });
    }
  });
});

describe("namespace-quota with limits for missing CRDs", () => {
  const bed = useQuotaBed();

  it("records a second limit without removing the first, and then stops writing", async () => {
    const widgets = { "count/widgets.missing.example.com": 1 };
    const namespace = await bed.createNamespace();
    const first = await bed.serve({ rules: [{ match: { names: [namespace] }, quota: widgets }] });
    await bed.untilQuota(namespace);
    await first.stop();
    const both = { ...widgets, "count/gadgets.missing.example.com": 1 };
    await bed.serve({ rules: [{ match: { names: [namespace] }, quota: both }] });
    const { metadata } = await bed.untilQuota(namespace, ({ status }) => Object.keys(status.used).length === 2);
    // Longer than the reconciler's delay before a retry.
    await delay(1_500);
    expect((await bed.untilQuota(namespace)).metadata.resourceVersion).to.equal(metadata.resourceVersion);
  });
});

describe("namespace-quota beside a namespace's own ResourceQuota", () => {
  const bed = useQuotaBed();

  it("doesn't block what only that quota counts while no replica runs", async () => {
    const namespace = await bed.createNamespace();
    const own = { metadata: { name: "own" }, spec: { hard: { pods: "5" } } };
    await bed.call(getPath(namespace, "resourcequotas"), { body: own });
    const pod = { metadata: { generateName: "a-" }, spec: { containers: [{ name: "a", image: "nginx" }] } };
    const createPod = async () => (await bed.call(getPath(namespace, "pods"), { body: pod })).status;
    await waitUntil(async () => isCounted((await bed.call(getPath(namespace, "resourcequotas/own"))).body));
    await waitUntil(async () => (await createPod()) === 201, { what: "the default ServiceAccount" });
    const server = await bed.serve({ rules: [{ quota: { configmaps: 5 } }] });
    await server.stop({ unregister: false });
    try {
      expect((await bed.call(getPath(namespace, "resourcequotas/own"), { method: "DELETE" })).status).to.equal(500);
      expect(await createPod()).to.equal(201);
    } finally {
      await server.stop();
    }
  });
});

const quotaPath = `resourcequotas/${MANAGED_NAME}`;
const largePlanLabel = { metadata: { labels: { plan: "large" } } };
const higherLimit = { hard: { configmaps: "99" } };

const attacks: [name: string, method: string, path: string, body?: object][] = [
  ["a change of the ResourceQuota", "PATCH", quotaPath, { spec: higherLimit }],
  ["a change of the ResourceQuota's status", "PATCH", `${quotaPath}/status`, { status: higherLimit }],
  ["a change of the LimitRange", "PATCH", `limitranges/${MANAGED_NAME}`, { spec: { limits: [] } }],
  ["the deletion of the ResourceQuota", "DELETE", quotaPath],
  ["the deletion of the LimitRange", "DELETE", `limitranges/${MANAGED_NAME}`],
  ["the deletion of all ResourceQuotas", "DELETE", "resourcequotas"],
  ["a label that selects a larger quota", "PATCH", "", largePlanLabel],
  ["a label that selects a larger quota, through namespaces/status", "PATCH", "status", largePlanLabel],
  ["the deletion of kube-root-ca.crt, which counts", "DELETE", "configmaps/kube-root-ca.crt"],
  [
    "a ResourceQuota that leaves no place for the managed one",
    "POST",
    "resourcequotas",
    { metadata: { name: "own" }, spec: { hard: { "count/resourcequotas": "0" } } },
  ],
];

describe("namespace-quota, attacked by a user with all RBAC permissions", () => {
  const bed = useQuotaBed();
  let namespace = "";
  before("start the server, and create a namespace", async () => {
    const limits = [{ type: "Container" as const, max: { cpu: "1" } }];
    await bed.serve({
      rules: [
        { match: { labelSelector: "plan=large" }, quota: { configmaps: 100 } },
        { quota: { configmaps: 1 }, limitRange: { limits } },
      ],
    });
    namespace = await bed.createNamespace();
    await bed.untilQuota(namespace);
  });

  for (const [name, method, path, body] of attacks) {
    it(`denies ${name}`, async () => {
      const url = getPath(namespace, path).replace(/\/$/, "");
      const { status, text } = await bed.call(url, { method, ...(body && { body }) });
      expect(status, text).to.equal(403);
      expect(text).to.include("denied the request");
    });
  }

  it("denies a label that selects a larger quota, through namespaces/finalize", async () => {
    const { body } = await bed.call(`/api/v1/namespaces/${namespace}`);
    body.metadata.labels.plan = "large";
    const { text } = await bed.call(getPath(namespace, "finalize"), { method: "PUT", body });
    expect(text).to.include("only administrators can change labels");
  });

  it("denies a ResourceQuota with the managed name in a new namespace", async () => {
    const body = { metadata: { name: MANAGED_NAME }, spec: higherLimit };
    const { text } = await bed.call(getPath(await bed.createNamespace(), "resourcequotas"), { body });
    expect(text).to.include("only administrators can change resourcequotas");
  });
});
