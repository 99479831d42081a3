import { createRolloutCheck, findReplicaFailure } from "@gatewright/kubernetes/registration";
import type { Deployment } from "@gatewright/kubernetes-types/apps/v1";
import type { V1Pod } from "@kubernetes/client-node";
import { findServerContainer, getContainerStatus, isStarted, type PodClient } from "./pod-client.ts";
import { findLastError } from "./server-log.ts";
import type { StatusRow } from "./status-row.ts";

/**
 * Matches the reasons for which a starting Pod isn't ready. An `ok` from /readyz counts too, because the kubelet's next
 * probe will make the Pod ready.
 */
const STARTING_REASON = /^(?:ok$|ContainerCreating|PodInitializing|ContainersNotReady)/;

export function checkReplicas(
  deployment: Deployment,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): StatusRow {
  const settings = { deployment: name, namespace, isDeploymentOptional: false, settleMs: 0 };
  const rollout = createRolloutCheck(settings)(deployment);
  const { availableReplicas = 0 } = deployment.status ?? {};
  const subject = "replicas";
  // A Pod that can't be created is an error, like one that can't start, even while other replicas serve.
  const failure = findReplicaFailure(deployment);
  if (rollout.state === "complete") {
    const details = `${availableReplicas} replicas are available`;
    return failure
      ? { subject, status: "error", details: `${details}; ${failure}` }
      : { subject, status: "ok", details };
  }
  return { subject, status: availableReplicas > 0 && !failure ? "warning" : "error", details: rollout.reason };
}

/** Returns a row for a Pod that is not ready or was restarted. */
export async function checkPod(pod: V1Pod, podClient: PodClient): Promise<StatusRow[]> {
  const subject = `pod ${pod.metadata?.name}`;
  const { conditions = [] } = pod.status ?? {};
  const isReady = conditions.some((condition) => condition.type === "Ready" && condition.status === "True");
  const { restartCount = 0, state } = getContainerStatus(pod);
  const restarts = restartCount === 0 ? [] : [`${restartCount} restarts${describeLastExit(pod)}`];
  if (isReady) return restarts.map((details) => ({ subject, status: "warning", details }));
  const waiting = state?.waiting ?? conditions.find((condition) => condition.status === "False");
  const reason = isStarted(pod)
    ? await podClient.get(pod, "https", "readyz").catch((error: Error) => error.message)
    : [waiting?.reason, waiting?.message].filter(Boolean).join(": ");
  const isStarting = STARTING_REASON.test(reason);
  const summary = isStarting ? "starting" : reason || "waiting for a node";
  const details = [summary, ...restarts].join("; ");
  return [{ subject, status: isStarting && restartCount === 0 ? "warning" : "error", details }];
}

/** Returns why the container last exited, as a suffix for the restart count. */
function describeLastExit(pod: V1Pod): string {
  const terminated = getContainerStatus(pod).lastState?.terminated;
  if (terminated === undefined) return "";
  const { reason, exitCode, message = "" } = terminated;
  const limit = findServerContainer(pod)?.resources?.limits?.["memory"] ?? "its node";
  const cause =
    reason === "OOMKilled"
      ? `the container reached the memory limit of ${limit}; raise deployment.resources`
      : findLastError(message);
  return `, the last one after ${reason} (exit code ${exitCode})${cause ? `: ${cause}` : ""}`;
}
