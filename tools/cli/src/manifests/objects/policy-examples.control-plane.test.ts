import { readFileSync } from "node:fs";
import type { KubernetesObject, Plugin } from "@gatewright/core";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { admit, createFakeCluster, creates, updates } from "@gatewright/testing";
import { type ApiResponse, type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { parse } from "yaml";
import { loadBothWays } from "../../../test/admission-policies.ts";
import { getPodTemplates, type Policy, readPolicies } from "../../../../../packages/policies/test/policies.ts";

const LABEL = "gatewright.dev/example";
/** A namespace without policies. */
const PLAIN = "plain";
const policies = (await readPolicies()).filter(({ celText }) => celText !== undefined);
const edgeCases = parse(
  readFileSync(new URL("../../../../../packages/policies/test/edge-cases.yaml", import.meta.url), "utf8"),
) as {
  images: string[];
  pods: object[];
  services: object[];
};

const pod = (spec: object, metadata: object = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", ...metadata },
  spec,
});
const podWith = (image: string, metadata?: object) => pod({ containers: [{ name: "web", image }] }, metadata);

/** Returns the objects in the examples of a policy and its neighbors, and the edge cases. */
function listObjects({ area, example: own, celText = "" }: Policy): KubernetesObject[] {
  const examples =
    area === "objects" ? [own] : policies.filter((policy) => policy.area === area).map((policy) => policy.example);
  const objects = [
    ...examples.flatMap(({ allowed = [], denied = [], changed = [] }) => [
      ...allowed,
      ...[...denied, ...changed].flatMap(({ apply }) => apply ?? []),
    ]),
    ...(area === "images" ? edgeCases.images.map((image) => podWith(image)) : []),
    // The API server limits the cost of an expression.
    ...(area === "network"
      ? []
      : [
          pod({
            containers: Array.from({ length: 50 }, (_, index) => ({
              name: `c${index}`,
              image: `nginx:${index}`,
            })),
          }),
        ]),
    ...(area === "network" ? [] : edgeCases.pods.map((spec) => pod(spec))),
    ...(area === "network" ? edgeCases.services : []).map((spec) => ({
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "web" },
      spec: { ports: [{ port: 80 }], ...spec },
    })),
  ];
  const unique = [...new Map(objects.map((object) => [JSON.stringify(object), object])).values()];
  return celText.includes("\npatch:") ? unique : unique.flatMap(withDeployment);
}

/** Each configuration is enforced in a separate namespace. */
describe("policies with runs: api-server, on a real API server", () => {
  let plane: ControlPlane;
  let installed = 0;
  const compared = { allowed: 0, denied: 0, warned: 0, changed: 0 };
  before(async () => {
    plane = await useControlPlane(import.meta.filename);
    await createNamespace(PLAIN, {});
  });
  after(() => console.log(`      compared responses: ${JSON.stringify(compared)}`));

  const cases = new Map<Policy, Case[]>();
  before("install the policies", async () => {
    for (const policy of policies) {
      const { config, otherConfigs = [] } = policy.example;
      const own: Case[] = [];
      for (const candidate of [config, ...otherConfigs]) own.push(await install(policy, { config: candidate }));
      cases.set(policy, own);
    }
    await waitForPolicies();
  });

  for (const policy of policies) {
    it(`${policy.name} gives the responses of its plugin, with each configuration`, async () => {
      const outcomes = new Set<string>();
      for (const testCase of cases.get(policy) ?? []) {
        for (const object of listObjects(policy)) outcomes.add(await compare(testCase, object));
      }
      expect([...outcomes]).to.include.oneOf(["denied", "changed"]);
      const [first = expect.fail()] = cases.get(policy) ?? [];
      const { denied = [], changed = [] } = policy.example;
      for (const { apply: object } of [...denied, ...changed]) {
        if (object?.kind !== "Pod") continue;
        const [plain, response] = [
          await createMirrorPod(object, PLAIN),
          await createMirrorPod(object, first.namespace),
        ];
        expectSuccess(response);
        expect(toComparable(response.body), "a mirror Pod").to.deep.equal(toComparable(plain.body));
      }
    });
  }

  const named = (name: string) => policies.find((policy) => policy.name === name) ?? expect.fail();
  const compareAll = async (testCase: Case, objects: KubernetesObject[]) => {
    const outcomes = [];
    for (const object of objects) outcomes.push(await compare(testCase, object));
    return outcomes.join(" ");
  };

  it("applies enforcement, podTemplates and ended exceptions as the server does", async () => {
    const exception = { namespace: "case-*", name: "old", reason: "a test", until: "2020-01-01" };
    const settings: [object, string][] = [
      [{ enforcement: "warn" }, "warned warned warned warned warned"],
      [{ enforcement: "audit" }, "allowed allowed allowed allowed allowed"],
      [{ podTemplates: "warn" }, "denied warned denied warned denied"],
      [{ podTemplates: "off" }, "denied allowed denied allowed denied"],
      [{ exceptions: [exception] }, "denied denied denied denied denied"],
    ];
    const all = [];
    for (const [entry, expected] of settings) {
      all.push({ testCase: await install(named("no-latest-tag"), entry), expected });
    }
    const { config } = named("registry-mirror").example;
    all.push({
      testCase: await install(named("registry-mirror"), { config, exceptions: [exception] }),
      expected: "changed allowed changed allowed changed",
    });
    await waitForPolicies();
    const owner = {
      apiVersion: "apps/v1",
      kind: "ReplicaSet",
      name: "old-5d4",
      uid: "1",
      controller: true,
    };
    const objects = [
      ...["web", "old"].flatMap((name) => withDeployment(podWith("nginx", { name }))),
      podWith("nginx", { labels: { "pod-template-hash": "5d4" }, ownerReferences: [owner] }),
    ];
    for (const { testCase, expected } of all) expect(await compareAll(testCase, objects)).to.equal(expected);
  });

  it("reviews CronJobs, ephemeral containers and resized Pods, and lets old Pods change", async () => {
    const resources = { requests: { cpu: "1", memory: "1Gi" }, limits: { memory: "2Gi" } };
    const old = pod({ containers: [{ name: "web", image: "nginx", resources }] }, { name: "older" });
    const withOld = (name: string) => {
      const { example, ...policy } = named(name);
      return install({ ...policy, example: { existing: [old] } }, { config: example.config });
    };
    const tags = await withOld("no-latest-tag");
    const mirror = await withOld("registry-mirror");
    const ratio = await withOld("limit-request-ratio");
    await waitForPolicies();
    const template = {
      spec: { restartPolicy: "Never", containers: [{ name: "a", image: "nginx" }] },
    };
    const spec = { schedule: "@daily", jobTemplate: { spec: { template } } };
    const cronJob = { apiVersion: "batch/v1", kind: "CronJob", metadata: { name: "a" }, spec };
    const labelled = { ...old, metadata: { name: "older", labels: { a: "b" } } };
    expect(await compareAll(tags, [cronJob, labelled])).to.equal("denied allowed");
    const patch = ({ namespace }: Case, subresource: string, spec: object) =>
      plane.request(`${pathOf("Pod", namespace)}/older/${subresource}?dryRun=All`, {
        method: "PATCH",
        contentType: "application/strategic-merge-patch+json",
        body: { spec },
      });
    const debug = { ephemeralContainers: [{ name: "debug", image: "nginx" }] };
    expect((await patch(tags, "ephemeralcontainers", debug)).text).to.contain("nginx has no version");
    expect((await patch(mirror, "ephemeralcontainers", debug)).body).to.containSubset({
      spec: {
        containers: [{ image: "nginx" }],
        ephemeralContainers: [{ image: "mirror.example.com/docker/library/nginx" }],
      },
    });
    const resize = { containers: [{ name: "web", resources: { limits: { memory: "3Gi" } } }] };
    expect((await patch(ratio, "resize", resize)).text).to.contain("at most 2 times the request");
  });

  it("reviews labels that change through a subresource", async () => {
    const config = { labels: { team: ["shop"] }, resources: ["v1/pods", "v1/namespaces"] };
    const example = { existing: [podWith("nginx")] };
    const { namespace } = await install({ ...named("required-labels"), example }, { config });
    await waitForPolicies();
    const patchStatus = (path: string, labels: object) =>
      plane.request(`${path}/status?dryRun=All`, {
        method: "PATCH",
        contentType: "application/merge-patch+json",
        body: { metadata: { labels } },
      });
    const own = `/api/v1/namespaces/${namespace}`;
    for (const path of [own, `${own}/pods/web`]) {
      expectSuccess(await patchStatus(path, {}));
      expect((await patchStatus(path, { team: "x" })).text).to.contain("the label team is missing");
    }
    const metadata = { name: namespace, labels: { [LABEL]: namespace, team: "x" } };
    const finalized = await plane.request(`${own}/finalize?dryRun=All`, {
      method: "PUT",
      body: { apiVersion: "v1", kind: "Namespace", metadata },
    });
    expect(finalized.text).to.contain("the label team is missing");
  });

  it("applies selectors, match conditions and the default exclusions", async () => {
    const webhook = {
      objectSelector: {
        matchExpressions: [{ key: "app", operator: "NotIn", values: ["example"] }],
      },
      matchConditions: [{ name: "a", expression: "object.metadata.name != 'skipped'" }],
    };
    const { namespace } = await install(named("no-latest-tag"), {}, webhook);
    await createNamespace("gatewright-system", { [LABEL]: namespace });
    await createNamespace("kube-node-lease", { [LABEL]: namespace });
    await waitForPolicies();
    const statuses = [];
    for (const object of [
      ...withDeployment(podWith("nginx")),
      ...withDeployment(podWith("nginx", { labels: { app: "other" } })),
      podWith("nginx", { labels: { app: "example" } }),
      podWith("nginx", { name: "skipped" }),
      // Without a server, its namespace is not excluded.
      podWith("nginx", { namespace: "gatewright-system" }),
      podWith("nginx", { namespace: "kube-node-lease" }),
    ]) {
      statuses.push((await apply(object, namespace, true)).status);
    }
    expect(statuses).to.deep.equal([403, 201, 403, 403, 201, 201, 403, 201]);
  });

  type Case = Awaited<ReturnType<typeof install>>;

  /** Creates a namespace with the existing objects of the example, and applies the manifests of a configuration file. */
  async function install({ name, plugin, example }: Policy, entry: object, webhook: object = {}) {
    const namespace = `case-${++installed}`;
    const labels = { ...example.namespaceLabels, [LABEL]: namespace };
    const objects = [await createNamespace(namespace, labels)];
    for (const object of example.existing ?? []) {
      const labelled = object.kind === "Namespace" ? { ...object, metadata: { ...object.metadata, labels } } : object;
      expectSuccess(await apply(labelled, namespace));
    }
    const plugins = [{ plugin: `@gatewright/policies/${name}`, runs: "api-server", ...entry }];
    const namespaceSelector = { matchLabels: { [LABEL]: namespace } };
    const { config } = entry as { config?: object };
    const podTemplates = await getPodTemplates((plugin as (config?: object) => Plugin)(config));
    const settings = { podTemplates, namespaceSelector, plugins, ...webhook };
    const file = { cluster: {}, webhooks: { [`${namespace}.example.com`]: settings } };
    const { manifests, webhooks } = await loadBothWays(file, import.meta.filename);
    for (const object of manifests) expectSuccess(await apply(object, namespace));
    return { namespace, objects, webhooks };
  }

  /** Waits until the API server uses all policies. It loads those of one kind together. */
  async function waitForPolicies() {
    const validating = await install(named("no-node-ports"), {});
    const mutating = await install(named("zone-spread"), {});
    const service = named("no-node-ports").example.denied?.[0]?.apply ?? expect.fail();
    const labelled = podWith("nginx", { labels: { app: "a" } });
    await waitUntil(
      async () =>
        (await apply(service, validating.namespace, true)).status === 403 &&
        (await apply(labelled, mutating.namespace, true)).text.includes("ScheduleAnyway"),
      { what: "the policies" },
    );
  }

  /** Expects the same response for an object from the API server and from the plugin, and returns its kind. */
  async function compare({ namespace: own, objects, webhooks }: Case, object: KubernetesObject) {
    const {
      kind,
      apiVersion,
      metadata: { name, namespace = own },
    } = object;
    const response = await apply(object, own, true);
    // The plugin gets the object with the defaults of the API server.
    const complete = await addDefaults(object);
    const sent = { ...complete, metadata: { ...complete.metadata, namespace } };
    const old = await plane.request(`${pathOf(kind, namespace, apiVersion)}/${name}`);
    const request = old.status === 200 ? updates(old.body as KubernetesObject, sent) : creates(sent);
    // An example can put its object into an existing namespace, which `install` has labelled.
    const { body } = await plane.request(`/api/v1/namespaces/${namespace}`);
    const namespaceLabels = (body as KubernetesObject).metadata.labels;
    const result = await admit(webhooks, request, { cluster: createFakeCluster({ objects }), namespaceLabels });
    const facts = `${JSON.stringify(object)} in ${own}: ${response.text.slice(0, 600)}`;
    expect(response.text, "an error in CEL").not.to.match(/resulted in error|failed expression/i);
    expect(response.status < 300 ? 200 : response.status, facts).to.equal(result.allowed ? 200 : 403);
    const isWarned = result.warnings.length > 0;
    expect(String(response.headers["warning"]).includes("AdmissionPolicy"), facts).to.equal(isWarned);
    const isChanged = JSON.stringify(result.object) !== JSON.stringify(request.object);
    if (result.allowed && kind === "Pod" && old.status !== 200) {
      const expected = isChanged ? await addDefaults(result.object as KubernetesObject) : complete;
      expect(toComparable(response.body), facts).to.deep.equal(toComparable(expected));
    }
    const outcome = !result.allowed ? "denied" : isWarned ? "warned" : isChanged ? "changed" : "allowed";
    compared[outcome]++;
    return outcome;
  }

  const completed = new Map<string, KubernetesObject>();
  async function addDefaults({ metadata, ...rest }: KubernetesObject): Promise<KubernetesObject> {
    const { name = "", labels = {}, annotations = {}, ownerReferences = [] } = metadata ?? {};
    const object = { ...rest, metadata: { name, labels, annotations, ownerReferences } };
    const key = JSON.stringify(object);
    if (!completed.has(key)) {
      const response = await plane.request(`${pathOf(rest.kind, PLAIN, rest.apiVersion)}?dryRun=All`, { body: object });
      expectSuccess(response);
      completed.set(key, response.body as KubernetesObject);
    }
    return completed.get(key) ?? expect.fail();
  }

  async function createNamespace(name: string, labels: Record<string, string>) {
    const response = await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name, labels } }, name);
    expectSuccess(response);
    expectSuccess(await apply({ apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default" } }, name));
    return response.body as KubernetesObject;
  }

  /** Sends the request of a kubelet that runs this Pod as a static Pod. */
  function createMirrorPod(pod: KubernetesObject, namespace: string): Promise<ApiResponse> {
    const annotations = { "kubernetes.io/config.mirror": "a" };
    const spec = { ...(pod as { spec?: object }).spec, nodeName: "n1" };
    const path = pathOf("Pod", pod.metadata?.namespace ?? namespace);
    return plane.request(`${path}?dryRun=All`, {
      body: { ...pod, metadata: { ...pod.metadata, annotations }, spec },
      headers: { "Impersonate-User": "system:node:n1", "Impersonate-Group": "system:nodes" },
    });
  }

  function apply(body: KubernetesObject, namespace: string, dryRun = false): Promise<ApiResponse> {
    const { apiVersion, kind, metadata } = body;
    const path = `${pathOf(kind, metadata?.namespace ?? namespace, apiVersion)}/${metadata?.name}`;
    const query = `?fieldManager=kubectl&force=true${dryRun ? "&dryRun=All" : ""}`;
    return plane.request(`${path}${query}`, {
      method: "PATCH",
      contentType: "application/apply-patch+yaml",
      body,
    });
  }
});

function pathOf(kind: string, namespace: string, apiVersion = "v1"): string {
  const isNamespaced = !/^(?:Namespace|\w+AdmissionPolicy(?:Binding)?)$/.test(kind);
  const root = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const { resource } = creates({ apiVersion, kind, metadata: { name: "any" } }).resource;
  return `${root}${isNamespaced ? `/namespaces/${namespace}` : ""}/${resource}`;
}

/** Returns the fields of a Pod that policies change, without the random name of its token's volume. */
function toComparable(pod: unknown): unknown {
  const {
    metadata: { labels, annotations },
    spec,
  } = pod as KubernetesObject;
  return JSON.parse(JSON.stringify({ labels, annotations, spec }).replaceAll(/kube-api-access-\w+/g, ""));
}

/** Returns the object, and for a Pod also a Deployment with the same Pod. */
function withDeployment(object: KubernetesObject): KubernetesObject[] {
  const { spec } = object as { spec?: { restartPolicy?: string } };
  if (object.kind !== "Pod" || spec?.restartPolicy !== undefined) return [object];
  const { name, namespace, labels, annotations } = object.metadata ?? {};
  const metadata = { labels: { app: "example", ...labels }, ...(annotations && { annotations }) };
  const deployment = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace, labels },
    spec: { selector: { matchLabels: { app: metadata.labels.app } }, template: { metadata, spec } },
  };
  return [object, deployment as KubernetesObject];
}

function expectSuccess({ status, text }: ApiResponse): void {
  expect(status, text).to.be.within(200, 299);
}
