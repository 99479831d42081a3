import { spawn } from "node:child_process";
import { once } from "node:events";
import { symlink, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { createServer, createWebhooks } from "@gatewright/core";
import { connectCluster, registerWebhooks, selfManagedCertificate } from "@gatewright/kubernetes";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { MEMBERS, NAMESPACES, OWNERS, useInstalledTenancy } from "./installed-tenancy.ts";

describe("a laptop with an admin kubeconfig, beside an installation of namespace-tenancy", () => {
  const tenancy = useInstalledTenancy();
  const quota = { rules: [{ quota: { pods: 4711 } }] };
  const options = {
    webhooks: {
      "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] }), namespaceQuota(quota)] },
    },
    cluster: () => connectCluster({ kubeconfig: tenancy.plane.kubeconfig }),
    log: "silent",
  } as const;
  const listener = { port: 0, shutdown: { gracePeriodSeconds: 0 } };
  const cleanups: (() => Promise<unknown>)[] = [];
  afterEach(async () => {
    for (const close of cleanups.splice(0)) await close();
  });

  const listWritten = async () => (await tenancy.plane.kubectl(["get", "leases,secrets", "--output=name"])).stdout;

  /** Runs `gatewright serve`, which calls `serve`, and returns its log once it listens. */
  async function serveFile(): Promise<string> {
    const { dir, kubeconfig } = tenancy.plane;
    const plugins = [
      { plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["*"] } },
      { plugin: "@gatewright/plugin-namespace-quota", config: quota },
    ];
    await symlink(resolve("test/e2e/node_modules"), join(dir, "node_modules"));
    const config = { ...listener, cluster: {}, webhooks: { "tenancy.example.com": { plugins } } };
    await writeFile(join(dir, "gatewright.yaml"), JSON.stringify(config));
    const child = spawn(process.execPath, [resolve("tools/cli/dist/main.js"), "serve", "--kubeconfig", kubeconfig], {
      cwd: dir,
    });
    const closed = once(child, "close");
    cleanups.push(() => {
      child.kill();
      return closed;
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (output += chunk));
    await waitUntil(() => output.includes('"listening"') || child.exitCode !== null, { timeoutMs: 120_000 });
    return output;
  }

  it("takes no Lease, writes no quota, and leaves owners and members alone", async () => {
    const existing = await listWritten();
    await tenancy.createNamespace("alice", { name: "with-bob", annotations: { [MEMBERS]: '["bob"]' } });
    const tls = { development: { folder: join(tenancy.plane.dir, "laptop") } };
    cleanups.push((await createServer({ ...options, ...listener, tls })).close, (await createWebhooks(options)).close);
    const log = await serveFile();

    await tenancy.createNamespace("alice", { name: "beside-laptop" });
    const removal = { method: "PATCH", body: { metadata: { annotations: { [MEMBERS]: "[]" } } } };
    await waitUntil(async () => (await tenancy.request("alice", `${NAMESPACES}/with-bob`, removal)).status === 200);
    await waitUntil(async () => (await tenancy.request("bob", `${NAMESPACES}/with-bob/configmaps`)).status === 403);

    const getAnnotations = async (name: string) =>
      (await tenancy.plane.request(`${NAMESPACES}/${name}`)).body.metadata.annotations;
    expect(await getAnnotations("beside-laptop")).to.include({ [OWNERS]: '["alice"]' });
    expect(await getAnnotations("with-bob")).to.include({ [MEMBERS]: "[]" });
    expect((await tenancy.plane.request("/api/v1/resourcequotas")).text).not.to.include('"pods":"4711"');
    expect(await listWritten()).to.equal(existing);
    expect(log.match(/does not reconcile/g), log).to.have.length(2);
  });

  it("fails before it writes a certificate if it would register", async () => {
    const existing = await listWritten();
    const result = await createServer({
      ...options,
      ...listener,
      tls: selfManagedCertificate({ service: { name: "laptop" } }),
      registration: registerWebhooks({ name: "laptop", url: "https://127.0.0.1:1" }),
    }).then(({ close }) => close(), String);
    expect(result).to.include("leaderElection.namespace");
    expect(await listWritten()).to.equal(existing);
  });
});
