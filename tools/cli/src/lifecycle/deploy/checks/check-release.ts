import type { KubernetesObject } from "@gatewright/core";
import { withProgress } from "../../../terminal/progress.ts";
import { describe, findTool } from "../../own-objects.ts";
import { listPods } from "../../wait-for-pods.ts";
import { applyObject, type Change, previewChanges } from "../apply.ts";
import type { Installed } from "../installed.ts";
import { listObsolete, withoutMounted } from "../obsolete.ts";
import { type Run, refuse, say } from "../run.ts";
import { assertValidWebhooks, findLosses } from "./check-webhooks.ts";
import { findConflicts } from "./conflicts.ts";
import { mergeNamespace } from "./namespace.ts";
import { mayDropPatches } from "./patches.ts";
import { findMissingPermissions } from "./permissions.ts";

export interface Changes {
  readonly manifests: readonly Change[];
  /** Listed before anything is applied, so that this run never deletes what a later one creates. */
  readonly obsolete: readonly KubernetesObject[];
  /** The part of `obsolete` that no ReplicaSet needs at the moment. */
  readonly unused: readonly KubernetesObject[];
}

/**
 * Runs all checks, and prints what will change. Writes nothing except a missing Namespace.
 *
 * @throws CommandError if the release must not be applied
 */
export async function checkRelease(run: Run, installed: Installed): Promise<Changes> {
  const { terminal, options } = run;
  refuse(findConflicts(run, installed));
  const changes = await withProgress(terminal, "checking the release", () => findChanges(run, installed));
  const needsTakeOver = options.takeOver !== true && mayDropPatches(installed, changes.manifests, changes.unused);
  for (const { object, warnings } of changes.manifests) {
    for (const warning of warnings) say(run, `warning: ${describe(object)}: ${warning}`);
  }
  const rows = changes.manifests
    .filter(({ action }) => action !== "unchanged")
    .map(({ action, object }) => `${action.padEnd(8)}${describe(object)}`);
  // A real run prints each deletion when it happens.
  if (options.dryRun || needsTakeOver) rows.push(...changes.unused.map((object) => `delete  ${describe(object)}`));
  terminal.stdout.write(`${rows.join("\n") || "all objects are up to date"}\n`);
  if (needsTakeOver) {
    refuse([
      "this installation was last applied with kubectl, so it may have an overlay's patches, which these changes would drop",
      "if it has none, run this command once with --take-over. Otherwise, keep applying the overlay",
    ]);
  }
  return changes;
}

async function findChanges(run: Run, installed: Installed): Promise<Changes> {
  const { connection, options, release } = run;
  await assertValidWebhooks(run);
  const obsolete = await listObsolete(run, installed);
  if (options.force !== true && installed.deployment !== undefined) {
    refuse(await findLosses(run, installed, obsolete), "nothing was changed. To deploy anyway, use --force");
  }
  // The later steps list Pods too, so find out now whether this user can.
  const [unused] = await Promise.all([withoutMounted(run, obsolete), listPods(connection, release.server)]);
  refuse(await findMissingPermissions(run, installed, obsolete));
  const manifests = withoutManaged(installed, await previewManifests(run, installed));
  refuse(findDeadlock(run, manifests));
  return { manifests, obsolete, unused };
}

/**
 * Leaves out the objects that Helm, Argo CD or Flux manages, because even an apply that changes nothing adds our mark.
 *
 * @throws CommandError if one of them would change
 */
function withoutManaged({ objects }: Installed, changes: readonly Change[]): Change[] {
  const getTool = ({ object }: Change) => findTool(objects.get(describe(object)));
  const tools = changes.filter(({ action }) => action !== "unchanged").flatMap((change) => getTool(change) ?? []);
  refuse(tools.map((tool) => `${tool}: change it there, with the output of gatewright manifests`));
  return changes.filter((change) => getTool(change) === undefined);
}

/** A dry run can't see into a missing namespace, so this creates it once everything else has passed. */
async function previewManifests(run: Run, installed: Installed): Promise<Change[]> {
  const { server } = run.release;
  const objects = run.release.objects.map((object) =>
    object.kind === "Namespace" ? mergeNamespace(object, installed) : object,
  );
  const changes = await previewChanges(run, installed, objects);
  const namespace = changes.find(({ object, action }) => object.kind === "Namespace" && action === "create");
  if (namespace === undefined) return changes;
  if (run.options.dryRun) {
    say(run, `the objects in ${server.namespace} are not checked, because that namespace doesn't exist yet`);
    return changes;
  }
  await applyObject(run, namespace.object);
  const outcome = `the API server rejected a dry run, so only ${describe(namespace.object)} was created`;
  return previewChanges(run, installed, objects, outcome);
}

/** Returns a reason if the server's webhooks block an object without which no new replica can start. */
function findDeadlock({ release }: Run, changes: readonly Change[]): string[] {
  const isNeeded = ({ kind, metadata }: KubernetesObject) =>
    kind === "Deployment" || (kind === "ConfigMap" && metadata?.name === release.server.configMapName);
  const blocked = changes.filter(({ object, action }) => action === "blocked" && isNeeded(object));
  if (blocked.length === 0) return [];
  const names = blocked.map(({ object }) => describe(object)).join(" and ");
  return [
    `the server is down, and its webhooks must review ${names}: run gatewright unregister, deploy again, and then run gatewright register`,
  ];
}
