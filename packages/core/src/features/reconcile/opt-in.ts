import { ConfigurationError, createIssue } from "../../diagnostics/errors.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import type { LoadedWebhook } from "../../webhook/loaded-plugin.ts";
import type { ControllerManagerOptions } from "./manager.ts";

const REASON = "because this server connects with a kubeconfig";
const ADVICE = "set leaderElection.namespace only if no other installation runs the plugin in this cluster";

/**
 * Returns whether `reconcile` handlers may run in the background, and warns about each one that a kubeconfig rules out.
 * Such a server is often a developer's copy of an installed one, whose work it would undo.
 *
 * @throws ConfigurationError instead of warning, with `registersWebhooks`: the cluster would depend on half a plugin
 */
export function checkReconcileOptIn(
  webhooks: readonly LoadedWebhook[],
  connection: ClusterConnection | undefined,
  options: Pick<ControllerManagerOptions, "reconcile" | "leaderElection">,
  registersWebhooks = false,
): boolean {
  if (options.reconcile === false) return false;
  if (!connection?.usesKubeconfig || options.leaderElection?.namespace !== undefined) return true;
  const reconciling = webhooks.flatMap(({ plugins }) => plugins).filter(({ reconcile }) => reconcile !== undefined);
  if (registersWebhooks && reconciling.length > 0) {
    throw new ConfigurationError(
      reconciling.map(({ name }) =>
        createIssue(
          "/registration",
          `cannot register plugin "${name}", which would not reconcile, ${REASON}; ${ADVICE}`,
        ),
      ),
    );
  }
  for (const { log } of reconciling) log.warn(`the plugin does not reconcile, ${REASON}; ${ADVICE}`);
  return false;
}
