import { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { DEPLOYMENTS, getPodTemplate, setUnregistered } from "@gatewright/kubernetes/registration";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import { createProgressCounter, withProgress } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { deleteObject, describe, findTool } from "../own-objects.ts";
import { listPods, waitWhile } from "../wait-for-pods.ts";
import { formatKept, listOwnConfigurations, type UninstallPlan } from "./plan.ts";
import { isApproval, type NamedServer, readState } from "./state.ts";

/** The number of concurrent calls to the API server. */
export const CONCURRENCY = 10;

/** How many approvals are deleted between two checks for a new installation. */
const BATCH_SIZE = 100;

/** How long an API server may keep calling a deleted webhook. */
const UNLOAD_MS = 10_000;

const POD_TIMEOUT_MS = 300_000;

interface Run {
  readonly terminal: Terminal;
  readonly connection: ClusterConnection;
  readonly server: NamedServer;
  readonly plan: UninstallPlan;
}

/** Deletes the objects of a plan, and those that the server has written since it was made. */
export async function deleteObjects(run: Run): Promise<void> {
  const { terminal, connection, server, plan } = run;
  await withProgress(terminal, "deleting the webhooks", async (showProgress) => {
    await removeWebhooks(run);
    for (const object of plan.workload) {
      showProgress(`deleting ${describe(object)}`);
      await readDeployment(run);
      await remove(run, object);
    }
  });
  // A replica that still runs could write its key or its webhooks again.
  await waitForPods(run);
  await removeWebhooks(run);
  const found = [...plan.configurations, ...plan.workload, ...plan.rbac, ...plan.managed];
  const state = await readState(connection, server, found);
  // Keep what the list promised to keep, even if the other server has gone since.
  const listed = new Set(plan.state.objects.map(describe));
  const promised = new Set(plan.state.kept.map(({ object }) => describe(object)));
  const isKept = (object: KubernetesObject): boolean =>
    promised.has(describe(object)) ||
    (plan.state.neighbour !== undefined && object.kind !== "Secret" && !listed.has(describe(object)));
  const objects = state.objects.filter((object) => !isKept(object));
  const announced = new Set(formatKept(plan.state, []));
  const neighbour = plan.state.neighbour ?? state.neighbour;
  for (const line of formatKept({ ...state, otherSecrets: [], neighbour }, [])) {
    if (!announced.has(line)) terminal.stdout.write(`${line}\n`);
  }
  // Approvals go first, because after an interruption, only the other objects show that they're this server's.
  await removeApprovals(run, objects.filter(isApproval));
  await removeInOrder(
    run,
    "keys and Leases",
    objects.filter((object) => !isApproval(object)),
  );
  await removeInOrder(run, "roles and bindings", plan.rbac);
}

/**
 * Returns the Deployment that the plan lists, or undefined once it's gone.
 *
 * @throws CommandError if somebody has changed or recreated it
 */
export async function readDeployment({ connection, server, plan }: Run): Promise<KubernetesObject | undefined> {
  const current = await connection.get(DEPLOYMENTS, server.name, { namespace: server.namespace });
  // Ignore the number of replicas, which an autoscaler changes.
  const identify = (deployment: KubernetesObject | undefined): unknown[] => [
    deployment?.metadata.uid,
    getPodTemplate(deployment),
    findTool(deployment),
  ];
  if (current === undefined || isDeepStrictEqual(identify(current), identify(plan.deployment))) return current;
  throw new CommandError(`somebody else has changed or recreated ${describe(current)}`, exitCodes.rejected);
}

/** Deletes the webhook configurations, which could block the other deletions, and keeps the server from restoring them. */
async function removeWebhooks(run: Run): Promise<void> {
  const { connection, server } = run;
  const deployment = await readDeployment(run);
  // Pass the Deployment that was checked, so that its uid protects a newer one.
  const checked = { ...connection, get: () => Promise.resolve(deployment) };
  // If the server's own webhook blocks this, deleting the Deployment stops the server instead.
  await setUnregistered(checked, { namespace: server.namespace, deployment: server.name }, true).catch(
    (error: Error) => {
      if (!isWebhookError(error)) throw error;
    },
  );
  const configurations = await listOwnConfigurations(connection, server);
  await readDeployment(run);
  for (const configuration of configurations) await deleteObject(connection, configuration);
}

/** Deletes an object. Retries for a while if a webhook is in the way, because it may be one that was just deleted. */
async function remove(run: Run, object: KubernetesObject): Promise<void> {
  let deadline: number | undefined;
  for (;;) {
    try {
      return await deleteObject(run.connection, object);
    } catch (error) {
      // Start the clock here, because the first call can take a webhook's whole timeout.
      deadline ??= performance.now() + UNLOAD_MS;
      if (!isWebhookError(error as Error) || performance.now() > deadline) throw error;
    }
    await delay(250);
    await removeWebhooks(run);
  }
}

function isWebhookError({ message }: Error): boolean {
  return /failed calling webhook "|admission webhook "[^"]+" denied/.test(message);
}

async function waitForPods(run: Run): Promise<void> {
  const reason = await waitWhile(run.terminal, performance.now() + POD_TIMEOUT_MS, async () => {
    await readDeployment(run);
    const [pod] = await listPods(run.connection, run.server);
    return pod && `Pod ${run.server.namespace}/${pod.metadata?.name} is still running`;
  });
  if (reason === undefined) return;
  const message = `${reason} after ${POD_TIMEOUT_MS / 1_000} s. If it isn't terminating, delete it and its ReplicaSet`;
  throw new CommandError(message, exitCodes.rejected);
}

function removeInOrder(run: Run, what: string, objects: readonly KubernetesObject[]): Promise<void> {
  return withProgress(run.terminal, `deleting the ${what}`, async () => {
    for (const object of objects) {
      await readDeployment(run);
      await remove(run, object);
    }
  });
}

function removeApprovals(run: Run, approvals: readonly KubernetesObject[]): Promise<void> {
  return withProgress(run.terminal, `deleting ${approvals.length} approvals`, async (showProgress) => {
    const count = createProgressCounter((deleted) =>
      showProgress(`deleted ${deleted} of ${approvals.length} approvals`),
    );
    for (let start = 0; start < approvals.length; start += BATCH_SIZE) {
      await readDeployment(run);
      await Readable.from(approvals.slice(start, start + BATCH_SIZE)).forEach(
        (approval: KubernetesObject) => remove(run, approval).then(count),
        { concurrency: CONCURRENCY },
      );
    }
  });
}
