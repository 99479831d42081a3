import { GatewrightError } from "../diagnostics/errors.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { toApiVersion } from "../k8s/resource.ts";
import { getAttributes, matchesRule, type RequestAttributes, type Rule } from "../k8s/rule.ts";
import type { Phase } from "../webhook/endpoint.ts";
import type { LoadedHook } from "../webhook/loaded-plugin.ts";
import { hasObjectLabel } from "../webhook/object-label.ts";
import type { RunningPlugin } from "../webhook/running-plugin.ts";

/** Events are the only resource that the API server serves in two API groups. */
const EVENT_GROUPS = ["", "events.k8s.io"];

/**
 * Returns a stand-in that always fails for each plugin that would have reviewed the request in another API version.
 * Because it runs like the plugin itself, the plugin's enforcement mode and exceptions apply to the error.
 *
 * @param unmatched - the plugins whose rules don't match the request
 */
export function findVersionMismatches(
  unmatched: readonly RunningPlugin[],
  phase: Phase,
  request: AdmissionRequest,
): RunningPlugin[] {
  const attributes = getAttributes(request);
  const { username = "" } = request.userInfo;
  return unmatched.flatMap((plugin) => {
    const rule = plugin[phase]?.exemptions
      .filter(({ usernames, objectLabel }) => !usernames.includes(username) && hasObjectLabel(request, objectLabel))
      .flatMap(({ rules }) => rules)
      .find((candidate) => matchesInAnyVersion(candidate, attributes));
    return rule === undefined ? [] : toFailingPlugin(plugin, phase, formatMismatch(rule, attributes));
  });
}

export function matchesInAnyVersion(rule: Rule, attributes: RequestAttributes): boolean {
  const isEvent = attributes.resource === "events" && EVENT_GROUPS.includes(attributes.group);
  const groups = isEvent ? EVENT_GROUPS : [attributes.group];
  return groups.some((group) => matchesRule({ ...rule, apiVersions: ["*"] }, { ...attributes, group }));
}

function formatMismatch(rule: Rule, request: RequestAttributes): string {
  const expected = toApiVersion(rule.apiGroups[0] ?? "", rule.apiVersions[0]);
  return (
    `the API server sent ${request.resource} as ${toApiVersion(request.group, request.version)}, but the plugin ` +
    `selects ${expected}: finish the rollout and run gatewright register, or, in a hand-written registration, ` +
    "list only that version, with matchPolicy: Equivalent"
  );
}

/** Returns a stand-in for a plugin, whose hook in this phase always fails with `GW_VERSION_MISMATCH`. */
export function toFailingPlugin(plugin: RunningPlugin, phase: Phase, message: string): RunningPlugin {
  const { hooks: _joined, ...hook } = plugin[phase] as LoadedHook;
  const handle = (): never => {
    throw new GatewrightError("GW_VERSION_MISMATCH", message);
  };
  return { ...plugin, [phase]: { ...hook, alwaysApply: false, handle } };
}
