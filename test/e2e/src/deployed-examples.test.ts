// Runs documented plugins against a real API server and its controllers, because a fake cluster can't show what a write
// or a denial sets off. Each server has only the RBAC permissions that `gatewright manifests` generates.
import { readFileSync } from "node:fs";
import { symlink } from "node:fs/promises";
import { join, resolve } from "node:path";
import { createServer } from "@gatewright/core";
import { connectCluster, loadConfigFile } from "@gatewright/server";
import { type Activity, recordActivity, waitForAuthorizer } from "@gatewright/test-helpers";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ApiResponse, type ControlPlane, registerServer, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, before, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";
import { namespace as SERVER_NAMESPACE } from "./plugins/gatewright-command.ts";
import { installServerAccount } from "./plugins/server-account.ts";
import { pod } from "./pods.ts";

const NAMESPACES = "/api/v1/namespaces";

function readBlock(page: string, text: string): string {
  const found = findSnippets(page, readFileSync(page, "utf8")).find(({ code }) => code.includes(text));
  return found?.code ?? expect.fail(`${page} has no code block with ${text}`);
}

describe("documented plugins in a cluster", () => {
  const createFolder = useConfigFolders();
  const cleanups: (() => Promise<void>)[] = [];
  let plane: ControlPlane;

  before(async () => {
    plane = await useControlPlane(import.meta.filename);
    await createNamespace(SERVER_NAMESPACE);
  });
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  });

  /** Starts and registers a server with a page's plugin. `config` is a `gatewright.yaml` without `deployment`. */
  async function deploy(
    page: string,
    name: string,
    config = `webhooks: { a.example.com: { plugins: [{ plugin: my-policies/${name} }] } }`,
  ): Promise<Activity> {
    const folder = await createFolder({
      "package.json": JSON.stringify({ name: "my-policies", type: "module", exports: { "./*": "./*.ts" } }),
      [`${name}.ts`]: readBlock(page, `name: "${name}"`),
      "gatewright.yaml": `deployment: {}\n${config}`,
    });
    await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
    const file = join(folder, "gatewright.yaml");
    const kubeconfig = await installServerAccount({ plane, folder }, file);
    await waitForAuthorizer(plane);
    const activity = recordActivity();
    const server = await createServer({
      webhooks: (await loadConfigFile(file)).webhooks,
      cluster: async () => activity.observe(await connectCluster({ kubeconfig })),
      aroundReview: activity.aroundReview,
      leaderElection: { namespace: SERVER_NAMESPACE },
      host: "127.0.0.1",
      port: 0,
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      tls: { development: { folder: join(plane.dir, "webhooks") } },
    });
    cleanups.push(() => server.close());
    cleanups.push((await registerServer(plane, server)).unregister);
    return activity;
  }

  const post = (path: string, body: object) => plane.request(path, { body });
  const patch = (path: string, body: object) =>
    plane.request(path, { method: "PATCH", contentType: "application/merge-patch+json", body });
  const remove = (path: string) => plane.request(path, { method: "DELETE" });
  const get = async (path: string) => (await plane.request(path)).body;
  const exists = async (path: string) => (await plane.request(path)).status === 200;

  function expectSuccess({ status, text, body }: ApiResponse): ApiResponse["body"] {
    expect(status, text).to.be.within(200, 299);
    return body;
  }

  /** Creates a namespace, and waits for the objects that controllers add, so that no plugin reviews those. */
  async function createNamespace(name: string, labels = {}): Promise<string> {
    expectSuccess(await post(NAMESPACES, { metadata: { name, labels } }));
    const path = `${NAMESPACES}/${name}`;
    for (const object of ["serviceaccounts/default", "configmaps/kube-root-ca.crt"]) {
      await waitUntil(() => exists(`${path}/${object}`), { what: `${object} in ${name}`, timeoutMs: 60_000 });
    }
    return path;
  }

  it("frozen-namespaces denies once, records the user in the server's namespace, and comes to rest", async () => {
    const [frozen, open] = [await createNamespace("frozen"), await createNamespace("open")];
    expectSuccess(await patch(frozen, { metadata: { labels: { frozen: "true" } } }));
    const activity = await deploy("docs/reference/cluster.md", "frozen-namespaces");
    const record = `${NAMESPACES}/${SERVER_NAMESPACE}/configmaps/last-denied`;
    const write = `apply v1/configmaps ${SERVER_NAMESPACE}/last-denied`;
    const denial = "namespace frozen accepts no new objects";
    const body = { metadata: { name: "a" } };

    expectSuccess(await post(`${open}/secrets`, body));
    expect((await post(`${frozen}/secrets?dryRun=All`, body)).text).to.include(denial);
    expect(activity.writes).to.deep.equal([]);

    expect((await post(`${frozen}/secrets`, body)).text).to.include(denial);
    await activity.waitForRest();
    expect(activity.writes).to.deep.equal([write]);
    // Controllers can create objects in other namespaces at any time.
    expect(activity.reviews.filter((review) => / frozen\/|last-denied/.test(review))).to.deep.equal([
      "CREATE secrets frozen/a",
      "CREATE secrets frozen/a",
    ]);
    expect((await get(record)).data).to.deep.equal({ user: "admin" });

    // The second write is a patch, which needs another permission than the first.
    const asBob = ["--as=bob", "--as-group=system:masters", "--namespace=frozen"];
    expect((await plane.kubectl([...asBob, "create", "configmap", "b"])).stderr).to.include(denial);
    expect((await get(record)).data).to.deep.equal({ user: "bob" });

    // Another ConfigMap in this namespace holds the server's configuration.
    const resourceAttributes = { verb: "patch", resource: "configmaps", namespace: SERVER_NAMESPACE, name: "other" };
    const spec = { user: `system:serviceaccount:${SERVER_NAMESPACE}:gatewright`, resourceAttributes };
    const review = expectSuccess(await post("/apis/authorization.k8s.io/v1/subjectaccessreviews", { spec }));
    expect(review.status).to.include({ allowed: false });
  });

  it("default-quota keeps a quota in the labeled namespaces only, and comes to rest", async () => {
    const labels = { "example.com/quota": "small" };
    const toQuota = (namespace: string) => `${NAMESPACES}/${namespace}/resourcequotas/default`;
    // The quota controller sets the status, which reconciles the namespace again.
    const waitForQuota = (namespace: string) =>
      waitUntil(
        async () => {
          const { spec, status } = await get(toQuota(namespace));
          return spec?.hard.pods === "10" && status.hard?.pods === "10";
        },
        { what: `the quota of ${namespace}`, timeoutMs: 60_000 },
      );
    await createNamespace("older", labels);
    await createNamespace("large", { "example.com/quota": "large" });
    const activity = await deploy("docs/reference/reconcile.md", "default-quota");
    await createNamespace("newer", labels);
    for (const namespace of ["older", "newer"]) await waitForQuota(namespace);

    expectSuccess(await patch(toQuota("older"), { spec: { hard: { pods: "99" } } }));
    expectSuccess(await remove(toQuota("newer")));
    for (const namespace of ["older", "newer"]) await waitForQuota(namespace);
    await activity.waitForRest();
    expect([...new Set(activity.writes)]).to.have.members([
      "apply v1/resourcequotas older/default",
      "apply v1/resourcequotas newer/default",
    ]);
  });

  it("announcements keeps one ConfigMap in the server's namespace, deletes it, and comes to rest", async () => {
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const crd = {
      metadata: { name: "announcements.example.com" },
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { kind: "Announcement", plural: "announcements" },
        versions: [{ name: "v1", served: true, storage: true, schema, subresources: { status: {} } }],
      },
    };
    expectSuccess(await post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd));
    const announcements = "/apis/example.com/v1/namespaces/default/announcements";
    await waitUntil(() => exists(announcements), { what: "the CRD" });
    const activity = await deploy("docs/reference/reconcile.md", "announcements");
    const body = { apiVersion: "example.com/v1", kind: "Announcement", metadata: { name: "a" }, spec: { text: "one" } };
    const name = `announcement-${expectSuccess(await post(announcements, body)).metadata.uid}`;
    const configMap = `${NAMESPACES}/${SERVER_NAMESPACE}/configmaps/${name}`;
    const waitForText = (text: string) =>
      waitUntil(async () => (await get(configMap)).data?.text === text, { what: `the text "${text}"` });

    await waitForText("one");
    expectSuccess(await patch(`${announcements}/a`, { spec: { text: "two" } }));
    await waitForText("two");
    await waitUntil(async () => (await get(`${announcements}/a`)).status?.configMap === name, { what: "the status" });
    await activity.waitForRest();

    expectSuccess(await remove(`${announcements}/a`));
    await waitUntil(async () => !(await exists(`${announcements}/a`)), { what: "the deletion" });
    await activity.waitForRest();
    expect(await exists(configMap)).to.equal(false);
    expect([...new Set(activity.writes)]).to.have.members([
      "update example.com/v1/announcements default/a",
      "update example.com/v1/announcements/status default/a",
      `apply v1/configmaps ${SERVER_NAMESPACE}/${name}`,
      `delete v1/configmaps ${SERVER_NAMESPACE}/${name}`,
    ]);
  });

  it("change-freeze admits Redis's replacement Pod while Redis is down, but no Pod in another namespace", async () => {
    const page = "docs/reference/plugins.md";
    const namespace = "redis";
    const [redis, shop] = [await createNamespace(namespace), await createNamespace("shop")];
    const labels = { app: "redis" };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod("redis").spec } };
    expectSuccess(
      await post(`/apis/apps/v1/namespaces/${namespace}/replicasets`, { metadata: { name: "redis" }, spec }),
    );
    const waitForPod = (except?: string): Promise<string> =>
      waitUntil(
        async () => {
          const name = (await get(`${redis}/pods`)).items[0]?.metadata.name;
          return name !== except && name;
        },
        { what: "a new Pod for Redis" },
      );
    const first = await waitForPod();
    // Nothing listens on port 1. The shorter timeout only saves time.
    const plugins = [{ plugin: "my-policies/change-freeze", config: { url: "redis://127.0.0.1:1" } }];
    const matchExpressions = [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values: [namespace] }];
    const webhook = { timeoutSeconds: 1, namespaceSelector: { matchExpressions }, plugins };
    await deploy(page, "change-freeze", `webhooks: { freeze.example.com: ${JSON.stringify(webhook)} }`);

    expect((await post(`${shop}/pods`, pod("web"))).text).to.include("failed calling webhook");
    expectSuccess(await remove(`${redis}/pods/${first}`));
    await waitForPod(first);
  });

  it("blocked-hosts lets an older Ingress with a blocked host finish deleting, but denies new violations", async () => {
    const ingresses = "/apis/networking.k8s.io/v1/namespaces/default/ingresses";
    const blocked = { rules: [{ host: "blocked.example.com" }] };
    const denial = "blocked.example.com is blocked";
    const settings = { metadata: { name: "blocked" }, data: { hosts: "blocked.example.com" } };
    expectSuccess(await post(`${NAMESPACES}/${SERVER_NAMESPACE}/configmaps`, settings));
    const metadata = { name: "older", finalizers: ["example.com/load-balancer"] };
    expectSuccess(await post(ingresses, { metadata, spec: blocked }));
    await deploy("docs/guides/read-the-cluster.md", "blocked-hosts");

    expect((await post(ingresses, { metadata: { name: "web" }, spec: blocked })).text).to.include(denial);
    expectSuccess(await post(ingresses, { metadata: { name: "web" }, spec: { rules: [{ host: "example.com" }] } }));
    expect((await patch(`${ingresses}/web`, { spec: blocked })).text).to.include(denial);

    expectSuccess(await remove(`${ingresses}/older`));
    expectSuccess(await patch(`${ingresses}/older`, { metadata: { finalizers: null } }));
    expect(await exists(`${ingresses}/older`)).to.equal(false);
  });
});
