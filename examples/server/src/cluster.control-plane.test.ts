// Runs the commands of README.md with a real API server, and compares the output with the README.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, findControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { type Folder, openFolder } from "../test/server-process.ts";

const EXAMPLE = fileURLToPath(new URL("../", import.meta.url));
const run = promisify(execFile);

/** Returns the demo's commands in the README, each with the output that the README shows, if any. */
async function readSteps(): Promise<{ command: string; shown: string | undefined }[]> {
  const readme = await readFile(join(EXAMPLE, "README.md"), "utf8");
  const [demo = ""] = readme.split("## Serving a copy");
  const blocks = demo.matchAll(/```sh\n(.*?)```\n(?:\n```text\n(.*?)```\n)?/gs);
  return [...blocks].map(([, command = "", shown]) => ({ command, shown }));
}

describe("examples/server/README.md, with a real API server", () => {
  let plane: ControlPlane;
  let folder: Folder;
  before(async () => {
    [plane, folder] = await Promise.all([useControlPlane(import.meta.filename), openFolder()]);
  });
  after(async () => {
    await folder?.close();
  });

  /** Runs a command of the README in a shell, with kubectl and a kubeconfig. */
  async function shell(command: string): Promise<string> {
    const script = command.replaceAll(/\bkubectl /g, `"$KUBECTL" `);
    const { kubectl } = await findControlPlane();
    const env = { ...process.env, KUBECONFIG: plane.kubeconfig, KUBECTL: kubectl };
    const { stdout, stderr } = await run("sh", ["-c", script], { cwd: folder.path, env }).catch(
      (error: { stdout: string; stderr: string }) => error,
    );
    return `${stdout}${stderr}`;
  }

  it("exits without writing if another installation has a Lease, and says how to delete a leftover", async () => {
    for (const plugin of ["namespace-tenancy", "namespace-quota"]) {
      const body = { metadata: { name: `gatewright-${plugin}` } };
      await plane.request("/apis/coordination.k8s.io/v1/namespaces/default/leases", { body });
      const { code, stderr } = await folder.run(["--kubeconfig", plane.kubeconfig], { PORT: "0" });
      expect(code).to.equal(1);
      expect(await shell("kubectl get namespaces,resourcequotas --all-namespaces")).not.to.include("gatewright");
      expect(await shell(/kubectl delete .*/.exec(stderr)?.[0] ?? "")).to.include("deleted");
    }
  });

  // The next test starts the demo again, beside the Leases of this one.
  it("reconciles in a cluster without an installation", async () => {
    const demo = await folder.start(["--kubeconfig", plane.kubeconfig]);
    await waitUntil(async () => (await shell("kubectl get resourcequotas")).includes("gatewright-quota"));
    await demo.end();
  });

  it("shows the real output of its kubectl commands, and deletes only what the demo created", async () => {
    const demo = await folder.start(["--kubeconfig", plane.kubeconfig, "--host", "127.0.0.1"]);
    const steps = await readSteps();
    const [register, ...examples] = steps.filter(({ command }) => command.startsWith("kubectl"));
    const [unregister, cleanUp] = examples.splice(-2);
    expect(register?.command).to.include("kubectl apply");
    expect(unregister?.command).to.include("kubectl delete");
    const registered = await shell(register?.command ?? "");
    expect(registered.match(/ created$/gm)).to.have.length(2);
    // The API server loads new webhook configurations with a delay.
    await delay(1_000);
    for (const { command, shown } of examples) {
      const seen = await shell(command);
      if (shown !== undefined) expect(seen, command).to.equal(shown);
    }
    expect(await shell(unregister?.command ?? "")).to.match(/^(?:.* deleted\n)+$/);
    // The server deletes the namespace's approval a moment after the namespace is gone.
    await waitUntil(async () => !(await shell("kubectl get roles --all-namespaces")).includes("gatewright-approval"));
    await demo.end();
    await shell("kubectl create quota mine --hard pods=1");
    await shell(cleanUp?.command ?? "");
    expect(await shell("kubectl get resourcequotas --all-namespaces --output name")).to.equal("resourcequota/mine\n");
    const kinds = [
      "namespaces,leases,limitranges,roles,rolebindings,clusterroles,clusterrolebindings",
      "mutatingwebhookconfigurations,validatingwebhookconfigurations",
    ];
    const remaining = await shell(`kubectl get ${kinds.join()} --all-namespaces --output wide`);
    expect(remaining).to.include("namespace/default");
    expect(remaining.match(/^.*(?:gatewright|alice).*/gm) ?? []).to.deep.equal([]);
  });
});
