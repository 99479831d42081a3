import type { ClusterConnection } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import type { RegistrationSettings } from "@gatewright/kubernetes";
import { compareRegistration, createRolloutCheck, DEPLOYMENTS } from "@gatewright/kubernetes/registration";
import { hashSources } from "@gatewright/server/config";
import { readRegistration } from "../arguments/read-registration.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { listConfigurations } from "./read-installation.ts";
import { type StatusRow, tryCheck } from "./status-row.ts";

const SUBJECT = "file";

/**
 * Compares the webhooks that a server has registered with its configuration file. Returns no rows for a manual
 * registration, which may be hand-written, or if nothing is registered yet, which has its own row.
 */
export function checkDifferences(
  terminal: Pick<Terminal, "cwd">,
  connection: ClusterConnection,
  { name, namespace, config }: { readonly name: string; readonly namespace: string; readonly config: string },
): Promise<StatusRow[]> {
  const toRow = (status: StatusRow["status"], details: string): StatusRow => ({ subject: SUBJECT, status, details });
  return tryCheck(SUBJECT, async () => {
    const registration = await readRegistration(terminal, config, namespace);
    const { settings, isSelfRegistering } = registration;
    if (!isSelfRegistering || settings.isDeploymentOptional || settings.namespace !== namespace) return [];
    if ((await listConfigurations(connection, settings.installation)).length === 0) return [];
    const sources = await hashSources(registration.inspected);
    const comparison = await compareRegistration(connection, { ...registration, sources });
    if (comparison.state === "failed") return [toRow("error", comparison.reason)];
    const { differences, warnings, isPending, scope } = comparison;
    if (isPending) return [];
    const warningRows = warnings.map((warning) => toRow("warning", warning));
    if (differences.length === 0) {
      return warnings.length > 0
        ? [...warningRows, toRow("warning", scope)]
        : [toRow("ok", `the registered plugins, rules and selectors match ${config}; ${scope}`)];
    }
    const deployment = await connection.get(DEPLOYMENTS, name, { namespace });
    const isRollingOut = createRolloutCheck({ ...settings, settleMs: 0 })(deployment).state === "waiting";
    const advice = isRollingOut
      ? "the server registers its webhooks after the rollout"
      : `unless a rollout has just finished, ${getDifferenceAdvice(settings)}`;
    const status = isRollingOut ? "warning" : "error";
    return [...[...differences, advice].map((details) => toRow(status, details)), ...warningRows];
  });
}

/** Returns where to look if a server has registered other webhooks than the file has. */
export function getDifferenceAdvice({ deployment, namespace }: RegistrationSettings): string {
  return (
    "check that the Pods' image and manifests come from this file. If the file reads environment variables, set them " +
    "as in the Pods, or in YAML, make those values the defaults. To list them, run " +
    `kubectl set env --list ${shellQuote(`deployment/${deployment}`)} --namespace ${shellQuote(namespace)}`
  );
}
