import { ADD_CLUSTER_ADVICE, createIssue, type LocatedIssue, toJsonPointer } from "../../diagnostics/errors.ts";
import type { LoadedWebhook } from "../../webhook/loaded-plugin.ts";

/**
 * Returns the errors for a server that has no connection to a cluster: one error for each plugin that needs the
 * cluster.
 * @internal
 */
export function findMissingClusterIssues(webhooks: readonly LoadedWebhook[]): LocatedIssue[] {
  return webhooks.flatMap((webhook) =>
    webhook.plugins.flatMap(({ name, access, reconcile }, index) => {
      const resources = [...new Set([...access.reads.keys(), ...access.writes.keys()])];
      if (resources.length === 0 && reconcile === undefined) return [];
      const message = `plugin "${name}" needs a cluster for ${resources.join(", ") || "its Lease"}: ${ADD_CLUSTER_ADVICE}`;
      return createIssue(toJsonPointer("webhooks", webhook.name, "plugins", index), message);
    }),
  );
}
