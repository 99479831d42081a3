import { describeError } from "@gatewright/core/diagnostics";
import { formatDenial } from "@gatewright/core/review";
import type { WebhookCall } from "@gatewright/simulator";
import { formatPatch, isUndecided, type Place, type ReviewMessage } from "@gatewright/simulator/manifests";

/**
 * Converts the results for the Pods that a workload will create to messages about the workload.
 *
 * @param placeOf - returns the position of a field of the Pod in the workload
 * @param missing - plugins that failed only because they read objects that are not given
 */
export function toPodMessages(
  calls: readonly WebhookCall[],
  placeOf: (field: string) => Place,
  missing: ReadonlyMap<string, unknown> = new Map(),
): ReviewMessage[] {
  const common = { enforcement: "enforce", ofPods: true } as const;
  return calls
    .filter(({ uncertainty }) => uncertainty === undefined)
    .flatMap(({ outcome: { denials, errors, warnedBy = [], patch, changedBy = [] } }) => [
      ...denials
        // The controller tries again.
        .filter(({ retryAfterSeconds }) => retryAfterSeconds === undefined)
        .map((denial): ReviewMessage => {
          const result = isUndecided(denial) ? "cannot be reviewed" : "will be denied";
          const message = `the Pods ${result}: ${formatDenial(denial)}`;
          const place = placeOf(denial.field ?? "spec");
          return { ...common, kind: "warning", plugin: denial.plugin, message, place };
        }),
      ...[
        ...warnedBy.map(({ plugin, message }) => ({ plugin, message: `for the Pods: ${message}` })),
        ...errors
          .filter(({ plugin }) => !missing.has(plugin))
          .map(({ plugin, cause }) => {
            return { plugin, message: `the Pods cannot be reviewed: ${describeError(cause)}` };
          }),
      ].map((warning): ReviewMessage => ({ ...common, kind: "warning", ...warning, place: placeOf("spec") })),
      ...(patch.length === 0 ? [] : [formatPatch(patch)]).map((changes): ReviewMessage => {
        const message = `will change the Pods: ${changes}`;
        const place = placeOf("spec");
        return { ...common, kind: "change", plugin: changedBy.join(", "), message, place };
      }),
    ]);
}
