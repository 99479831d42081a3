import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createRelease } from "../helm-release.ts";
import type { Cluster } from "../shared-control-plane.ts";
import { useTestBed } from "../test-fixture.ts";

const SMALL_HEAP = ["--max-old-space-size=140", "--max-semi-space-size=2"];
/** The heap of the default manifests. */
const DEFAULT_HEAP = ["--max-old-space-size=1228"];

interface ServerProcess {
  readonly child: ChildProcess;
  /** Resolves to the log once the process has exited. */
  readonly output: Promise<string>;
  /** Returns the number of objects in all caches. */
  countObjects(): Promise<number>;
}

const children: ChildProcess[] = [];

function startServer(
  { folder, plane }: Cluster,
  namespace: string,
  keptField: "name" | "spec" | "release",
  execArgv: string[],
): ServerProcess {
  const args = [join(folder, "tls-caches"), plane.kubeconfig, namespace, keptField];
  const script = join(import.meta.dirname, "server-process.ts");
  const child = fork(script, args, { execArgv, stdio: ["ignore", "pipe", "ignore", "ipc"] });
  children.push(child);
  let metricsUrl = "";
  child.once("message", (port: number) => (metricsUrl = `http://127.0.0.1:${port}/metrics`));
  return {
    child,
    output: text(child.stdout as Readable),
    async countObjects() {
      expect(child.connected, "the server is running").to.equal(true);
      const metrics = await (await fetch(metricsUrl)).text();
      const isSynced = /^gatewright_cluster_cache_synced\S* 1$/m.test(metrics);
      return isSynced ? Number(/^gatewright_cluster_cache_objects\S* (\d+)$/m.exec(metrics)?.[1]) : NaN;
    },
  };
}

function stopServers(): void {
  for (const child of children.splice(0)) child.kill("SIGKILL");
}

async function waitForObjects(server: ServerProcess, count: number): Promise<void> {
  const what = `the caches have ${count} objects`;
  await waitUntil(async () => (await server.countObjects()) === count, { what, timeoutMs: 120_000 });
}

async function expectCached(server: ServerProcess, count: number): Promise<void> {
  await waitForObjects(server, count);
  server.child.kill("SIGKILL");
  expect(await server.output).not.to.include("filling the heap");
}

describe("a server with a small heap, and Deployments that a user has padded", () => {
  const COUNT = 20;
  /** Takes about 6 MB when it's parsed, so all objects fit into one page of a list, but not into the heap. */
  const PADDING = { "f:a": Array.from({ length: 18_000 }, () => ({ 34: 0 })) };
  const bed = useTestBed();
  const getPath = () => `/apis/apps/v1/namespaces/${bed.namespace}/deployments`;
  const start = (keptField: "name" | "spec") => startServer(bed.cluster, bed.namespace, keptField, SMALL_HEAP);

  let watching: ServerProcess;
  before("create the Deployments while a server watches", async () => {
    watching = start("name");
    await waitForObjects(watching, 0);
    const labels = { app: "padded" };
    const managedFields = [{ manager: "padding", operation: "Update", fieldsType: "FieldsV1", fieldsV1: PADDING }];
    const template = { metadata: { labels, managedFields }, spec: { containers: [{ name: "a", image: "a" }] } };
    for (let index = 0; index < COUNT; index++) {
      const spec = { paused: true, selector: { matchLabels: labels }, template };
      const { status } = await bed.plane.request(getPath(), { body: { metadata: { name: `padded-${index}` }, spec } });
      expect(status).to.equal(201);
    }
  });
  after(stopServers);
  after(() => bed.plane.request(getPath(), { method: "DELETE" }));

  it("caches their names for six plugins from watch events", () => expectCached(watching, 6 * COUNT));

  it("caches their names for six plugins from a list", () => expectCached(start("name"), 6 * COUNT));

  it("names the plugin that caches their specs before the first list exhausts the heap", async () => {
    const { child, output } = start("spec");
    expect(await once(child, "exit")).to.deep.equal([null, "SIGABRT"]);
    const warnings = (await output).split("\n").filter((line) => line.includes("filling the heap"));
    expect(warnings).not.to.have.length(0);
    for (const line of warnings) expect(line).to.include('"plugin":"whole-specs","resource":"apps/v1/deployments"');
  });
});

describe("a server with the default heap, and 300 Helm release Secrets of the maximum size", () => {
  const COUNT = 300;
  let cluster: Cluster;

  // The shared control plane would keep the Secrets in its history, and send them to the watches of other suites.
  before("start a control plane with the Secrets", async () => {
    cluster = {
      plane: await startControlPlane({ controllerManager: false }),
      folder: await mkdtemp(join(tmpdir(), "gatewright-releases-")),
    };
    const release = createRelease();
    for (let index = 0; index < COUNT; index++) {
      const body = { ...release, metadata: { name: `sh.helm.release.v1.web.v${index}` } };
      expect((await cluster.plane.request("/api/v1/namespaces/default/secrets", { body })).status).to.equal(201);
    }
  });
  after(async () => {
    stopServers();
    await cluster.plane.stop();
    await rm(cluster.folder, { recursive: true });
  });

  it("caches all of them without a warning", () =>
    expectCached(startServer(cluster, "default", "release", DEFAULT_HEAP), COUNT));
});
