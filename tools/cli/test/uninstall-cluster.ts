// Installs servers into a control plane without controllers, so that only `gatewright uninstall` deletes anything.

import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { parseAllDocuments } from "yaml";
import { describe, getResource, MANIFEST_RESOURCES } from "../src/lifecycle/own-objects.ts";
import { runGatewright } from "../src/run-gatewright.ts";
import type { ConfigurationFolder } from "./configuration-folder.ts";
import { createTestTerminal } from "./test-terminal.ts";

export const MANAGED = { "app.kubernetes.io/managed-by": "gatewright" };

const KINDS = [
  ...Object.keys(MANIFEST_RESOURCES).filter((kind) => !/Certificate|ServiceMonitor|PrometheusRule/.test(kind)),
  "Namespace",
  "Secret",
  "Lease",
  "MutatingWebhookConfiguration",
  "ValidatingWebhookConfiguration",
];

export interface Settings {
  readonly name: string;
  readonly namespace?: string;
  readonly secret?: string;
  readonly registration?: string;
  readonly plugin?: object;
  /** Whether the webhook matches every write of the server's own objects. */
  readonly matchesItself?: boolean;
}

export function createUninstallCluster(
  plane: ControlPlane,
  connection: ClusterConnection,
  folder: ConfigurationFolder,
) {
  async function put(kind: string, path: string, metadata = {}, fields = {}, fieldManager = "kubectl") {
    const [name, namespace] = path.split("/").reverse();
    const apiVersion = getResource({ kind }).replace(/\/[^/]+$/, "");
    const object = { apiVersion, kind, metadata: { name, namespace, ...metadata }, ...fields };
    return connection.apply(getResource(object), object as KubernetesObject, { fieldManager });
  }

  const putLease = (path: string, fieldManager: string, holderIdentity = "gone_1") =>
    put("Lease", path, {}, { spec: { holderIdentity } }, fieldManager);

  const putApproval = (path: string) => put("Role", path, { labels: { "tenancy.gatewright.dev/approves": "team" } });

  /** Applies the manifests as kubectl does, and adds what a running server writes. Returns the configuration file. */
  async function install(settings: Settings): Promise<string> {
    const { name, namespace = `${name}-system`, secret, registration } = settings;
    const config = {
      tls: { secret: { name: secret } },
      registration: { name: registration },
      deployment: { name, namespace, image: "example.com/hook:1" },
      webhooks: {
        "pods.example.com": { plugins: [settings.plugin ?? { plugin: "@gatewright/plugin-run-as-nonroot" }] },
      },
    };
    const file = await folder.write(`${namespace}.${name}.yaml`, JSON.stringify(config));
    const terminal = createTestTerminal({ cwd: folder.path() });
    if ((await runGatewright(["manifests", "-c", file], terminal)) !== 0) throw new Error(terminal.err());
    // The manifests have only the default Namespace.
    if (settings.namespace && !(await connection.get("v1/namespaces", namespace))) await put("Namespace", namespace);
    for (const document of parseAllDocuments(terminal.out())) {
      const object = document.toJS() as KubernetesObject;
      await connection.apply(getResource(object), object, { fieldManager: "kubectl" });
    }
    await put("Secret", `${namespace}/${secret ?? `${name}-tls`}`, { labels: MANAGED });
    await putLease(`${namespace}/${registration ?? name}-registration`, "gatewright");
    const webhook = {
      name: "all.example.com",
      // The server is down.
      clientConfig: { url: "https://127.0.0.1:1" },
      rules: [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: ["UPDATE", "DELETE"] }],
      objectSelector: { matchLabels: { "app.kubernetes.io/instance": name } },
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
    };
    const metadata = { labels: MANAGED, annotations: { "gatewright.dev/installation": `${namespace}/${name}` } };
    for (const kind of ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]) {
      await put(kind, registration ?? name, metadata, { webhooks: settings.matchesItself ? [webhook] : [] });
    }
    return file;
  }

  /** Returns the version of each object, except those in kube-system, which the API server renews. */
  async function snapshot(): Promise<Record<string, string | undefined>> {
    const lists = await Promise.all(KINDS.map((kind) => connection.list(getResource({ kind }))));
    const objects = lists.flatMap(({ items }) => items).filter(({ metadata }) => metadata.namespace !== "kube-system");
    return Object.fromEntries(objects.map((object) => [describe(object), object.metadata.resourceVersion]));
  }

  /** Returns the objects that were created, changed or deleted since a snapshot. */
  async function diff(before: Record<string, string | undefined>): Promise<string[]> {
    const after = await snapshot();
    return Object.keys({ ...before, ...after })
      .filter((key) => before[key] !== after[key])
      .toSorted();
  }

  async function run(args: readonly string[], terminal = createTestTerminal({ cwd: folder.path() })) {
    const code = await runGatewright(["uninstall", "--kubeconfig", plane.kubeconfig, ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }

  return { put, putLease, putApproval, install, snapshot, diff, run };
}
