import { type ClusterConnection, type LabelSelector, matchesLabelSelector } from "@gatewright/core";
import type { RegistrationSettings } from "@gatewright/kubernetes";
import { belongsToInstallation, DEPLOYMENTS } from "@gatewright/kubernetes/registration";
import { selectorLabels } from "../manifests/objects/metadata.ts";
import { listConfigurations } from "../status/read-installation.ts";

/** One page is enough to find a Pod that isn't a webhook server. */
const MAX_PODS = 100;

/** Returns a warning if an application has Pods in the server's namespace. Returns undefined on any error. */
export async function findSharedNamespaceWarning(
  connection: ClusterConnection,
  settings: RegistrationSettings,
): Promise<string | undefined> {
  const pod = await findOtherPod(connection, settings).catch(() => undefined);
  if (pod === undefined) return undefined;
  const namespace = await connection.get("v1/namespaces", settings.namespace).catch(() => undefined);
  const matchLabels = selectorLabels({ name: settings.deployment });
  const deletionWarning = matchesLabelSelector({ matchLabels }, namespace?.metadata?.labels)
    ? " Deleting the manifests that labeled this Namespace deletes it, with all of its Pods and volume claims."
    : "";
  return (
    `namespace ${settings.namespace} has other Pods, such as ${pod}. By default, the webhooks don't review it.` +
    `${deletionWarning}\nTo move the server, uninstall it first, keeping the Namespace (see docs/uninstalling.md), and ` +
    "then install it in a dedicated namespace"
  );
}

/** Returns the name of a Pod in the server's namespace that belongs to no Gatewright installation. */
async function findOtherPod(
  connection: ClusterConnection,
  { namespace, deployment }: RegistrationSettings,
): Promise<string | undefined> {
  const labelSelector = "app.kubernetes.io/name!=gatewright";
  const pods = await connection.list("v1/pods", { namespace, labelSelector, limit: MAX_PODS });
  if (pods.items.length === 0) return undefined;
  // A hand-written Deployment has other labels, so recognize it by its name or its webhook configurations.
  const [deployments, configurations] = await Promise.all([
    connection.list(DEPLOYMENTS, { namespace }),
    listConfigurations(connection),
  ]);
  const isServer = (name = "") =>
    name === deployment ||
    configurations.some((configuration) => belongsToInstallation(configuration, `${namespace}/${name}`));
  const selectors = deployments.items
    .filter(({ metadata }) => isServer(metadata?.name))
    .map(({ spec }) => (spec as { selector: LabelSelector }).selector);
  const other = pods.items.find(
    ({ metadata }) => !selectors.some((selector) => matchesLabelSelector(selector, metadata?.labels ?? {})),
  );
  return other?.metadata?.name;
}
