import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { type ClusterConnection, ConfigurationError, type KubernetesObject } from "@gatewright/core";
import { getDeployment } from "./deployment.ts";
import type { RegistrationSettings } from "./registration-settings.ts";

const SERVICE_ACCOUNT_DIR = "/var/run/secrets/kubernetes.io/serviceaccount";

interface ReplicaError {
  readonly code: "terminating" | "not-a-replica";
  readonly message: string;
}

/**
 * Returns why the API server cannot call this server through the Service, or undefined if it can.
 * Such a server must not register its webhooks.
 */
export async function getReplicaError(
  connection: Pick<ClusterConnection, "get">,
  { namespace, deployment, isDeploymentOptional, clientConfig }: RegistrationSettings,
  pod: string,
): Promise<ReplicaError | undefined> {
  // There's nothing to check if the server needs no Deployment, or if the API server calls it by URL.
  if (isDeploymentOptional || clientConfig.service === undefined) return undefined;
  const ownPod = await connection.get("v1/pods", pod, { namespace });
  // A terminating Pod may still run an old version during its preStop hook, but the Deployment no longer counts it.
  if (ownPod?.metadata?.deletionTimestamp !== undefined) {
    return { code: "terminating", message: "this server's pod is being deleted" };
  }
  const isReplica = getControllerName(ownPod) !== undefined;
  // With `hostNetwork`, the server may not know its Pod's name, so a mounted service account is enough.
  if (isReplica || (ownPod === undefined && existsSync(SERVICE_ACCOUNT_DIR))) return undefined;
  // For example, a server on a laptop has the cluster's configuration file, or the pod's labels were changed.
  return { code: "not-a-replica", message: `this server is not a pod of Deployment ${namespace}/${deployment}` };
}

/**
 * Rejects a workload other than the server's Deployment, because its replicas would mistake every shutdown for an
 * uninstall, and delete the webhooks. Skips the check if a read fails.
 *
 * @throws ConfigurationError if the Pod has another controller, and the Deployment is missing or has been taken over
 */
export async function checkWorkload(
  connection: Pick<ClusterConnection, "get">,
  settings: RegistrationSettings,
  pod: string,
): Promise<void> {
  const { namespace, deployment, installation, clientConfig } = settings;
  if (clientConfig.service === undefined) return;
  const [ownPod, liveDeployment] = await Promise.all([
    connection.get("v1/pods", pod, { namespace }),
    getDeployment(connection, settings),
  ]).catch(() => []);
  const controller = getControllerName(ownPod);
  if (controller === undefined) return;
  const { labels = {}, annotations = {} } = ownPod?.metadata ?? {};
  // A replica's Deployment is missing after `kubectl delete --cascade=orphan`, and during a restore.
  if (controller === `${deployment}-${labels["pod-template-hash"]}`) return;
  // Argo Rollouts and Flagger run a copy of the Deployment's Pod template, and scale the Deployment to 0.
  let reason: string;
  if ("rollouts-pod-template-hash" in labels) reason = `Pod ${pod} belongs to an Argo Rollout`;
  else if ("flagger-id" in annotations) reason = `Pod ${pod} belongs to Flagger's copy of one`;
  else if (liveDeployment === undefined) reason = `Deployment ${installation} does not exist`;
  else return;
  const message =
    `automatic registration requires the server to run in a Deployment, but ${reason}: ` +
    "set deployment.name to the Deployment that runs this server and update the RBAC rules, " +
    "or register the webhooks yourself: set registration: false in a configuration file, or omit the option in serve()";
  throw new ConfigurationError([{ code: "GW_CONFIG_INVALID", pointer: "/registration", message }]);
}

/** Returns the name of the object that controls a Pod, such as its ReplicaSet. */
export function getControllerName(pod: KubernetesObject | undefined): string | undefined {
  return pod?.metadata?.ownerReferences?.find(({ controller }) => controller === true)?.name;
}

/**
 * Returns the name of the pod in which this server runs, from the token of the pod's service account.
 *
 * @param tokenFile - path of the token of the pod's service account
 * @param host - returned if there is no such token
 */
export function getPodName(tokenFile = `${SERVICE_ACCOUNT_DIR}/token`, host = hostname()): string {
  try {
    // Prefer the token to the hostname, which the kubelet truncates to 63 characters (`GeneratePodHostNameAndDomain` in
    // pkg/kubelet), and which is the node's with `hostNetwork`.
    const [, payload = ""] = readFileSync(tokenFile, "utf8").split(".");
    const claims = JSON.parse(Buffer.from(payload, "base64url").toString());
    return claims["kubernetes.io"].pod.name || host;
  } catch {
    return host;
  }
}
