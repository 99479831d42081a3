import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import type { RegistrationSettings } from "./registration-settings.ts";
import type { Pod } from "./service.ts";

/** The resource key of Deployments. @internal */
export const DEPLOYMENTS = "apps/v1/deployments";

/** The state of the server's Deployment. @internal */
export type Rollout =
  /** All replicas that serve are ready, and have the newest template. */
  | { readonly state: "complete" }
  | { readonly state: "waiting"; readonly reason: string }
  /** The Deployment is missing, being deleted or scaled to 0. No replica will serve. */
  | { readonly state: "leaving"; readonly reason: string };

interface Deployment extends KubernetesObject {
  spec?: { replicas?: number; strategy?: { type?: string } };
  status?: {
    observedGeneration?: number;
    replicas?: number;
    updatedReplicas?: number;
    availableReplicas?: number;
    readyReplicas?: number;
    conditions?: readonly { type?: string; status?: string; reason?: string; message?: string }[];
  };
}

export function getDeployment(
  connection: Pick<ClusterConnection, "get">,
  { deployment, namespace }: Pick<RegistrationSettings, "deployment" | "namespace">,
): Promise<KubernetesObject | undefined> {
  return connection.get(DEPLOYMENTS, deployment, { namespace });
}

/** Returns `spec.template` of a Deployment. @internal */
export function getPodTemplate(deployment: KubernetesObject | undefined): Pod | undefined {
  return (deployment as { spec?: { template?: Pod } } | undefined)?.spec?.template;
}

/**
 * Creates a function that returns the state of the server's rollout, by rules similar to those of `kubectl rollout
 * status`. A rollout is complete only after `settleSeconds`, because kube-proxy can still send requests to old Pods.
 * If the function also gets the Service, it waits again after the Service is recreated, because kube-proxy doesn't
 * route a new cluster IP immediately.
 *
 * @param now - returns the time of a monotonic clock, in milliseconds
 * @internal
 */
export function createRolloutCheck(
  settings: Pick<RegistrationSettings, "deployment" | "namespace" | "isDeploymentOptional" | "settleMs">,
  now: () => number = () => performance.now(),
): (deployment: KubernetesObject | undefined, service?: KubernetesObject) => Rollout {
  const label = `${settings.namespace}/${settings.deployment}`;
  // The last complete rollout, and when it was first seen.
  let lastComplete: { id: string; since: number } | undefined;
  return (deployment, service) => {
    if (deployment === undefined && settings.isDeploymentOptional) return { state: "complete" };
    const rollout = getRolloutStatus(deployment, label);
    const { uid, generation } = deployment?.metadata ?? {};
    if (rollout.state !== "complete") {
      lastComplete = undefined;
      return rollout;
    }
    const id = `${uid} ${generation} ${service?.metadata?.uid}`;
    if (lastComplete?.id !== id) lastComplete = { id, since: now() };
    if (now() - lastComplete.since >= settings.settleMs) return rollout;
    const reason = "the rollout is complete; waiting for settleSeconds, until kube-proxy has updated its routes";
    return { state: "waiting", reason };
  };
}

/**
 * Returns the state of a Deployment's rollout, without waiting for `settleSeconds`.
 *
 * @param label - the Deployment's name in messages
 */
export function getRolloutStatus(object: KubernetesObject | undefined, label: string): Rollout {
  // The rules are those of kubectl/pkg/polymorphichelpers.
  const leaving = (reason: string): Rollout => ({ state: "leaving", reason });
  const waiting = (reason: string): Rollout => ({ state: "waiting", reason });
  if (object === undefined) return leaving(`Deployment ${label} does not exist`);
  const { metadata, spec, status = {} } = object as Deployment;
  if (metadata?.deletionTimestamp !== undefined) return leaving(`Deployment ${label} is being deleted`);
  const desired = spec?.replicas ?? 1;
  if (desired === 0) return leaving(`Deployment ${label} is scaled to 0`);
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status;
  if ((status.observedGeneration ?? 0) < (metadata?.generation ?? 0)) {
    return waiting(`Deployment ${label} was changed, and the rollout has not started yet`);
  }
  const failure = findReplicaFailure(object);
  const cause = failure === undefined ? "" : `; ${failure}`;
  if (replicas > updatedReplicas) {
    return waiting(`${replicas - updatedReplicas} old replicas of Deployment ${label} are still running${cause}`);
  }
  if (availableReplicas >= desired && updatedReplicas >= desired) return { state: "complete" };
  const hasGivenUp = status.conditions?.some(({ reason }) => reason === "ProgressDeadlineExceeded");
  // Unlike kubectl, accept a stalled rollout, as long as only new replicas are left and one of them is available.
  if (availableReplicas > 0 && hasGivenUp === true) return { state: "complete" };
  return waiting(`${availableReplicas} of ${desired} replicas of Deployment ${label} are available${cause}`);
}

/**
 * Returns why a Deployment can't create or delete a Pod, such as a full ResourceQuota. No Pod shows that error.
 * @internal
 */
export function findReplicaFailure(deployment: KubernetesObject): string | undefined {
  const { conditions = [] } = (deployment as Deployment).status ?? {};
  const failure = conditions.find(({ type, status }) => type === "ReplicaFailure" && status === "True");
  // The denial of another webhook can have several lines.
  return failure && `${failure.reason}: ${failure.message}`.replaceAll(/\s+/g, " ").trim();
}

/** How much of `generateName` a name keeps (`MaxGeneratedNameLength` in apiserver/pkg/storage/names). */
const MAX_NAME_PREFIX_LENGTH = 58;

/**
 * Returns whether a pod belongs to a rollout that is not complete yet, so that old replicas still serve.
 *
 * @param replicaSet - the pod's owner, if known. A long pod name can lack the hash that tells ReplicaSets apart
 */
export function isRollingOut(deployment: KubernetesObject, pod: string, replicaSet?: string): boolean {
  const { conditions = [] } = (deployment as Deployment).status ?? {};
  const { reason, message = "" } = conditions.find(({ type }) => type === "Progressing") ?? {};
  // The message names the newest ReplicaSet: `ReplicaSet "gatewright-5b68cbd97d" is progressing.` Without a message,
  // every pod counts as new.
  const [, newestReplicaSet = ""] = /"(.+)"/.exec(message) ?? [];
  const isNew =
    replicaSet?.startsWith(newestReplicaSet) ?? pod.startsWith(newestReplicaSet.slice(0, MAX_NAME_PREFIX_LENGTH));
  // The controller keeps this reason even if replicas fail after the rollout
  // (kubernetes/pkg/controller/deployment/progress.go).
  return reason !== "NewReplicaSetAvailable" && isNew;
}

/**
 * How long a terminating replica waits for its replacement. Keep this short: deleting a namespace takes at least half
 * of the longest `terminationGracePeriodSeconds`, even if all Pods have exited.
 * @internal
 */
export const REPLACEMENT_TIMEOUT_SECONDS = 60;
const MIN_POLL_MS = 100;
const MAX_POLL_MS = 5_000;

/**
 * Waits until another replica is ready, if this server's pod is being deleted. Otherwise, no replica would respond
 * after the deletion of all pods.
 */
export async function waitForOtherReplica(
  connection: Pick<ClusterConnection, "get">,
  { deployment, namespace, settleMs }: RegistrationSettings,
  pod: string,
): Promise<void> {
  const ownPod = await connection.get("v1/pods", pod, { namespace });
  if (ownPod?.metadata?.deletionTimestamp === undefined) return;
  const deadline = performance.now() + REPLACEMENT_TIMEOUT_SECONDS * 1_000;
  const intervalMs = Math.min(Math.max(settleMs / 2, MIN_POLL_MS), MAX_POLL_MS);
  // Require two successful checks in a row: the status can be stale, and kube-proxy takes a few seconds to route
  // requests to a new replica.
  let successfulChecks = 0;
  while (successfulChecks < 2 && performance.now() < deadline) {
    await delay(intervalMs);
    try {
      const liveDeployment = await connection.get(DEPLOYMENTS, deployment, { namespace });
      if (getRolloutStatus(liveDeployment, deployment).state === "leaving") return;
      const { spec, status } = liveDeployment as Deployment;
      const { replicas = 0, readyReplicas = 0 } = status ?? {};
      // Such a rollout creates no Pod until this one has exited. After an eviction, `replicas` counts the replacement.
      if (spec?.strategy?.type === "Recreate" && replicas === 0) return;
      successfulChecks = readyReplicas > 0 ? successfulChecks + 1 : 0;
    } catch (error) {
      // Stop waiting during an uninstall, which can delete the server's Role first.
      if ((error as { status?: number }).status === 403) return;
      successfulChecks = 0;
    }
  }
}

/** Annotation that `gatewright unregister` sets to `true` on the Deployment, so that its servers register nothing. */
const UNREGISTERED_ANNOTATION = "gatewright.dev/unregistered";

/**
 * Returns whether `gatewright unregister` has marked the server's Deployment, so that no replica registers again.
 * @internal
 */
export function isUnregistered(deployment: KubernetesObject | undefined): boolean {
  return deployment?.metadata?.annotations?.[UNREGISTERED_ANNOTATION] === "true";
}

/**
 * Stops the servers of a Deployment from registering their webhooks, or allows it again.
 *
 * @returns false if the Deployment does not exist
 * @internal
 */
export async function setUnregistered(
  connection: Pick<ClusterConnection, "get" | "apply">,
  { deployment: name, namespace }: Pick<RegistrationSettings, "deployment" | "namespace">,
  shouldUnregister: boolean,
): Promise<boolean> {
  const liveDeployment = await connection.get(DEPLOYMENTS, name, { namespace });
  if (liveDeployment === undefined) return false;
  if (isUnregistered(liveDeployment) === shouldUnregister) return true;
  // Include the uid, so that the apply can't recreate a Deployment that was deleted in the meantime.
  const { uid } = liveDeployment.metadata ?? {};
  const metadata = { name, namespace, uid, annotations: { [UNREGISTERED_ANNOTATION]: String(shouldUnregister) } };
  const object = { apiVersion: "apps/v1", kind: "Deployment", metadata } as KubernetesObject;
  await connection.apply(DEPLOYMENTS, object, { fieldManager: "gatewright-cli" });
  return true;
}
