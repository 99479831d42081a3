import { isDeepStrictEqual } from "node:util";
import type { ClusterError, KubernetesObject } from "@gatewright/core";
import { createRolloutCheck, DEPLOYMENTS, getPodTemplate, isUnregistered } from "@gatewright/kubernetes/registration";
import { listRequiredObjects } from "../../manifests/plan-installation.ts";
import { checkPod } from "../../status/check-pods.ts";
import { connectToPods, getContainerStatus } from "../../status/pod-client.ts";
import { describe, findTool, getResource } from "../own-objects.ts";
import { listPods, waitWhile } from "../wait-for-pods.ts";
import { applyObject, type Change, previewChanges } from "./apply.ts";
import type { Installed } from "./installed.ts";
import { hasMark } from "./mark.ts";
import { fail, type Run } from "./run.ts";

export function readDeployment({ connection, release: { server } }: Run): Promise<KubernetesObject | undefined> {
  return connection.get(DEPLOYMENTS, server.name, { namespace: server.namespace });
}

/** @throws CommandError if the Deployment has another owner or version now. Scaling it is no such change */
export function assertUnchanged(current: KubernetesObject | undefined, expected: KubernetesObject | undefined): void {
  const identify = (deployment: KubernetesObject | undefined) =>
    deployment && [deployment.metadata?.uid, getPodTemplate(deployment), hasMark(deployment), findTool(deployment)];
  if (isDeepStrictEqual(identify(current), identify(expected))) return;
  fail("somebody else has changed or deleted the Deployment, so this run stops. When they're done, deploy again");
}

/** @throws CommandError after `gatewright unregister`, so that a pipeline can't overrule the person on call */
export function assertNotUnregistered(deployment: KubernetesObject | undefined): void {
  if (!isUnregistered(deployment)) return;
  fail(
    "the server is rolled out, but nothing is enforced, because somebody ran gatewright unregister",
    "when the emergency is over, run gatewright register",
  );
}

/** Applies all objects that aren't blocked, and returns the Deployment. */
export async function startRollout(
  run: Run,
  installed: Installed,
  changes: readonly Change[],
): Promise<KubernetesObject | undefined> {
  assertUnchanged(await readDeployment(run), installed.deployment);
  let deployment: KubernetesObject | undefined;
  for (const { object } of changes.filter(({ action }) => action !== "blocked")) {
    const applied = await applyOrFail(run, object);
    if (object.kind === "Deployment") deployment = applied;
  }
  return deployment;
}

/** @throws CommandError with the cause, if the rollout isn't complete at the timeout */
export async function waitForNewReplicas(
  run: Run,
  applied: KubernetesObject | undefined,
  advice: readonly string[],
): Promise<void> {
  const { terminal, connection, options, release } = run;
  const checkRollout = createRolloutCheck({ ...release.registration.settings, settleMs: 0 });
  const stall = await wait(run, async () => {
    const deployment = await readDeployment(run);
    assertUnchanged(deployment, applied);
    const rollout = checkRollout(deployment);
    if (rollout.state === "complete") return undefined;
    if (rollout.state === "leaving") fail(`${rollout.reason}, so no replica can start`);
    const pods = await listPods(connection, release.server);
    const states = new Set(pods.flatMap((pod) => getContainerStatus(pod).state?.waiting?.reason ?? []));
    return [rollout.reason, ...states, ...(await findMissingObjects(run))].join("; ");
  });
  if (stall === undefined) return;
  const podClient = await connectToPods(terminal, options);
  const rows = await Promise.all((await listPods(connection, release.server)).map((pod) => checkPod(pod, podClient)));
  fail(
    `the rollout is not complete after ${options.timeout} s: ${stall}`,
    ...rows.flat().map(({ subject, details }) => `  ${subject}: ${details}`),
    ...advice,
  );
}

/** Applies the objects that the server's webhooks blocked while it was down. */
export async function applyBlocked(
  run: Run,
  installed: Installed,
  objects: readonly KubernetesObject[],
): Promise<void> {
  // The API server needs a moment to reach the new replicas.
  await wait(run, async () => {
    const changes = await previewChanges(run, installed, objects, "all other objects are applied");
    return changes.some(({ action }) => action === "blocked") ? "waiting until the webhooks respond" : undefined;
  });
  for (const object of objects) await applyOrFail(run, object);
}

/** A terminating replica still serves, with the old rules, and needs its old permissions. */
export async function waitForOldReplicas(run: Run): Promise<void> {
  const leftover = await wait(run, async () => {
    const pods = await listPods(run.connection, run.release.server);
    const old = pods.find(({ metadata }) => metadata?.deletionTimestamp !== undefined);
    return old && `Pod ${old.metadata?.name} is still terminating`;
  });
  if (leftover === undefined) return;
  fail(`the webhooks are registered, but ${leftover}, and may apply the old rules. To finish, deploy again`);
}

function wait({ terminal, options }: Run, findReason: () => Promise<string | undefined>): Promise<string | undefined> {
  return waitWhile(terminal, performance.now() + options.timeout * 1_000, findReason);
}

function applyOrFail(run: Run, object: KubernetesObject): Promise<KubernetesObject> {
  return applyObject(run, object).catch(({ message }: ClusterError) =>
    fail(`cannot apply ${describe(object)}: ${message}`, "the release is partly applied. To finish, deploy again"),
  );
}

/** Names the missing Secrets and ConfigMaps, because for a volume, the Pod's status only says ContainerCreating. */
async function findMissingObjects({ connection, release: { server } }: Run): Promise<string[]> {
  const { namespace } = server;
  const checks = listRequiredObjects(server).map(async (required) => {
    const [kind = "", name = ""] = required.split(" ");
    // This is only a hint, and the user may not be allowed to read Secrets.
    const isMissing = await connection.get(getResource({ kind }), name, { namespace }).then(
      (object) => object === undefined,
      () => false,
    );
    return isMissing ? [`the Pods need ${kind} ${namespace}/${name}: create it`] : [];
  });
  return (await Promise.all(checks)).flat();
}
