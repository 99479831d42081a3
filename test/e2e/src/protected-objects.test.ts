import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { definePlugin, describeServer } from "@gatewright/core";
import { createPipeline } from "@gatewright/core/review";
import { connectCluster } from "@gatewright/kubernetes";
import protectedObjects from "@gatewright/policies/protected-objects";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, beforeEach, describe, it } from "mocha";
import { useTestBed } from "./test-fixture.ts";

const GROUP = "serving.example.com";
const CUSTOM = `services.${GROUP}`;
const LABEL = "gatewright.dev/protected";
const CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const DEAD_CONVERSION = {
  strategy: "Webhook",
  webhook: { conversionReviewVersions: ["v1"], clientConfig: { url: "https://127.0.0.1:1" } },
};

describe("protected-objects' advice for a custom resource whose plural is services", () => {
  const bed = useTestBed();
  const kubectl = (command: string) => bed.kubectl(command.split(" "));
  const tryToDelete = (object: string) => kubectl(`delete ${object} --dry-run=server`);

  before(async () => {
    const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }];
    const spec = { group: GROUP, scope: "Namespaced", names: { kind: "Service", plural: "services" }, versions };
    const body = { metadata: { name: CUSTOM }, spec };
    await bed.plane.request(CRDS, { body });
    const custom = { apiVersion: `${GROUP}/v1`, kind: "Service", metadata: { name: "db" } };
    await waitUntil(async () => (await bed.kubectl(["create", "-f", "-"], custom)).exitCode === 0);
    await kubectl("create service clusterip db --tcp=80");
  });
  beforeEach(async () => {
    await kubectl(`label --overwrite services/db ${CUSTOM}/db ${LABEL}=true`);
    const cluster = () => connectCluster({ kubeconfig: bed.plane.kubeconfig });
    await bed.serve([protectedObjects({ resources: ["v1/services", `${GROUP}/v1/services`] })], {
      server: { cluster },
    });
  });
  after(() => kubectl(`delete crd ${CUSTOM}`));

  async function expectOnlyCustomUnprotected(): Promise<void> {
    expect((await tryToDelete("services/db")).stderr).to.include("db is protected");
    expect(await tryToDelete(`${CUSTOM}/db`)).to.include({ exitCode: 0 });
  }

  it("keeps its CRD while that or one of its objects is labeled", async () => {
    await kubectl(`label crd ${CUSTOM} ${LABEL}=true`);
    const { stderr } = await tryToDelete(`crd ${CUSTOM}`);
    await kubectl(/kubectl (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr));
    expect(stderr).to.include("(Forbidden)").and.include(`${CUSTOM} is protected`);
    const second = await tryToDelete(`crd ${CUSTOM}`);
    expect(second.stderr).to.include("(Forbidden)").and.include(`from Service.${GROUP} db in ${bed.namespace}`);
    await kubectl(`label ${CUSTOM}/db ${LABEL}-`);
    await waitUntil(async () => (await tryToDelete(`crd ${CUSTOM}`)).exitCode === 0);
  });

  it("has a command that unprotects it, and not the core Service of the same name", async () => {
    const { stderr } = await tryToDelete(`${CUSTOM}/db`);
    await kubectl(/kubectl (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr));
    await expectOnlyCustomUnprotected();
  });

  it("lists it in the denial for its namespace, by a name that kubectl tells from the core Service", async () => {
    const { stderr } = await tryToDelete(`namespace ${bed.namespace}`);
    await kubectl(`label ${/ from Service db, (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr)} ${LABEL}-`);
    await expectOnlyCustomUnprotected();
  });
});

describe("protected-objects", () => {
  const bed = useTestBed();
  const labels = { [LABEL]: "true" };
  const kubectl = (command: string) => bed.kubectl(command.split(" "));
  const tryToDelete = (object: string) => kubectl(`delete ${object} --dry-run=server`);
  const serve = (resources: string[] = []) =>
    bed.serve([protectedObjects({ resources })], {
      server: {
        cluster: () => connectCluster({ kubeconfig: bed.plane.kubeconfig }),
        metrics: { port: 0, host: "127.0.0.1" },
      },
    });
  async function create(object: object): Promise<void> {
    const { exitCode, stderr } = await bed.kubectl(["create", "-f", "-"], object);
    expect(exitCode, stderr).to.equal(0);
  }

  /** Installs a CRD with two versions and one object, and returns its name and the key of its second version. */
  async function installCrd(group: string): Promise<{ crd: string; key: string }> {
    const crd = `disks.${group}`;
    const schema = { openAPIV3Schema: { type: "object" } };
    const versions = ["v1", "v2"].map((name) => ({ name, served: true, storage: name === "v1", schema }));
    const spec = { group, scope: "Namespaced", names: { kind: "Disk", plural: "disks" }, versions };
    await bed.plane.request(CRDS, { body: { metadata: { name: crd }, spec } });
    const path = `/apis/${group}/v1/namespaces/${bed.namespace}/disks`;
    const body = { apiVersion: `${group}/v1`, kind: "Disk", metadata: { name: "a" } };
    await waitUntil(async () => (await bed.plane.request(path, { body })).status === 201);
    return { crd, key: `${group}/v2/disks` };
  }

  it("keeps a labeled Secret, ConfigMap and PersistentVolume, and a claim if resources lists another kind", async () => {
    await serve(["batch/v1/cronjobs"]);
    const metadata = { name: `kept-${bed.namespace}`, labels };
    const accessModes = ["ReadWriteOnce"];
    const fields = {
      Secret: {},
      ConfigMap: {},
      PersistentVolume: { spec: { accessModes, capacity: { storage: "1Gi" }, hostPath: { path: "/data" } } },
      PersistentVolumeClaim: { spec: { accessModes, resources: { requests: { storage: "2Gi" } } } },
    };
    for (const [kind, rest] of Object.entries(fields)) {
      await create({ apiVersion: "v1", kind, metadata, ...rest });
      const { stderr } = await tryToDelete(`${kind}/${metadata.name}`);
      expect(stderr, kind).to.include("(Forbidden)");
      await kubectl(/kubectl (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr));
      expect(await kubectl(`delete ${kind}/${metadata.name} --wait=false`)).to.include({ exitCode: 0 });
    }
  });

  it("protects a volume only with Retain, and blocks neither its binding nor its claim's deletion in an outage", async () => {
    const server = await serve();
    const name = `reclaimed-${bed.namespace}`;
    const accessModes = ["ReadWriteOnce"];
    const capacity = { storage: "1Gi" };
    const spec = {
      accessModes,
      capacity,
      // Without a unique class, another test's pending claim can take the volume.
      storageClassName: name,
      nfs: { server: "localhost", path: "/" },
      persistentVolumeReclaimPolicy: "Delete",
    };
    const volume = { apiVersion: "v1", kind: "PersistentVolume", metadata: { name }, spec };
    const labeled = await bed.kubectl(["create", "--dry-run=server", "-f", "-"], {
      ...volume,
      metadata: { name, labels },
    });
    await create(volume);
    const label = () => kubectl(`label pv/${name} ${LABEL}=true`);
    const { stderr } = await label();
    for (const text of [stderr, labeled.stderr]) expect(text).to.include("(Forbidden)").and.include("must be Retain");
    const remedy = /kubectl (.*)/.exec(stderr)?.[1]?.replaceAll("'", "") ?? expect.fail(stderr);
    expect(await kubectl(remedy)).to.include({ exitCode: 0 });
    expect(await label()).to.include({ exitCode: 0 });
    expect((await kubectl(remedy.replace("Retain", "Delete"))).stderr).to.include("must be Retain");

    await server.close();
    const untilPhase = (phase: string) =>
      waitUntil(
        async () => (await bed.plane.request(`/api/v1/persistentvolumes/${name}`)).body.status.phase === phase,
        {
          what: `the phase ${phase}`,
          // Two controllers take turns, and one of them only retries every 15 s.
          timeoutMs: 120_000,
        },
      );
    const claim = { accessModes, resources: { requests: capacity }, storageClassName: name, volumeName: name };
    await create({ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name }, spec: claim });
    await untilPhase("Bound");
    // The volume is bound first, and deleting the claim would race with the rest of the binding.
    const bound = await kubectl(`wait pvc/${name} --for jsonpath={.status.phase}=Bound --timeout 120s`);
    expect(bound, bound.stderr).to.include({ exitCode: 0 });
    expect(await kubectl(`delete pvc/${name} --wait=false`)).to.include({ exitCode: 0 });
    await untilPhase("Released");
  });

  it("can't read Secrets or ConfigMaps, and reads only the CRDs of listed resources", async () => {
    const plugins = [protectedObjects({ resources: ["example.com/v1/disks", "networking.k8s.io/v1/ingresses"] })];
    const { policyRules } = await describeServer({ webhooks: { "a.example.com": { plugins } } });
    const findRule = (resource: string) => policyRules.find(({ resources }) => resources.includes(resource));
    expect([findRule("secrets"), findRule("configmaps")]).to.deep.equal([undefined, undefined]);
    expect(findRule("customresourcedefinitions")).to.deep.include({
      verbs: ["get"],
      resourceNames: ["disks.example.com"],
    });
  });

  it("blocks only the deletion of labeled Secrets and ConfigMaps during an outage", async () => {
    await (await serve()).close();
    for (const kind of ["Secret", "ConfigMap"]) {
      await create({ apiVersion: "v1", kind, metadata: { name: "bare" } });
      await create({ apiVersion: "v1", kind, metadata: { name: "release", labels: { owner: "helm" } } });
      await create({ apiVersion: "v1", kind, metadata: { name: "kept", labels } });
      expect(await kubectl(`delete ${kind} bare release`)).to.include({ exitCode: 0 });
      expect((await tryToDelete(`${kind}/kept`)).stderr).to.include("failed calling webhook");
      await kubectl(`label ${kind}/kept ${LABEL}-`);
      expect(await kubectl(`delete ${kind}/kept`)).to.include({ exitCode: 0 });
    }
  });

  it("keeps a labeled Secret in a deleted namespace, whose status has the command that releases it", async () => {
    const name = `${bed.namespace}-deleted`;
    await kubectl(`create namespace ${name}`);
    await bed.plane.request(`/api/v1/namespaces/${name}/secrets`, { body: { metadata: { name: "key", labels } } });
    await serve();
    expect(await kubectl(`delete namespace ${name} --wait=false`)).to.include({ exitCode: 0 });
    const command = `label -n ${name} secrets/key ${LABEL}-`;
    const getNamespace = () => bed.plane.request(`/api/v1/namespaces/${name}`);
    await waitUntil(async () => (await getNamespace()).text.includes(command), { timeoutMs: 60_000 });
    expect(await bed.plane.kubectl(command.split(" "))).to.include({ exitCode: 0 });
    await waitUntil(async () => (await getNamespace()).status === 404, { timeoutMs: 60_000 });
  });

  it("lets a Deployment scale down, although its Pods inherit the label", async () => {
    await serve();
    const template = { metadata: { labels }, spec: { containers: [{ name: "web", image: "nginx" }] } };
    const spec = { selector: { matchLabels: labels }, template };
    await create({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec });
    const hasPods = async () => (await kubectl("get pods -o name")).stdout !== "";
    await waitUntil(hasPods);
    await kubectl("scale deployment/web --replicas=0");
    await waitUntil(async () => !(await hasPods()));
  });

  it("prints a command that only removes the label, whatever the object's name", async () => {
    await serve(["rbac.authorization.k8s.io/v1/roles"]);
    const roles = `/apis/rbac.authorization.k8s.io/v1/namespaces/${bed.namespace}/roles`;
    const { folder } = bed.cluster;
    const names = ["x;touch pasted;y", "'$(touch pasted)'", "a\ntouch pasted\n", "cn=ops,ou=it", "ops-", "-a,b"];
    for (const name of names) {
      await bed.plane.request(roles, { body: { metadata: { name, labels } } });
      const remove = () => bed.plane.request(`${roles}/${encodeURIComponent(name)}`, { method: "DELETE" });
      const { message } = JSON.parse((await remove()).text) as { message: string };
      const [, start = "", command = ""] =
        /denied the request: (.*?) first remove the label: (.*)/s.exec(message) ?? [];
      // Record the arguments that kubectl would get.
      const paste = (text: string) =>
        spawnSync("sh", ["-c", `kubectl() { printf '%s\\0' "$@"; }\n${text}`], { cwd: folder, encoding: "utf8" });
      paste(start);
      const { stderr } = await bed.plane.kubectl(paste(command).stdout.split("\0").slice(0, -1));
      expect(existsSync(join(folder, "pasted")), message).to.equal(false);
      expect((await remove()).status, `${message}: ${stderr}`).to.equal(200);
    }
  });

  it("allows the deletion of a namespace after a listed CRD is deleted", async () => {
    const { crd, key } = await installCrd("deleted.example.com");
    const server = await serve([key]);
    expect(await kubectl(`delete crd ${crd}`)).to.include({ exitCode: 0 });
    const metrics = `http://127.0.0.1:${server.metricsPort}/metrics`;
    // The cache responds for two more seconds, so continue until the plugin has looked for the CRD.
    const lookup = /^gatewright_cluster_calls_total\{resource="[^"]*customresourcedefinitions".*code="404"/m;
    let stderr = "";
    await waitUntil(async () => {
      ({ stderr } = await tryToDelete(`namespace ${bed.namespace}`));
      return stderr.includes("Error") || lookup.test(await (await fetch(metrics)).text());
    });
    expect(stderr).not.to.include("Error");
  });

  for (const [cause, group, patch] of [
    [
      "its conversion webhook is down",
      "unconverted.example.com",
      { op: "add", path: "/spec/conversion", value: DEAD_CONVERSION },
    ],
    ["its version isn't served", "unserved.example.com", { op: "add", path: "/spec/versions/1/served", value: false }],
  ] as const) {
    it(`denies the deletion of a listed CRD and of namespaces with the way out, while ${cause}`, async () => {
      const { crd, key } = await installCrd(group);
      const patchCrd = (...operations: object[]) =>
        bed.kubectl(["patch", "crd", crd, "--type=json", "-p", JSON.stringify(operations)]);
      await serve([key]);
      await patchCrd(patch);
      try {
        await waitUntil(async () => (await tryToDelete(`crd ${crd}`)).exitCode !== 0);
        for (const object of [`crd ${crd}`, `namespace ${bed.namespace}`]) {
          const { stderr } = await tryToDelete(object);
          expect(stderr).to.include("(Forbidden)").and.include(`${key} can't be read. First repair`);
        }
      } finally {
        await patchCrd(
          { op: "add", path: "/spec/conversion", value: { strategy: "None" } },
          { op: "add", path: "/spec/versions/1/served", value: true },
        );
      }
      await waitUntil(async () => (await kubectl(`delete crd ${crd}`)).exitCode === 0);
    });
  }

  it("isn't ready with a misspelled resource", async () => {
    const plugins = [protectedObjects({ resources: ["misspelled.example.com/v1/disks"] })];
    const pipeline = await createPipeline({
      webhooks: { "a.example.com": { plugins } },
      cluster: () => connectCluster({ kubeconfig: bed.plane.kubeconfig }),
    });
    try {
      const reason = "protected-objects (cannot watch misspelled.example.com/v1/disks)";
      await waitUntil(async () => (await pipeline.unready()).includes(reason));
    } finally {
      await pipeline.close();
    }
  });
});

describe("the match condition for objectLabel", () => {
  const bed = useTestBed();

  it("doesn't fail for requests without labels or metadata", async () => {
    const group = "null-labels.example.com";
    const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }];
    const spec = { group, scope: "Namespaced", names: { kind: "Disk", plural: "disks" }, versions };
    await bed.plane.request(CRDS, { body: { metadata: { name: `disks.${group}` }, spec } });
    const disks = `/apis/${group}/v1/namespaces/${bed.namespace}/disks`;
    await waitUntil(async () => (await bed.plane.request(disks)).status === 200);
    const on = { [`${group}/v1/disks`]: ["CREATE"] } as const;
    const clear = definePlugin({
      name: "clear",
      mutate: { on, handle: ({ object }) => void Object.assign(object.metadata, { labels: null }) },
    });
    const labeled = definePlugin({
      name: "labeled",
      mutate: { on, objectLabel: LABEL, handle: (_, { deny }) => deny("labeled") },
      validate: [
        { on, objectLabel: LABEL, handle: (_, { deny }) => deny("labeled") },
        { on: { "v1/pods/exec": ["CONNECT"] }, handle: (_, { deny }) => deny("no exec") },
      ],
    });
    await bed.serve([labeled()]);
    const create = (fields: object) =>
      bed.plane.request(`${disks}?dryRun=All`, { body: { apiVersion: `${group}/v1`, kind: "Disk", ...fields } });
    expect((await create({ metadata: { name: "a", labels: { [LABEL]: "" } } })).status).to.equal(403);
    expect((await create({ metadata: { name: "a", labels: null } })).status).to.equal(201);
    expect((await create({})).text).to.include("name or generateName is required");
    const exec = await bed.plane.request(`/api/v1/namespaces/${bed.namespace}/pods/a/exec?command=date&stdout=true`);
    expect(exec.text).to.include("no exec");

    await bed.serve([clear()], { webhook: "clear.example.com", registration: { name: "a-first" } });
    const { status, text } = await create({ metadata: { name: "a", labels: { [LABEL]: "" } } });
    expect(status, text).to.equal(201);
    await bed.kubectl(["delete", "crd", `disks.${group}`]);
  });
});
