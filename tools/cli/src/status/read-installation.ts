import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import type { WebhookConfiguration } from "@gatewright/kubernetes";
import { belongsToInstallation, CONFIGURATIONS, DEPLOYMENTS } from "@gatewright/kubernetes/registration";
import type { Deployment } from "@gatewright/kubernetes-types/apps/v1";
import { CommandError, exitCodes } from "../terminal/errors.ts";

/**
 * Returns the Deployment of a server, and the selector of its Pods.
 *
 * @throws CommandError if the Deployment does not exist
 */
export async function readDeployment(
  connection: ClusterConnection,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): Promise<{ deployment: Deployment; labelSelector: string }> {
  const deployment = (await connection.get(DEPLOYMENTS, name, { namespace })) as Deployment | undefined;
  if (deployment === undefined) {
    const message = `Deployment ${namespace}/${name} does not exist: use -c FILE, or --namespace and --name`;
    throw new CommandError(message, exitCodes.rejected);
  }
  const { matchLabels = {} } = deployment.spec?.selector ?? {};
  const labels = Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`);
  return { deployment, labelSelector: labels.join(",") };
}

/** Lists the webhook configurations of an installation, such as `gatewright-system/gatewright`, or else of all. */
export async function listConfigurations(
  connection: ClusterConnection,
  installation?: string,
): Promise<(KubernetesObject & WebhookConfiguration)[]> {
  const labelSelector = "app.kubernetes.io/managed-by=gatewright";
  const lists = await Promise.all(
    Object.values(CONFIGURATIONS).map((resource) => connection.list(resource, { labelSelector })),
  );
  return lists
    .flatMap(({ items }) => items as (KubernetesObject & WebhookConfiguration)[])
    .filter((configuration) => belongsToInstallation(configuration, installation));
}
