// Follows "Add a version" and "Remove a version" in docs/conversion.md, while valid and forbidden Widgets are written.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { createServer, definePlugin, type KubernetesObject, type Server } from "@gatewright/core";
import { connectCluster, registerWebhooks } from "@gatewright/kubernetes";
import { type ControlPlane, startControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createAuthority } from "../../../../packages/core/test/test-authority.ts";
import { pod } from "../pods.ts";
import { type Service, startService } from "../rollouts/service.ts";
import {
  COUNT_FIELDS,
  type CrdVersions,
  conversion,
  GROUP,
  recordStoredVersions,
  removeConversion,
  runCommands,
  storeAgain,
  toPath,
  toSpec,
  toWidget,
  until,
  type Version,
  writeCrd,
} from "../widget-operator.ts";

const NAME = "gatewright";
const NAMESPACE = "gatewright-system";
const DEPLOYMENTS = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`;
const CONFIGURATION = `/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/${NAME}`;

interface Release {
  /** The versions that every hook lists. */
  readonly on: readonly Version[];
  readonly reads: Version;
  readonly converts: boolean;
}

const getSpec = (widget: unknown) => (widget as KubernetesObject)["spec"] as Record<string, unknown>;

/** Returns two plugins, one of which has two hooks, so that a split by API version would move a rule. */
function createPlugins(release: Release) {
  // The types name one version for all releases.
  const toKey = (version: Version) => `${GROUP}/${version}/widgets` as "shop.example.com/v1/widgets";
  const on = Object.fromEntries(release.on.map((version) => [toKey(version), ["CREATE"]])) as Record<
    ReturnType<typeof toKey>,
    ["CREATE"]
  >;
  const resource = toKey(release.reads);
  const limits = definePlugin({
    name: "limits",
    validate: [
      {
        on,
        handle({ object, resource: { version } }, { deny }) {
          if (Number(getSpec(object)[COUNT_FIELDS[version as Version]]) > 10) deny("too many");
        },
      },
      {
        on,
        handle({ name }, { deny }) {
          if (name?.startsWith("reserved-")) deny("the name is reserved");
        },
      },
    ],
  });
  const colours = definePlugin({
    name: "colours",
    reads: { [resource]: (widget: unknown) => getSpec(widget)["colour"] },
    validate: {
      on,
      async handle({ object, name }, { cluster, deny }) {
        if (name === "model") return;
        const colour = await cluster.get(resource, "model", { namespace: "default" });
        if (getSpec(object)["colour"] !== colour) deny("the colour must be the model's");
      },
    },
  });
  return [limits(), colours()];
}

// Each test continues with the cluster of the test before it.
describe("two replicas whose CRD changes its versions as docs/conversion.md says", () => {
  let plane: ControlPlane;
  let service: Service;
  let files: { cert: string; key: string; ca: string };
  /** The replicas behind the Service, oldest first. */
  const replicas: Server[] = [];
  const started: Server[] = [];

  /** The versions in which clients write. */
  let clientVersions: Version[] = [];
  let roundCount = 0;
  const problems: string[] = [];
  const stopping = new AbortController();
  let writing: Promise<void> | undefined;

  /** Sends one valid Widget, and one that breaks each rule. */
  async function writeRound(version: Version): Promise<string[]> {
    const name = `${version}-${roundCount}`;
    const writes = [
      { name: `valid-${name}`, spec: toSpec(version), status: 201 },
      { name: `large-${name}`, spec: toSpec(version, 11), status: 403 },
      { name: `reserved-${name}`, spec: toSpec(version), status: 403 },
      { name: `black-${name}`, spec: { ...toSpec(version), colour: "black" }, status: 403 },
    ];
    const found: string[] = [];
    for (const write of writes) {
      const body = toWidget(version, { name: write.name }, write.spec);
      const { status, text } = await plane.request(toPath(version), { body });
      if (status !== write.status) found.push(`${write.name}: ${status} ${status === 201 ? "stored" : text}`);
      // The page's command rewrites each object, so keep them few.
      if (status === 201) await plane.request(`${toPath(version)}/${write.name}`, { method: "DELETE" });
    }
    return found;
  }

  async function writeUntilStopped(): Promise<void> {
    while (!stopping.signal.aborted) {
      for (const version of clientVersions) problems.push(...(await writeRound(version)));
      roundCount++;
      await delay(20);
    }
  }

  function waitForWrites() {
    const goal = roundCount + 5;
    return until("more writes", () => roundCount >= goal);
  }

  async function setDeploymentStatus(updatedReplicas: number): Promise<void> {
    const count = replicas.length;
    const counts = { replicas: count, updatedReplicas, readyReplicas: count, availableReplicas: count };
    const body = { status: { ...counts, observedGeneration: 1 } };
    const { status, text } = await plane.request(`${DEPLOYMENTS}/${NAME}/status`, { method: "PATCH", body });
    expect(status, text).to.equal(200);
  }

  /** Replaces the replicas one by one, as the Deployment controller does, and waits for the new webhooks. */
  async function rollOut(release: Release): Promise<void> {
    for (const updatedCount of [0, 1]) {
      await setDeploymentStatus(updatedCount);
      const replica = await createServer({
        host: "127.0.0.1",
        port: 0,
        log: "silent",
        tls: { files },
        shutdown: { gracePeriodSeconds: 0 },
        cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
        registration: registerWebhooks({
          url: service.url,
          deployment: { name: NAME, namespace: NAMESPACE },
          settleSeconds: 0,
        }),
        webhooks: { "widgets.example.com": { plugins: createPlugins(release), timeoutSeconds: 30 } },
        conversions: release.converts ? [conversion] : [],
      });
      started.push(replica);
      await until("the new replica", () => service.isReady(replica));
      replicas.push(replica);
      await waitForWrites();
      const oldReplica = replicas.length > 2 ? replicas.shift() : undefined;
      await waitForWrites();
      await oldReplica?.close();
    }
    await setDeploymentStatus(2);
    await until("the new webhooks", async () => {
      const { webhooks = [] } = (await plane.request(CONFIGURATION)).body;
      const versions = webhooks[0]?.rules.flatMap(({ apiVersions }: { apiVersions: string[] }) => apiVersions);
      return isDeepStrictEqual(new Set(versions), new Set(release.on));
    });
    await waitForWrites();
  }

  async function applyCrd(versions: CrdVersions): Promise<void> {
    await writeCrd(plane, service.url, "apply", versions);
    await waitForWrites();
  }

  const untilEnforced = (version: Version) =>
    until(`the rules for ${version}`, async () => expect(await writeRound(version)).to.deep.equal([]));

  before(async () => {
    // The Deployment controller would overwrite the status that the test sets.
    plane = await startControlPlane({ controllerManager: false });
    const authority = await createAuthority();
    const tls = { ...(await authority.issue()), ca: authority.cert };
    files = { cert: join(plane.dir, "hook.crt"), key: join(plane.dir, "hook.key"), ca: join(plane.dir, "hook.ca") };
    for (const name of ["cert", "key", "ca"] as const) await writeFile(files[name], tls[name]);
    let callCount = 0;
    service = await startService(tls, () => replicas[callCount++ % replicas.length] as Server);
    const labels = { app: NAME };
    const template = { metadata: { labels }, spec: pod("").spec };
    const spec = { replicas: 2, selector: { matchLabels: labels }, template };
    await plane.request("/api/v1/namespaces", { body: { metadata: { name: NAMESPACE } } });
    await plane.request(DEPLOYMENTS, { body: { metadata: { name: NAME }, spec } });

    writing = writeUntilStopped();
    await applyCrd({ v1: "storage" });
    const body = toWidget("v1", { name: "model" }, toSpec("v1"));
    await until("the resource", async () => (await plane.request(toPath("v1"), { body })).status === 201);
    await rollOut({ on: ["v1"], reads: "v1", converts: false });
    await untilEnforced("v1");
    clientVersions = ["v1"];
  });

  afterEach("no write had the wrong result", () => {
    expect(problems.splice(0)).to.deep.equal([]);
  });

  after(async () => {
    stopping.abort();
    await Promise.allSettled([writing]);
    await Promise.all(started.map((replica) => replica.close()));
    service?.close();
    await plane?.stop();
  });

  it("keep enforcing while a version is added", async () => {
    await rollOut({ on: ["v1"], reads: "v1", converts: true });
    await applyCrd({ v1: "storage", v2: "served" });
    await untilEnforced("v2");
    clientVersions = ["v1", "v2"];
    await waitForWrites();
  });

  it("keep enforcing while a version is removed", async () => {
    await applyCrd({ v1: "served", v2: "storage" });
    await rollOut({ on: ["v1", "v2"], reads: "v2", converts: true });
    clientVersions = ["v2"];
    await waitForWrites();

    await applyCrd({ v1: "unserved", v2: "storage" });
    await until("the end of v1", async () => (await plane.kubectl(["get", `widgets.v1.${GROUP}`])).exitCode !== 0);
    await until("a run without errors", () => runCommands(plane, storeAgain));
    await runCommands(plane, recordStoredVersions);
    await applyCrd({ v2: "storage" });

    await rollOut({ on: ["v2"], reads: "v2", converts: false });
    await runCommands(plane, removeConversion);
    await waitForWrites();
  });
});
