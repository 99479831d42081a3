import { type ApiResponse, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { namespace as serverNamespace } from "./gatewright-command.ts";
import { MEMBERS, NAMESPACES, OWNERS, RBAC, useInstalledTenancy } from "./installed-tenancy.ts";

const CONSENT = "gatewright.dev/reuse-name";
const USED = "others have used this name";
const CI_ACCOUNT = "system:serviceaccount:kube-public:ci";

describe("namespace-tenancy keeps tenants apart", () => {
  const tenancy = useInstalledTenancy({ allowedNames: ["team-*"], provisioners: ["argo"] });
  const ownedBy = (...owners: string[]) => ({ [OWNERS]: JSON.stringify(owners) });
  const send = (user: string, ...args: Parameters<typeof tenancy.plane.request>) =>
    user === "admin" ? tenancy.plane.request(...args) : tenancy.request(user, ...args);
  const expectStatus = async (request: Promise<ApiResponse>, status: number, text = "") => {
    const response = await request;
    expect(response.status, response.text).to.equal(status);
    expect(response.text).to.include(text);
    return response.body;
  };
  const create = (user: string, name: string, annotations = {}, query = "") =>
    send(user, NAMESPACES + query, { body: { metadata: { name, annotations } } });
  const patch = (user: string, path: string, body: object) => send(user, path, { method: "PATCH", body });
  const untilStatus = (user: string, path: string, status: number) =>
    waitUntil(async () => (await send(user, path)).status === status, { what: `${status} for ${path}` });
  const kubectl = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await tenancy.plane.kubectl(args);
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  };

  /** Deletes an empty namespace without waiting for the namespace controller, which takes five seconds. */
  async function remove(user: string, name: string): Promise<string> {
    const path = `${NAMESPACES}/${name}`;
    const { metadata } = await expectStatus(send(user, path, { method: "DELETE" }), 200);
    const body = { metadata: { name, annotations: metadata.annotations }, spec: { finalizers: [] } };
    await expectStatus(send("admin", `${path}/finalize`, { method: "PUT", body }), 200);
    // A stranger gets 409 until the server has seen the deletion.
    await waitUntil(async () => (await create("nobody", name, {}, "?dryRun=All")).status === 403, {
      what: `the deletion of ${name}`,
    });
    return metadata.uid;
  }

  describe("a deleted name", () => {
    it("passes to another team, and with it the watch history, only with an administrator's consent", async () => {
      const name = "team-history";
      const path = `${NAMESPACES}/${name}`;
      await tenancy.createNamespace("tina", { name });
      const body = { metadata: { name: "password" }, stringData: { password: "of tina" } };
      const { resourceVersion } = (await send("tina", `${path}/secrets`, { body })).body.metadata;
      await expectStatus(create("trudy", name), 409);
      await expectStatus(send("tina", `${path}/secrets/password`, { method: "DELETE" }), 200);
      const uid = await remove("tina", name);

      await expectStatus(create("trudy", name, { [CONSENT]: uid }), 403, "ask an administrator");
      await expectStatus(create("admin", name), 403, uid);
      await expectStatus(create("admin", name, { ...ownedBy("trudy"), [CONSENT]: "true" }), 403, USED);
      await expectStatus(create("admin", name, { ...ownedBy("trudy"), [CONSENT]: uid }), 201);
      await untilStatus("trudy", `${path}/secrets`, 200);
      const watch = `${path}/secrets?watch=true&timeoutSeconds=1&resourceVersion=${resourceVersion}`;
      expect(await kubectl("get", "--raw", watch, "--as=trudy")).to.include(btoa("of tina"));
    });

    for (const [name, user, annotations] of [
      ["team-of-user", "tina", {}],
      ["team-of-group", "tina", ownedBy("group:tenants")],
      ["team-of-ci", CI_ACCOUNT, {}],
      ["team-of-gitops", "argo", ownedBy("tina")],
      ["team-of-admin", "admin", {}],
    ] as const) {
      it(`can be created again and again, as ${name}, but not by a stranger`, async () => {
        for (let round = 0; round < 3; round++) {
          await expectStatus(create(user, name, annotations), 201);
          await remove("admin", name);
          await expectStatus(create("trudy", name), 403, USED);
        }
      });
    }

    it("doesn't pass between teams that share an owner, or to an owner who was added without asking", async () => {
      await expectStatus(create("argo", "team-shared", ownedBy("eve", "group:platform")), 201);
      await remove("admin", "team-shared");
      await expectStatus(create("argo", "team-shared", ownedBy("bob", "group:platform")), 403, USED);

      await tenancy.createNamespace("eve", { name: "team-bait" });
      const metadata = { annotations: ownedBy("eve", "bob") };
      await expectStatus(patch("eve", `${NAMESPACES}/team-bait`, { metadata }), 200);
      await untilStatus("bob", `${NAMESPACES}/team-bait/secrets`, 200);
      const uid = await remove("eve", "team-bait");
      await expectStatus(create("bob", "team-bait"), 403, uid);
    });

    it("is free for anyone once its record is deleted", async () => {
      await tenancy.createNamespace("tina", { name: "team-freed" });
      await remove("tina", "team-freed");
      await kubectl("delete", "lease", "gatewright-name.team-freed", "--namespace", serverNamespace);
      await expectStatus(create("trudy", "team-freed"), 201);
    });
  });

  it("takes no name for a dry run or a denied creation", async () => {
    await expectStatus(create("eve", "team-untaken", {}, "?dryRun=All"), 201);
    await expectStatus(create("eve", "team-untaken", ownedBy("bob")), 403);
    // The API server rejects this after admission.
    const invalid = { metadata: { name: "team-untaken", resourceVersion: "1" } };
    expect((await send("eve", NAMESPACES, { body: invalid })).status).to.be.above(201);
    await tenancy.createNamespace("bob", { name: "team-untaken" });
  });

  it("keeps the namespace of a member's service account from strangers", async () => {
    const annotations = { [MEMBERS]: '["system:serviceaccount:team-listed:deployer"]' };
    await tenancy.createNamespace("tina", { name: "team-listing", annotations });
    await expectStatus(create("trudy", "team-listed"), 403, "its service accounts would have more access");
    await expectStatus(create("tina", "team-listed"), 201);
  });

  it("lets only a ClusterRoleBinding permit the deletion of an unowned namespace", async () => {
    const path = `${NAMESPACES}/unowned`;
    await expectStatus(create("admin", "unowned"), 201);
    await kubectl("create", "rolebinding", "a", "--namespace=unowned", "--clusterrole=admin", "--user=tina");
    await untilStatus("tina", path, 200);
    await expectStatus(send("tina", path, { method: "DELETE" }), 403, "requires permission from a ClusterRoleBinding");
    await kubectl("create", "clusterrolebinding", "janitor", "--clusterrole=own-namespace", "--user=janitor");
    await untilStatus("janitor", path, 200);
    await expectStatus(send("janitor", path, { method: "DELETE" }), 200);
  });

  it("names the remedy if the server lacks the rule for its records", async () => {
    const roles = `${RBAC}/namespaces/${serverNamespace}/roles`;
    const { items } = (await send("admin", `${roles}?labelSelector=app.kubernetes.io/name=gatewright`)).body;
    const [{ metadata, rules }] = items;
    const isForRecords = (rule: { resources: string[]; resourceNames?: string[] }) =>
      rule.resources.includes("leases") && rule.resourceNames === undefined;
    const setRules = async (newRules: object[], status: number) => {
      await expectStatus(patch("admin", `${roles}/${metadata.name}`, { rules: newRules }), 200);
      const tryCreate = () => create("tina", "team-unrecorded", {}, "?dryRun=All");
      await waitUntil(async () => (await tryCreate()).status === status, { what: "the changed Role" });
      return tryCreate();
    };
    try {
      const { text } = await setRules(
        rules.filter((rule: never) => !isForRecords(rule)),
        403,
      );
      expect(text).to.include("regenerate and apply its manifests");
    } finally {
      await setRules(rules, 201);
    }
  });

  describe("host access", () => {
    const name = "team-hosts";
    const labels = { app: "a" };
    const toContainer = (fields = {}) => ({ name: "a", image: "a", ...fields });
    const privileged = { containers: [toContainer({ securityContext: { privileged: true } })] };
    const ACCESS = [
      privileged,
      { initContainers: [toContainer({ name: "b", securityContext: { privileged: true } })] },
      { volumes: [{ name: "a", hostPath: { path: "/" } }] },
      { hostNetwork: true },
      { hostPID: true },
      { hostIPC: true },
      { containers: [toContainer({ livenessProbe: { httpGet: { host: "127.0.0.1", port: 80 } } })] },
      { containers: [toContainer({ lifecycle: { preStop: { httpGet: { host: "localhost", port: 80 } } } })] },
      { priorityClassName: "system-cluster-critical" },
      { priorityClassName: "system-node-critical" },
    ];

    /** Returns the path and the body of each kind of workload. */
    function listWorkloads(fields: object): [string, object][] {
      const spec = { containers: [toContainer()], ...fields };
      const template = { metadata: { labels }, spec };
      const job = { template: { spec: { ...spec, restartPolicy: "Never" } } };
      const apps = { spec: { selector: { matchLabels: labels }, template } };
      const workloads: [string, string, object][] = [
        ["/api/v1", "pods", { spec }],
        ["/api/v1", "replicationcontrollers", { spec: { template } }],
        ["/apis/apps/v1", "deployments", apps],
        ["/apis/apps/v1", "replicasets", apps],
        ["/apis/apps/v1", "statefulsets", apps],
        ["/apis/apps/v1", "daemonsets", apps],
        ["/apis/batch/v1", "jobs", { spec: job }],
        ["/apis/batch/v1", "cronjobs", { spec: { schedule: "0 0 1 1 *", jobTemplate: { spec: job } } }],
      ];
      return workloads.map(([api, resource, body]) => [
        `${api}/namespaces/${name}/${resource}`,
        { metadata: { name: "a" }, ...body },
      ]);
    }

    const setLevel = (user: string, level: string | null) =>
      patch(user, `${NAMESPACES}/${name}`, { metadata: { labels: { "pod-security.kubernetes.io/enforce": level } } });

    before("create a namespace", async () => {
      await tenancy.createNamespace("tina", { name });
      await untilStatus("tina", `${NAMESPACES}/${name}/serviceaccounts/default`, 200);
    });

    it("is denied in each kind of workload, which is admitted without it", async () => {
      for (const fields of [{}, ...ACCESS]) {
        const [status, text] = ACCESS.includes(fields as never) ? [403, "tenants may not add"] : [201, ""];
        await Promise.all(
          listWorkloads(fields).map(([path, body]) =>
            expectStatus(send("tina", `${path}?dryRun=All`, { body }), status, text),
          ),
        );
      }
      await kubectl("run", "web", "--image=nginx", `--namespace=${name}`, "--as=tina");
    });

    it("is denied in the spec of a custom resource, and an existing one can still be updated", async () => {
      const crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
      const group = "hosts.example.com";
      const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
      const versions = [{ name: "v1", served: true, storage: true, schema }];
      const spec = { group, scope: "Namespaced", names: { kind: "Agent", plural: "agents" }, versions };
      await expectStatus(send("admin", crds, { body: { metadata: { name: `agents.${group}` }, spec } }), 201);
      const roles = `${RBAC}/namespaces/${name}/roles`;
      const rules = [{ apiGroups: [group], resources: ["agents"], verbs: ["*"] }];
      await expectStatus(send("admin", roles, { body: { metadata: { name: "agents" }, rules } }), 201);
      await kubectl("create", "rolebinding", "agents", "--role=agents", "--user=tina", `--namespace=${name}`);
      const path = `/apis/${group}/v1/namespaces/${name}/agents`;
      await untilStatus("tina", path, 200);
      const toAgent = (fields: object) => ({
        body: { apiVersion: `${group}/v1`, kind: "Agent", metadata: { name: "a" }, spec: fields },
      });
      await expectStatus(send("admin", path, toAgent({ hostPID: true })), 201);
      await expectStatus(patch("tina", `${path}/a`, { spec: { version: 2 } }), 200);
      for (const access of [{ hostPID: true }, { hostNetwork: true }, { securityContext: { privileged: true } }]) {
        await expectStatus(send("tina", path, toAgent(access)), 403, "tenants may not add");
      }
      await expectStatus(send("admin", `${crds}/agents.${group}`, { method: "DELETE" }), 200);
    });

    it("needs an administrator's label, and an existing Deployment keeps rolling out without it", async () => {
      const [path = "", body] = listWorkloads(privileged).find(([found]) => found.endsWith("/deployments")) ?? [];
      const untilCreation = (status: number) =>
        waitUntil(
          async () => {
            const copy = { ...body, metadata: { name: "copy" } };
            return (await send("tina", `${path}?dryRun=All`, { body: copy })).status === status;
          },
          { what: `${status} for a privileged Deployment` },
        );
      await expectStatus(setLevel("tina", "privileged"), 403, "this key is protected");
      await expectStatus(setLevel("admin", "privileged"), 200);
      await untilCreation(201);
      await expectStatus(send("tina", path, { body }), 201);
      await expectStatus(setLevel("admin", null), 200);
      await untilCreation(403);

      await kubectl("set", "image", "deployment/a", "a=next", `--namespace=${name}`, "--as=tina");
      const pods = `${NAMESPACES}/${name}/pods?labelSelector=app=a`;
      await waitUntil(async () => (await send("tina", pods)).text.includes('"image":"next"'), { what: "a new Pod" });
      const widening = { spec: { template: { spec: { hostPID: true } } } };
      await expectStatus(patch("tina", `${path}/a`, widening), 403, "may not add hostPID");
    });
  });
});
