// Runs the commands of README.md with a real API server, and compares the output with the README.
import { execFile } from "node:child_process";
import { mkdir, readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { loadConfigFile } from "gatewright";
import { createPipeline } from "@gatewright/core/internal";
import { createFakeCluster } from "@gatewright/testing";
import { useControlPlane } from "@gatewright/test-infra/shared-control-plane";
import { type ControlPlane, findControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { type Folder, openFolder } from "./test-process.test.ts";

const EXAMPLE = fileURLToPath(new URL("../", import.meta.url));
const CLUSTER = join(EXAMPLE, "cluster");
const run = promisify(execFile);

/** Returns the commands of the README, each with the output that the README shows, if any. */
async function steps(): Promise<{ command: string; shown: string | undefined }[]> {
  const readme = await readFile(join(EXAMPLE, "README.md"), "utf8");
  const blocks = readme.matchAll(/```sh\n(.*?)```\n(?:\n```text\n(.*?)```\n)?/gs);
  return [...blocks].map(([, command = "", shown]) => ({ command, shown }));
}

interface Registered {
  kind: string;
  webhooks: { name: string; rules: object[]; sideEffects: string; timeoutSeconds: number }[];
}

describe("examples/server/cluster/webhooks.yaml", () => {
  it("has exactly the rules of the plugins in gatewright.yaml", async () => {
    const { webhooks } = await loadConfigFile(join(CLUSTER, "gatewright.yaml"), {
      importPlugin: (name) => import(name),
    });
    const pipeline = await createPipeline({ webhooks, cluster: createFakeCluster() });
    await pipeline.close();
    const asked = [...pipeline.reviewers.values()].map(({ endpoint }) => endpoint);
    const text = await readFile(join(CLUSTER, "webhooks.yaml"), "utf8");
    const registered = parseAllDocuments(text).flatMap((document) => {
      const { kind, webhooks: entries } = document.toJS() as Registered;
      const phase = kind === "MutatingWebhookConfiguration" ? "mutate" : "validate";
      return entries.map(({ name, rules, sideEffects, timeoutSeconds }) => {
        return { name, phase, rules, sideEffects, timeoutSeconds };
      });
    });
    expect(registered).to.have.deep.members(
      asked.map(({ name, phase, rules, sideEffects, timeoutSeconds }) => {
        return { name, phase, rules, sideEffects, timeoutSeconds };
      }),
    );
  });
});

describe("examples/server/README.md, with a real API server", () => {
  let plane: ControlPlane;
  let folder: Folder;
  let port: string;
  before(async () => {
    [plane, folder] = await Promise.all([useControlPlane(import.meta.filename), openFolder()]);
    await mkdir(join(folder.path, "examples"));
    await symlink(EXAMPLE, join(folder.path, "examples/server"));
  });
  after(async () => {
    await folder?.close();
  });

  /** Runs a command of the README in a shell, with kubectl and a kubeconfig. */
  async function shell(command: string): Promise<string> {
    const script = command
      .replace("HOST=host.docker.internal PORT=8443", `HOST=127.0.0.1 PORT=${port}`)
      .replaceAll(/\bkubectl /g, `"$KUBECTL" `);
    const { kubectl } = await findControlPlane();
    const env = { ...process.env, KUBECONFIG: plane.kubeconfig, KUBECTL: kubectl };
    const { stdout, stderr } = await run("sh", ["-c", script], { cwd: folder.path, env }).catch(
      (error: { stdout: string; stderr: string }) => error,
    );
    return `${stdout}${stderr}`;
  }

  it("shows the output of all its commands", async () => {
    const { url } = await folder.start(["--kubeconfig", plane.kubeconfig]);
    port = new URL(url).port;
    const [, register, undo, ...story] = await steps();
    expect(register?.command).to.include("kubectl apply");
    expect(undo?.command).to.include("kubectl delete");
    const registered = await shell(register?.command ?? "");
    expect(registered.match(/ created$/gm)).to.have.length(2);
    // The tenancy plugin trusts no owner of the second in which the webhooks were created.
    await delay(1_000);
    for (const { command, shown } of story) {
      const seen = await shell(command);
      if (shown !== undefined) expect(seen, command).to.equal(shown);
    }
    expect(await shell(undo?.command ?? "")).to.match(/deleted\n.*deleted\n/);
  });
});
