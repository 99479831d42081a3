import { GatewrightError } from "../errors.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { getAttributes, matchesRule, type RequestAttributes, type Rule } from "../k8s/rule.ts";
import type { Phase } from "./endpoint.ts";
import type { LoadedHook, LoadedPlugin } from "./loaded-plugin.ts";
import { hasObjectLabel } from "./object-label.ts";

/** Events are the only resource that the API server serves in two API groups. */
const EVENT_GROUPS = ["", "events.k8s.io"];

/**
 * Returns a stand-in that always fails for each plugin that would have reviewed the request in another API version.
 * Because it runs like the plugin itself, the plugin's enforcement mode and exceptions apply to the error.
 *
 * @param unmatched - the plugins whose rules don't match the request
 */
export function findVersionMismatches(
  unmatched: readonly LoadedPlugin[],
  phase: Phase,
  request: AdmissionRequest,
): LoadedPlugin[] {
  const attributes = getAttributes(request);
  const { username = "" } = request.userInfo;
  return unmatched.flatMap((plugin) => {
    const hook = plugin[phase];
    const rule = hook?.exemptions
      .filter(({ usernames, objectLabel }) => !usernames.includes(username) && hasObjectLabel(request, objectLabel))
      .flatMap(({ rules }) => rules)
      .find((candidate) => matchesInAnyVersion(candidate, attributes));
    if (hook === undefined || rule === undefined) return [];
    return { ...plugin, [phase]: toFailingHook(hook, rule, attributes) };
  });
}

function matchesInAnyVersion(rule: Rule, attributes: RequestAttributes): boolean {
  const isEvent = attributes.resource === "events" && EVENT_GROUPS.includes(attributes.group);
  const groups = isEvent ? EVENT_GROUPS : [attributes.group];
  return groups.some((group) => matchesRule({ ...rule, apiVersions: ["*"] }, { ...attributes, group }));
}

function toFailingHook({ hooks: _joined, ...hook }: LoadedHook, rule: Rule, request: RequestAttributes): LoadedHook {
  const toApiVersion = (group = "", version = "") => (group === "" ? version : `${group}/${version}`);
  const expected = toApiVersion(rule.apiGroups[0], rule.apiVersions[0]);
  const message =
    `the API server sent ${request.resource} as ${toApiVersion(request.group, request.version)}, but the plugin ` +
    `selects ${expected}: finish the rollout and run gatewright register, or, in a hand-written registration, ` +
    "list only that version, with matchPolicy: Equivalent";
  return {
    ...hook,
    alwaysApply: false,
    handle() {
      throw new GatewrightError("GW_VERSION_MISMATCH", message);
    },
  };
}
