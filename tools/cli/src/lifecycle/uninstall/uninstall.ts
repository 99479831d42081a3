import type { ClusterConnection, ClusterError } from "@gatewright/core";
import { formatError, getExitCode } from "@gatewright/server/program";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import { withProgress } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { findDependents } from "../dependents.ts";
import { describe } from "../own-objects.ts";
import { deleteObjects, readDeployment } from "./delete-objects.ts";
import { findMissingPermissions } from "./permissions.ts";
import { findOtherOwner, formatKept, formatPlan, listDeletions, planUninstall, type UninstallPlan } from "./plan.ts";
import type { NamedServer } from "./state.ts";

export interface UninstallOptions extends NamedServer {
  readonly yes?: boolean | undefined;
  readonly force?: boolean | undefined;
}

const NOTHING_DELETED = "nothing was deleted";

/** Deletes a server with its webhooks and keys. Stores no progress, so running it again finishes an interrupted run. */
export async function uninstall(
  terminal: Terminal,
  connection: ClusterConnection,
  server: UninstallOptions,
): Promise<void> {
  const installation = `${server.namespace}/${server.name}`;
  const plan = await withProgress(terminal, `reading the objects of ${installation}`, () =>
    planAndCheck(connection, server),
  ).catch((error: ClusterError) => {
    if (error.status !== 403) throw error;
    throw withOutcome(error, `${NOTHING_DELETED}. Run the command as a user who has this permission`);
  });
  const deletions = listDeletions(plan);
  const lines = deletions.length === 0 ? formatKept(plan.state, plan.managed) : formatPlan(plan, server);
  for (const line of lines) terminal.stdout.write(`${line}\n`);
  if (deletions.length === 0) return void terminal.stderr.write(`${installation} is not installed\n`);
  if (!server.yes) await confirm(terminal, `Uninstall ${installation}? [y/N] `);

  const run = { terminal, connection, server, plan };
  await readDeployment(run).catch((error: unknown) => {
    throw withOutcome(error, `${NOTHING_DELETED}. To uninstall it anyway, run the command again`);
  });
  await deleteObjects(run).catch((error: unknown) => {
    const remedy =
      "To finish it, run the command again. To keep the server, run gatewright deploy and gatewright register";
    throw withOutcome(error, `the uninstall is incomplete, and the webhooks may be unregistered. ${remedy}`);
  });
  for (const object of deletions) {
    const { finalizers = [] } = object.metadata;
    if (finalizers.length === 0) continue;
    terminal.stderr.write(
      `warning: ${describe(object)} stays until its finalizers are removed: ${finalizers.join(", ")}\n`,
    );
  }
  terminal.stderr.write(`${installation} is uninstalled\n`);
}

/** @throws CommandError if the server isn't ours to uninstall, if the cluster needs it, or if the user may not */
async function planAndCheck(connection: ClusterConnection, server: UninstallOptions): Promise<UninstallPlan> {
  const plan = await planUninstall(connection, server);
  const otherOwner = findOtherOwner(plan, server);
  if (otherOwner !== undefined) refuse([otherOwner], NOTHING_DELETED);
  if (listDeletions(plan).length === 0) return plan;
  if (!server.force) {
    const roles = [...plan.rbac, ...plan.managed];
    const dependents = await findDependents(connection, `${server.namespace}/${server.name}`, roles);
    refuse(dependents, `${NOTHING_DELETED}. To uninstall anyway, use --force`);
  }
  const missing = await findMissingPermissions(connection, plan);
  refuse(missing, `${NOTHING_DELETED}. Run the command as a user who has these permissions`);
  return plan;
}

function refuse(reasons: readonly string[], outcome: string): void {
  if (reasons.length > 0) throw new CommandError([...reasons, outcome].join("\n"), exitCodes.rejected);
}

function withOutcome(error: unknown, outcome: string): CommandError {
  return new CommandError(`${formatError(error)}\n${outcome}`, getExitCode(error));
}

async function confirm({ stdin, stderr, isTTY }: Terminal, question: string): Promise<void> {
  if (!isTTY.stdin) throw new CommandError(`${NOTHING_DELETED}. To confirm, use --yes`, exitCodes.wrongUsage);
  stderr.write(question);
  // A terminal sends one line at a time. Leaving the loop closes the input, so that the process can exit.
  for await (const line of stdin) {
    if (/^y(?:es)?$/i.test(Buffer.from(line).toString().trim())) return;
    break;
  }
  throw new CommandError(NOTHING_DELETED, exitCodes.rejected);
}
