import type { PatchOperation } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { formatDenial } from "@gatewright/core/review";
import { redactPatch } from "@gatewright/inspector";
import { formatPatch } from "@gatewright/simulator/manifests";
import type { RecordedRequest } from "./read-requests.ts";
import { isSecret, type PolicyMessage, type PolicyResult } from "./replay-policy.ts";

/** The effect of a policy change on a request. */
export type Effect = "newlyDenied" | "newlyAllowed" | "changed" | "unknown";

/** Requests on which a policy change has the same effect, by the same plugin and in the same namespace. */
export interface ReplayGroup {
  readonly effect: Effect;
  readonly plugin: string;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  readonly requests: number;
  /** At most three, with different objects or messages. */
  readonly examples: readonly ReplayExample[];
}

export interface ReplayExample {
  /** `reviews.jsonl:17` */
  readonly place: string;
  readonly operation: string;
  /** `pods/exec` */
  readonly resource: string;
  readonly name: string;
  readonly user: string;
  readonly message: string;
}

/** The effects of a policy change on recorded requests. */
export interface ReplayReport extends Readonly<Record<Effect, number>> {
  readonly requests: number;
  /** Requests with several effects are in several groups. */
  readonly groups: readonly ReplayGroup[];
  readonly notes: readonly string[];
}

/** The effect of a policy change on one request, with the reasons by plugin. */
export interface Difference {
  readonly effect: Effect;
  readonly messages: readonly Pick<PolicyMessage, "plugin" | "message">[];
}

/**
 * Returns the difference between two results for the same request. Undefined if they are the same.
 *
 * @param isChanged - whether the new configuration has other settings for a plugin
 */
export function compareResults(
  request: RecordedRequest,
  before: PolicyResult,
  after: PolicyResult,
  isChanged: (plugin: string) => boolean,
): Difference | undefined {
  const difference = findDifference(request, before, after, isChanged);
  const unsure = new Set([...before.unsure, ...after.unsure]);
  const isDenied = after.messages.some(
    ({ kind, enforcement, plugin }) => kind === "denial" && enforcement === "enforce" && !unsure.has(plugin),
  );
  const doubtful = [...unsure].filter(
    (name) => isChanged(name) || difference?.messages.some(({ plugin }) => plugin === name),
  );
  if (isDenied || doubtful.length === 0) return difference;
  const message = "reads a value that was redacted from the recording, such as Secret data";
  return { effect: "unknown", messages: doubtful.map((plugin) => ({ plugin, message })) };
}

function findDifference(
  { reviews }: RecordedRequest,
  before: PolicyResult,
  after: PolicyResult,
  isChanged: (plugin: string) => boolean,
): Difference | undefined {
  const ofKind = ({ messages }: PolicyResult, kind: string) =>
    messages.filter((message) => message.kind === kind && message.enforcement === "enforce");
  if (before.result !== after.result) {
    if (before.result === "unknown" || after.result === "unknown") {
      return toUnknown(before, after);
    }
    return after.result === "denied"
      ? { effect: "newlyDenied", messages: ofKind(after, "denial").map(withField) }
      : { effect: "newlyAllowed", messages: ofKind(before, "denial").map(withField) };
  }
  if (after.result === "unknown") return toUnknown(before, after);
  if (after.result === "denied") return undefined;
  const messages = [
    ...without(before.messages, after.messages).map((message) => describe(message, "no longer")),
    ...without(after.messages, before.messages).map((message) => describe(message, "now")),
  ];
  const lost = without(before.patch, after.patch);
  const added = without(after.patch, before.patch);
  if (lost.length + added.length > 0) {
    const format = (patch: readonly PatchOperation[]) =>
      formatPatch(redactPatch(patch, isSecret(reviews[0].request)) as PatchOperation[]);
    const message = [
      ...(lost.length > 0 ? [`no longer changes ${format(lost)}`] : []),
      ...(added.length > 0 ? [`now changes ${format(added)}`] : []),
    ].join("; ");
    // A patch does not tell which plugin has made each change.
    const plugins = [...new Set([...before.changedBy, ...after.changedBy])];
    const changed = plugins.filter(isChanged);
    messages.push({ plugin: (changed.length > 0 ? changed : plugins).join(", "), message });
  }
  return messages.length === 0 ? undefined : { effect: "changed", messages };
}

function toUnknown(before: PolicyResult, after: PolicyResult): Difference {
  const unknown = [...before.messages, ...after.messages].filter(({ kind }) => kind === "unknown");
  const unique = new Map(unknown.map((message) => [`${message.plugin} ${message.message}`, message]));
  return { effect: "unknown", messages: [...unique.values()] };
}

/** Returns the items of a list that another list does not have. */
function without<T>(list: readonly T[], others: readonly T[]): T[] {
  return list.filter((item) => !others.some((other) => isEqualData(item, other)));
}

const withField = ({ plugin, message, field }: PolicyMessage) => {
  return { plugin, message: formatDenial({ message, ...(field !== undefined && { field }) }) };
};

function describe(found: PolicyMessage, when: string): Pick<PolicyMessage, "plugin" | "message"> {
  const { kind, enforcement } = found;
  const { plugin, message } = withField(found);
  const verb = { denial: "denies", warning: "warns", change: "changes", unknown: "fails" }[kind];
  const level = enforcement === "enforce" ? "" : ` (enforcement: ${enforcement})`;
  return { plugin, message: `${when} ${verb}${level}: ${message}` };
}

const MAX_EXAMPLES = 3;

/** Creates the report of a replay. `add` counts the effect on one request. */
export function createReport(requests: number, notes: readonly string[]) {
  const counts = { newlyDenied: 0, newlyAllowed: 0, changed: 0, unknown: 0 };
  const groups = new Map<string, { -readonly [Key in keyof ReplayGroup]: ReplayGroup[Key] }>();
  return {
    add({ place, reviews }: RecordedRequest, { effect, messages }: Difference): void {
      counts[effect]++;
      const { request } = reviews[0];
      const { operation, namespace = "", resource, subResource, userInfo, object } = request;
      const metadata = (object ?? request.oldObject)?.metadata ?? {};
      const ofPlugin = Map.groupBy(messages, ({ plugin }) => plugin);
      for (const [plugin, own] of ofPlugin) {
        const key = JSON.stringify([effect, plugin, namespace]);
        const group = groups.get(key) ?? { effect, plugin, namespace, requests: 0, examples: [] };
        groups.set(key, group);
        group.requests++;
        if (group.examples.length === MAX_EXAMPLES) continue;
        const example: ReplayExample = {
          place,
          operation,
          resource: [resource.resource, subResource].filter(Boolean).join("/"),
          // Only validating webhooks get a generated name.
          name:
            reviews.map((review) => review.request.name).find(Boolean) ??
            metadata.name ??
            `${metadata.generateName ?? ""}*`,
          user: userInfo.username ?? "",
          message: own.map(({ message }) => message).join("; "),
        };
        // A client that tries again for hours must not fill all examples.
        const isKnown = group.examples.some(
          ({ name, message }) => name === example.name && message === example.message,
        );
        if (!isKnown) group.examples = [...group.examples, example];
      }
    },
    finish(): ReplayReport {
      const sorted = [...groups.values()].toSorted((a, b) => b.requests - a.requests);
      return { requests, ...counts, groups: sorted, notes };
    },
  };
}
