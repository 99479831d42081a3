import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, realpathSync, rmSync } from "node:fs";
import { stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { isRunning } from "../../test/control-plane/is-running.ts";
import { type ControlPlane, findControlPlane, startControlPlane, waitUntil } from "./index.ts";

const configMaps = "/api/v1/namespaces/default/configmaps";

describe("startControlPlane({ users, apiServerArgs, … })", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await startControlPlane({
      users: { alice: ["developers"], 'o"hara, system:x': ["a", "b"] },
      // Overrides the default range of the control plane.
      apiServerArgs: ["--service-cluster-ip-range=127.97.0.0/24"],
    });
  });
  after(() => plane.stop());

  it("uses apiServerArgs instead of the defaults", async () => {
    const { body } = await plane.request("/api/v1/namespaces/default/services/kubernetes");
    expect(body.spec.clusterIP).to.equal("127.97.0.1");
  });

  it("creates users with their groups, and without permissions until a role is bound", async () => {
    const user = 'o"hara, system:x';
    const { stdout } = await plane.kubectl(["auth", "whoami", "-o", "json"], { user });
    expect(JSON.parse(stdout).status.userInfo).to.deep.include({
      username: user,
      groups: ["a", "b", "system:authenticated"],
    });
    expect((await plane.request(configMaps, { user })).status).to.equal(403);
    await plane.kubectl(["create", "rolebinding", "developers", "--clusterrole=edit", "--group=developers"]);
    const isAllowed = async () => (await plane.request(configMaps, { user: "alice" })).status === 200;
    await waitUntil(isAllowed, { what: "the permissions of alice" });
  });

  it("throws for the token of an unknown user", () => {
    expect(() => plane.token("carol")).to.throw('no user "carol"');
  });

  it("lets other users of this machine reach only the API server, which rejects them", async function () {
    if (process.platform !== "linux") this.skip();
    const sockets = execFileSync("ss", ["-lntxpH"], { encoding: "utf8" }).split("\n");
    const listening = Object.values(plane.pids).flatMap((pid) =>
      sockets.filter((line) => line.includes(`pid=${pid},`)).map((line) => line.split(/\s+/)[4]),
    );
    // An address with `@` is an abstract socket, which has no permissions.
    expect(listening).to.have.members([new URL(plane.url).host, "etcd:0", "peer:0"]);
    expect((await stat(plane.dir)).mode & 0o077).to.equal(0);
    const { status } = await plane.request("/api/v1/namespaces", {
      headers: { authorization: "Bearer none" },
    });
    expect(status).to.equal(401);
  });

  it("sends merge patches and JSON patches, and returns text that is not JSON", async () => {
    const body = { metadata: { name: "r" }, data: { a: "1", b: "2" } };
    expect((await plane.request(configMaps, { body })).status).to.equal(201);
    const patch = (more: object) => plane.request(`${configMaps}/r`, { method: "PATCH", ...more });
    expect((await patch({ body: { data: { a: "3" } } })).body.data).to.deep.equal({
      a: "3",
      b: "2",
    });
    const contentType = "application/json-patch+json";
    const removed = await patch({ contentType, body: '[{"op":"remove","path":"/data/a"}]' });
    expect(removed.body.data).to.deep.equal({ b: "2" });
    const ready = await plane.request("/readyz?verbose");
    expect([ready.body, ready.text.includes("[+]etcd ok")]).to.deep.equal([undefined, true]);
  });

  it("stops the API server, and starts it again with its data", async () => {
    await plane.request(configMaps, { body: { metadata: { name: "kept" } } });
    await plane.apiServer.stop();
    expect((await plane.kubectl(["get", "configmap", "kept"])).stderr).to.include("refused");
    await plane.apiServer.start();
    expect((await plane.request(`${configMaps}/kept`)).status).to.equal(200);
  });

  it("terminates all components and running kubectl commands in stop(), and removes the folder", async () => {
    const pids = Object.values(plane.pids);
    expect(pids).to.have.length(3);
    const watching = plane.kubectl(["get", "pods", "--watch"]);
    await plane.stop();
    expect((await watching).exitCode).to.equal(137);
    expect(pids.filter(isRunning)).to.deep.equal([]);
    expect(existsSync(plane.dir)).to.equal(false);
  });

  it("fails with the end of the component's log if a component does not start", async () => {
    // Tests in other processes create and remove control planes in the shared temporary directory.
    const previous = process.env["TMPDIR"];
    const dir = mkdtempSync(join(tmpdir(), "gatewright-"));
    process.env["TMPDIR"] = dir;
    try {
      const error = await startControlPlane({ apiServerArgs: ["--no-such-flag"] }).then(
        () => expect.fail("the control plane started"),
        (reason: Error) => reason,
      );
      expect(error.message)
        .to.match(/^kube-apiserver exited \(exit code 1\) before it was ready\. .*:\n/)
        .and.include("unknown flag: --no-such-flag");
      expect(readdirSync(dir)).to.deep.equal([]);
    } finally {
      if (previous === undefined) delete process.env["TMPDIR"];
      else process.env["TMPDIR"] = previous;
      rmSync(dir, { recursive: true, force: true });
    }
  });

  // A sandbox may not be able to write to /tmp, so a TMPDIR as long as macOS's default has to be used.
  for (const [bytes, isUsed] of [
    [64, true],
    [110, false],
  ] as const) {
    it(`${isUsed ? "uses" : "falls back to /tmp from"} a TMPDIR of ${bytes} bytes`, async () => {
      const previous = process.env["TMPDIR"];
      // `mkdtemp` appends six characters.
      const dir = mkdtempSync(join(realpathSync("/tmp"), "gatewright-").padEnd(bytes - 6, "x"));
      process.env["TMPDIR"] = dir;
      try {
        await using started = await startControlPlane({ controllerManager: false, readyTimeoutMs: 60_000 });
        expect((await started.request(configMaps)).status).to.equal(200);
        expect(started.dir.startsWith(dir)).to.equal(isUsed);
      } finally {
        if (previous === undefined) delete process.env["TMPDIR"];
        else process.env["TMPDIR"] = previous;
        rmSync(dir, { recursive: true, force: true });
      }
    });
  }

  it("says in one line what is missing without kube-controller-manager, and still accepts Pods", async () => {
    const { folder, etcd, kubeApiserver, kubectl } = await findControlPlane();
    const lines: string[] = [];
    await using started = await startControlPlane({
      binaries: { folder, etcd, kubeApiserver, kubectl },
      log: (line) => void lines.push(line),
    });
    expect(lines.join("\n")).to.match(/^kube-controller-manager is missing: workloads get no Pods.*$/);
    expect(await started.kubectl(["run", "web", "--image=nginx"])).to.include({ exitCode: 0 });
  });

  it("terminates all components if the parent process gets SIGKILL", async () => {
    const script = fileURLToPath(new URL("../../test/control-plane/start-and-end.ts", import.meta.url));
    const child = spawn(process.execPath, [script], { stdio: ["ignore", "pipe", "inherit"] });
    const [line] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
    const { pids, dir } = JSON.parse(line) as { pids: Record<string, number>; dir: string };
    child.kill("SIGKILL");
    await waitUntil(() => !Object.values(pids).some(isRunning), {
      what: "the end of all processes",
    });
    await waitUntil(() => !existsSync(dir), { what: "the removal of the folder" });
  });
});

describe("the Services of a control plane", () => {
  it("get loopback addresses, so that a webhook call can't leave this machine", async () => {
    await using plane = await startControlPlane({ controllerManager: false });
    const body = { metadata: { name: "operator" }, spec: { ports: [{ port: 443 }] } };
    const created = await plane.request("/api/v1/namespaces/default/services", { body });
    expect(created.body.spec?.clusterIP, created.text).to.match(/^127\.96\.0\.\d+$/);
  });
});
