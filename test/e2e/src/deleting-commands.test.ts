// Runs the documented commands that select objects for deletion, beside objects that they must leave alone.
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { createServer } from "@gatewright/core";
import { connectCluster, registerWebhooks, selfManagedCertificate } from "@gatewright/kubernetes";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import { startTcpProxy } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, findControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";
import { gatewright } from "./plugins/gatewright-command.ts";

const IN_NAMESPACE = "--namespace gatewright-system";

async function findBlock(page: string, part: string): Promise<string> {
  const block = findSnippets(page, await readFile(page, "utf8")).find(({ code }) => code.includes(part));
  return block?.code ?? expect.fail(`${page} has no block with "${part}"`);
}

describe("the documented commands that delete objects", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await useControlPlane(import.meta.filename);
  });

  /** Like a user's terminal, this continues after a failed command. */
  async function shell(commands: string): Promise<string> {
    const PATH = `${dirname((await findControlPlane()).kubectl)}:/usr/bin:/bin`;
    const options = { cwd: plane.dir, env: { PATH, HOME: plane.dir, KUBECONFIG: plane.kubeconfig } };
    return (await promisify(execFile)("sh", ["-c", `${commands}\nexit 0`], options)).stdout.trim();
  }
  const list = async (args: string) => (await shell(`kubectl get ${args} --output name`)).split("\n").filter(Boolean);

  async function generate(name: string, runAsUser: number, ...args: string[]): Promise<string> {
    const file = join(plane.dir, "gatewright.yaml");
    const plugins = [{ plugin: "@gatewright/plugin-run-as-nonroot", config: { runAsUser } }];
    const deployment = { name, namespace: "gatewright-system", image: "a:1", grafanaDashboard: { enabled: true } };
    const config = { deployment, metrics: { port: 9090 }, webhooks: { [`${name}.example.com`]: { plugins } } };
    await writeFile(file, JSON.stringify(config));
    return gatewright("manifests", "-c", file, ...args);
  }
  async function apply(input: string): Promise<void> {
    const { exitCode, stderr } = await plane.kubectl(["apply", "--server-side", "-f", "-"], { input });
    expect(exitCode, stderr).to.equal(0);
  }

  const uninstall = (file: string) => gatewright("uninstall", "-c", file, "--yes", "--kubeconfig", plane.kubeconfig);

  it("delete only this installation's unused ConfigMaps, and none if they can't list the ReplicaSets", async () => {
    const cleanUp = await findBlock("docs/gitops.md", "get configmaps");
    const listConfigMaps = () => list(`configmaps ${IN_NAMESPACE} --field-selector metadata.name!=kube-root-ca.crt`);
    await generate("gatewright", 1, "-o", "kustomize", "--output-dir", join(plane.dir, "base"));
    await shell("kubectl create namespace gatewright-system");
    await apply(await shell("kubectl kustomize base"));
    await apply(await generate("gatewright", 2));
    const unused = (await listConfigMaps()).filter((name) => name.includes("-config-"));
    expect(unused).to.have.length(2);
    await apply(await generate("second", 1));
    await shell(`
      kubectl delete deployments --all ${IN_NAMESPACE}
      kubectl create configmap sidecar-config-prod ${IN_NAMESPACE}
      kubectl create configmap gatewright-config-0123456789 ${IN_NAMESPACE}`);
    const waitForReplicaSets = (count: number) =>
      waitUntil(async () => (await list(`replicasets ${IN_NAMESPACE}`)).length === count);
    await waitForReplicaSets(0);
    for (const revision of [1, 2]) {
      await apply(await generate("gatewright", 10 + revision));
      await waitForReplicaSets(revision);
    }
    // A paused Deployment has no ReplicaSet for its new ConfigMap yet.
    await shell(`kubectl rollout pause deployment/gatewright ${IN_NAMESPACE}`);
    await apply(await generate("gatewright", 20));
    const all = await listConfigMaps();
    expect(all).to.have.length(10).and.include("configmap/gatewright-dashboard");

    await shell(`
      kubectl create role cleaner --verb get,list,watch,delete --resource configmaps,deployments ${IN_NAMESPACE}
      kubectl create rolebinding cleaner --role cleaner --user cleaner ${IN_NAMESPACE}`);
    await waitUntil(async () => (await list(`configmaps ${IN_NAMESPACE} --as cleaner`)).length > 0);
    await shell(cleanUp.replaceAll("kubectl ", "kubectl --as cleaner "));
    expect(await listConfigMaps()).to.deep.equal(all);
    await shell(cleanUp);
    expect(await listConfigMaps()).to.deep.equal(all.filter((name) => !unused.includes(name)));
  });

  it("remove the cluster-wide RBAC objects of one Argo CD Application", async () => {
    const listRbac = () => list("clusterroles,clusterrolebindings --selector app.kubernetes.io/name=gatewright");
    await apply(await generate("gatewright", 1));
    const others = await listRbac();
    await apply(await generate("argo", 1));
    expect(await listRbac()).to.have.length(others.length + 4);
    // Argo CD marks its objects, and deletes only those without an owner.
    const selector = "--selector app.kubernetes.io/instance=argo";
    await shell(`
      kubectl annotate clusterroles,clusterrolebindings ${selector} argocd.argoproj.io/tracking-id=argo
      kubectl delete deployments,services,serviceaccounts,roles,rolebindings ${selector} ${IN_NAMESPACE}`);
    await uninstall(join(plane.dir, "gatewright.yaml"));
    expect(await listRbac()).to.deep.equal(others);
  });

  it("disable the webhooks with the CLI's field manager, because Flux reverts kubectl's changes", async () => {
    await apply(await generate("gatewright", 1));
    await shell(await findBlock("docs/uninstalling.md", "unregistered=true"));
    const fields = `jsonpath='{.metadata.managedFields[?(@.manager=="gatewright-cli")].fieldsV1}'`;
    expect(await shell(`kubectl get deployment gatewright ${IN_NAMESPACE} --output ${fields}`)).to.include(
      "gatewright.dev/unregistered",
    );
  });

  it("stop tenants from creating and labeling namespaces before namespace-tenancy is uninstalled", async () => {
    await apply(await findBlock("packages/plugin-namespace-tenancy/docs/setup.md", "name: own-namespace"));
    await shell(`
      kubectl create namespace team-amy
      kubectl create clusterrolebinding tenants --clusterrole create-namespaces --user amy
      kubectl create rolebinding owner --clusterrole admin --user amy --namespace team-amy`);
    const flags = "--as amy --dry-run=server --output name";
    const attempt = () =>
      shell(`
        kubectl create namespace monitoring ${flags}
        kubectl label namespace team-amy pod-security.kubernetes.io/enforce=privileged ${flags}
        kubectl create configmap app --namespace team-amy ${flags}`);
    await waitUntil(async () => (await attempt()) === "namespace/monitoring\nnamespace/team-amy\nconfigmap/app");
    await shell(await findBlock("packages/plugin-namespace-tenancy/docs/uninstall.md", "own-namespace"));
    await waitUntil(async () => (await attempt()) === "configmap/app");
  });

  it("leave a team's Namespace and objects as they were, and remove what the server left there", async () => {
    const labels = { "istio-injection": "enabled", "pod-security.kubernetes.io/enforce": "privileged" };
    await apply(JSON.stringify({ apiVersion: "v1", kind: "Namespace", metadata: { name: "platform", labels } }));
    await shell(`
      kubectl create secret generic shop-tls --namespace platform
      kubectl create configmap hook-config-extra --namespace platform
      kubectl create role shop --verb get --resource pods --namespace platform`);
    await waitUntil(async () => (await list("configmaps --namespace platform")).length === 2);
    const readState = () =>
      shell(`
        kubectl get namespace platform --output yaml
        kubectl get secrets,configmaps,leases,roles,deployments --namespace platform --output name
        kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations --output name`);
    const original = await readState();

    const file = join(plane.dir, "hook.yaml");
    const config = {
      deployment: { name: "hook", namespace: "platform", image: "a:1" },
      webhooks: {
        "hook.example.com": {
          plugins: [{ plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["*"] } }],
        },
      },
    };
    // The upgrade leaves the first ConfigMap behind.
    for (const log of ["info", "warn"]) {
      await writeFile(file, JSON.stringify({ ...config, log }));
      await writeFile(join(plane.dir, "hook-manifests.yaml"), await gatewright("manifests", "-c", file));
      await shell("kubectl apply --server-side --force-conflicts -f hook-manifests.yaml");
    }
    expect(await list("deployments --namespace platform")).to.deep.equal(["deployment.apps/hook"]);
    // There is no kubelet, so run the server here.
    const proxy = await startTcpProxy();
    const server = await createServer({
      port: 0,
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      cluster: async () => ({ ...(await connectCluster({ kubeconfig: plane.kubeconfig })), namespace: "platform" }),
      leaderElection: { namespace: "platform" },
      tls: selfManagedCertificate({ service: { name: "hook" }, hosts: ["127.0.0.1"] }),
      registration: registerWebhooks({ name: "hook", url: `https://127.0.0.1:${proxy.port}` }),
      webhooks: { "hook.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } },
    });
    proxy.target = server.port;
    try {
      const metadata = { generateName: "team-", annotations: { "tenancy.gatewright.dev/owners": '["alice"]' } };
      await waitUntil(async () => {
        await plane.request("/api/v1/namespaces", { body: { metadata } });
        return (await readState()).includes("gatewright-approval-");
      });
    } finally {
      await server.close();
      await proxy.close();
    }

    await shell(`kubectl create secret generic hook-issued --namespace platform
      kubectl label secret hook-issued --namespace platform controller.cert-manager.io/fao=true
      kubectl annotate secret hook-issued --namespace platform cert-manager.io/certificate-name=hook`);
    await uninstall(file);
    expect(await readState()).to.include("gatewright-name.platform");
    const deleteNames = await findBlock("docs/uninstalling.md", "tenancy.gatewright.dev/creator-id");
    await shell(deleteNames.replace("gatewright-system", "platform"));
    expect(await readState()).to.equal(original);
  });

  it("select the plugins' quotas and RoleBindings, but not a user's copies of them", async () => {
    await shell(`
      for name in gatewright-quota copy; do kubectl create quota $name --hard pods=1; done
      for name in gatewright-owners gatewright-members copy; do
        kubectl create rolebinding $name --clusterrole view --group gatewright-owners
      done
      kubectl label resourcequotas,rolebindings --all app.kubernetes.io/managed-by=gatewright`);
    const listed = await shell(await findBlock("packages/plugin-namespace-tenancy/docs/setup.md", "get rolebindings"));
    expect(listed.match(/(?<=^default +)\S+/gm)).to.have.members(["gatewright-owners", "gatewright-members"]);
    await shell(await findBlock("docs/uninstalling.md", "delete resourcequotas"));
    expect(await list("resourcequotas")).to.deep.equal(["resourcequota/copy"]);
    await shell(await findBlock("docs/uninstalling.md", "delete rolebindings"));
    expect(await list("rolebindings")).to.deep.equal(["rolebinding.rbac.authorization.k8s.io/copy"]);
  });
});
