// Runs the TypeScript and YAML configurations in each reference plugin's README, and then its "Check that it works".
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { delimiter, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { Server, ServerOptions } from "@gatewright/core";
import { type EtcdCluster, startEtcd } from "@gatewright/test-helpers";
import {
  type ControlPlane,
  findControlPlane,
  startControlPlane,
  startTestServer,
  waitUntil,
} from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { parse } from "yaml";
import { findSnippets } from "../../../../scripts/snippets.ts";

const GUARD = "etcd-leader-guard";

function findBlock(plugin: string, language: string, part = ""): string {
  const file = `packages/plugin-${plugin}/README.md`;
  const blocks = findSnippets(file, readFileSync(file, "utf8"));
  const found = blocks.find((block) => block.language === language && block.code.includes(part));
  return found?.code ?? expect.fail(`${file} has no ${language} block with "${part}"`);
}

describe("the opening of each reference plugin's README", () => {
  let plane: ControlPlane;
  let etcd: EtcdCluster;
  let project: string;
  let server: Server | undefined;
  let fileCount = 0;

  async function shell(command: string): Promise<string> {
    const PATH = `${dirname((await findControlPlane()).kubectl)}${delimiter}${process.env["PATH"]}`;
    const options = { cwd: project, env: { PATH, HOME: project, KUBECONFIG: plane.kubeconfig } };
    const { stdout } = await promisify(execFile)("sh", ["-c", `exec 2>&1\n${command}\nexit 0`], options);
    return stdout.trim();
  }

  before("start etcd, and create its Pods", async () => {
    [plane, etcd] = await Promise.all([startControlPlane(), startEtcd({ members: 3 })]);
    project = join(plane.dir, "project");
    await mkdir(project);
    await symlink(resolve("test/e2e/node_modules"), join(project, "node_modules"));
    await plane.kubectl(["create", "namespace", "etcd"]);
    const labels = { app: "etcd" };
    const template = { metadata: { labels }, spec: { containers: [{ name: "etcd", image: "etcd" }] } };
    const spec = { serviceName: "etcd-headless", replicas: 3, selector: { matchLabels: labels }, template };
    await plane.request("/apis/apps/v1/namespaces/etcd/statefulsets", { body: { metadata: { name: "etcd" }, spec } });
    const body = { status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] } };
    for (const { name } of etcd.members) {
      const path = `/api/v1/namespaces/etcd/pods/${name}/status`;
      await waitUntil(async () => (await plane.request(path, { method: "PATCH", body })).status === 200, {
        what: name,
      });
    }
    await plane.kubectl(["run", "backup", "--image=etcd", "--namespace=etcd"]);
  });
  afterEach(async () => {
    await server?.close();
    await plane.kubectl(["delete", "resourcequotas", "--all", "--all-namespaces"]);
  });
  after(() => Promise.all([plane?.stop(), etcd?.stop()]));

  /** Serves and registers an example. There is no cluster DNS here, so etcd's members get their local URLs. */
  async function deploy(code: string, language: string, target = etcd): Promise<void> {
    await target.moveLeader("etcd-0");
    const file = join(project, `example-${fileCount++}.${language === "ts" ? "mts" : "yaml"}`);
    const local = code.replace(/http:\/\/etcd-(\d)[^"]+/g, (_, ordinal) => target.members[ordinal]?.endpoint ?? "");
    await writeFile(file, local);
    const config: ServerOptions | string = language === "ts" ? (await import(pathToFileURL(file).href)).default : file;
    server = await startTestServer(plane, config);
  }

  async function runCheck(plugin: string): Promise<{ actual: string; expected: string }> {
    const [command = "", ...lines] = findBlock(plugin, "console").trim().split("\n");
    const expected = lines.join("\n");
    const output = await shell(command.slice("$ ".length));
    const isShortened = expected.endsWith("…") && output.startsWith(expected.slice(0, -1));
    return { actual: isShortened ? expected : output, expected };
  }

  const waitForCheck = (plugin: string) =>
    waitUntil(async () => {
      const { actual, expected } = await runCheck(plugin);
      if (actual !== expected) throw new Error(actual);
      return true;
    });

  for (const plugin of ["run-as-nonroot", "namespace-tenancy", "namespace-quota", GUARD]) {
    for (const language of ["ts", "yaml"]) {
      it(`${plugin}: passes the check with the ${language} example, but not without it`, async () => {
        const { actual, expected } = await runCheck(plugin);
        expect(actual).not.to.equal(expected);
        const code = findBlock(plugin, language);
        expect(code).not.to.include("leaderElection");
        await deploy(code, language);
        await waitForCheck(plugin);
      });
    }
  }

  it(`${GUARD}: prints the members of both examples from a StatefulSet's Pods`, async () => {
    const members = await shell(findBlock(GUARD, "sh", "jsonpath"));
    for (const language of ["ts", "yaml"]) {
      expect(findBlock(GUARD, language).replace(/^ +/gm, "")).to.include(`{\n${members}\n}`);
    }
  });

  it(`${GUARD}: reveals wrong Pod names with the check`, async () => {
    await deploy(findBlock(GUARD, "ts").replace(/"etcd-(\d)":/g, '"other-$1":'), "ts");
    expect((await runCheck(GUARD)).actual)
      .to.match(/none of its members has a Pod/)
      .and.include("pod etcd-0 may be a member");
  });

  it(`${GUARD}: uses the client certificate from the copied Secret`, async () => {
    const secured = await startEtcd({ members: 3, tls: "mutual", auth: true });
    try {
      const { caFile, client } = secured.tls;
      const createSecret = (name: string, files: string) =>
        plane.kubectl(["create", "secret", "generic", name, "--namespace=etcd", `--from-file=${files}`]);
      await createSecret("etcd-client", `tls.crt=${client.certFile},tls.key=${client.keyFile}`);
      await createSecret("etcd-ca", `ca.crt=${caFile}`);
      const commands = findBlock(GUARD, "sh", "create secret");
      // The CA is in a second Secret, so the unchanged commands must not create a copy, or print the private key.
      expect(await shell(commands)).not.to.include(readFileSync(client.keyFile, "base64"));
      expect((await plane.request("/api/v1/namespaces/etcd-leader-guard-system/secrets")).body.items).to.deep.equal([]);
      await shell(commands.replace(/etcd-client(?=.*\.data "ca\.crt")/, "etcd-ca"));
      // Mount the Secret, as a kubelet would.
      const [{ secret, path }] = parse(findBlock(GUARD, "yaml", "volumes")).volumes;
      const { data } = (await plane.request(`/api/v1/namespaces/etcd-leader-guard-system/secrets/${secret}`)).body;
      for (const [key, value] of Object.entries<string>(data)) await writeFile(join(project, key), value, "base64");
      const [tls] = findBlock(GUARD, "yaml", "caFile").replaceAll(path, project).split("\n");
      await deploy(findBlock(GUARD, "ts").replace("members }", `members, ${tls} }`), "ts", secured);
      await waitForCheck(GUARD);
    } finally {
      await secured.stop();
    }
  });
});
