/** The installation that the steps of `journey.ts` share, and the commands that change it. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { parse, stringify } from "yaml";
import { sh } from "./cluster.ts";

export const image = process.env["GATEWRIGHT_IMAGE"] ?? "registry.example.com/gatewright:test";
export const namespace = "gatewright-system";
export const serverLabel = "app.kubernetes.io/name=gatewright";
export const folder = mkdtempSync(join(tmpdir(), "gatewright-cluster-"));

/** The configuration file of docs/configuration.md, with six plugins. */
const configuration = parse(`
metrics: { port: 9090 }
deployment: { image: "${image}" }
webhooks:
  pods.example.com:
    # kind provisions volumes with a helper Pod that has a hostPath.
    namespaceSelector:
      matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [local-path-storage] }]
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
      - plugin: "@gatewright/policies/no-latest-tag"
      - plugin: "@gatewright/policies/no-node-ports"
      - plugin: "@gatewright/policies/pod-security"
  tenancy.example.com:
    plugins: [{ plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["team-*"] } }]
  quota.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config: { rules: [{ match: { names: [team-*] }, quota: { configmaps: 1, pods: 10 } }] }
`);
export type ConfigChange = (config: typeof configuration) => void;

/** Runs shell commands in the folder with the configuration file. */
export const run = (commands: string) => sh(commands, folder);

/** Writes the configuration file with a change. */
export function configure(change: ConfigChange = () => undefined): void {
  const config = structuredClone(configuration);
  change(config);
  writeFileSync(join(folder, "gatewright.yaml"), stringify(config));
}

/** Applies a change with kubectl, which neither checks it nor waits, like a GitOps tool. */
export async function applyManifests(change?: ConfigChange): Promise<void> {
  configure(change);
  await run("gatewright manifests | kubectl apply --server-side --force-conflicts -f -");
}

/** Installs, upgrades or rolls back the server. Returns once its webhooks are registered and no old replica is left. */
export async function install(change?: ConfigChange): Promise<void> {
  configure(change);
  await run("gatewright deploy");
}

/** Deploys a change after `applyManifests`. */
export async function takeOver(change?: ConfigChange): Promise<void> {
  configure(change);
  await run("gatewright deploy --take-over");
}

/** Deploys a change whose replicas never become ready, and checks the cause that the command shows. */
export async function expectStall(change: ConfigChange, cause = /the rollout is not complete/): Promise<void> {
  configure(change);
  await expectFailure("gatewright deploy --timeout 40", cause);
}

/** Checks that a command fails, and that its output matches. */
export async function expectFailure(command: string, message: RegExp): Promise<void> {
  const result = await run(command).catch((error: Error) => error);
  expect(result, command).to.be.an("error").with.property("message").that.matches(message);
}

/** Waits until a rollout is complete, and only its replicas can get reviews. */
export async function untilOldPodsHaveExited(): Promise<void> {
  await run(`kubectl rollout status deployment/gatewright --namespace ${namespace} --timeout 300s`);
  const listTerminating = `kubectl get pods --namespace ${namespace} --output jsonpath={..deletionTimestamp}`;
  await waitUntil(async () => (await run(listTerminating)) === "", {
    what: "the old Pods to exit",
    timeoutMs: 120_000,
  });
}
