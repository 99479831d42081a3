import type {
  RecordedChange,
  RecordedFinding,
  RecordedPlugin,
  RecordedReview,
} from "../../src/protocol/recorded-review.ts";

/** What one plugin did with a request, as if it were enforced. */
export interface PluginResult {
  readonly name: string;
  readonly request: RecordedReview["request"];
  /** A plugin can review both a workload and its Pod template. */
  readonly calls: readonly RecordedPlugin[];
  /** Set if another plugin's mutator took part in the review of a Pod template, and `request` lacks its changes. */
  readonly dependsOnOthers: boolean;
  /** Whether the plugin reviewed the Pod template in `request`. */
  readonly isWorkload: boolean;
  readonly effects: {
    readonly denials: readonly { readonly message: string; readonly field?: string }[];
    readonly error: string | undefined;
    readonly patch: readonly RecordedChange[];
    readonly warnings: readonly string[];
    readonly auditAnnotations: Readonly<Record<string, string>>;
  };
}

/** Matches the path that the server puts before the fields of a Pod template. */
const TEMPLATE_PATH = /^spec\.(?:jobTemplate\.spec\.)?template\.(?=metadata|spec)/;

/**
 * Returns a plugin's part of a review. If other plugins have mutated a workload's Pod template, that's the result for
 * the mutated Pod, because a test runs only one plugin.
 *
 * @param request - the request as the plugin received it
 */
export function getPluginResult(review: RecordedReview, name: string, request = review.request): PluginResult {
  const calls = review.plugins.filter((call) => call.name === name);
  const isWorkload = calls.some(({ isPodTemplate }) => isPodTemplate);
  const hasOtherMutator = review.plugins.some((call) => call.isTemplateMutator && call.name !== name);
  const usesPod = hasOtherMutator && isWorkload && calls.every(({ isPodTemplate }) => isPodTemplate);
  const pod = usesPod ? review.templateRequest : undefined;
  const toText = (text: string) => (pod ? text.replace(TEMPLATE_PATH, "") : text);
  const listFindings = (kind: RecordedFinding["kind"]) =>
    review.findings
      .filter((finding) => finding.plugin === name && finding.kind === kind)
      .map((finding) => ({
        message: toText(getPlainMessage(finding)),
        ...(finding.field && { field: toText(finding.field) }),
      }));
  return {
    name,
    request: pod ?? request,
    calls,
    dependsOnOthers: hasOtherMutator && (isWorkload || calls.length === 0) && pod === undefined,
    isWorkload: isWorkload && pod === undefined,
    effects: {
      denials: listFindings("denial"),
      error: listFindings("error")[0]?.message,
      patch: calls.find(({ patch }) => patch)?.patch ?? [],
      warnings: listFindings("warning").map(({ message }) => message),
      auditAnnotations: Object.fromEntries(calls.flatMap((call) => Object.entries(call.auditAnnotations ?? {}))),
    },
  };
}

/** Returns the result of both phases, for a mutator that has allowed the request. */
export function joinPhases(mutation: PluginResult, validation: PluginResult): PluginResult {
  const [first, second] = [mutation.effects, validation.effects];
  return {
    ...validation,
    request: mutation.request,
    calls: [...mutation.calls, ...validation.calls],
    // The validator's result is for a mutated Pod if it has another kind of request.
    dependsOnOthers: validation.dependsOnOthers || validation.request.kind.kind !== mutation.request.kind.kind,
    effects: {
      ...second,
      patch: first.patch,
      warnings: [...first.warnings, ...second.warnings],
      auditAnnotations: { ...first.auditAnnotations, ...second.auditAnnotations },
    },
  };
}

/** Returns the text that the plugin passed to `deny` or `warn`, or the message of its error. */
function getPlainMessage({ kind, message, field, enforcement }: RecordedFinding): string {
  // A recorded error has the format `CODE: TEXT (FILE:LINE:COLUMN)`, in which the location is optional.
  if (kind === "error") return message.replace(/^GW_\w+: | \([^()]+:\d+\)$/g, "");
  if (enforcement === undefined) return message;
  // An unenforced denial or warning has the format `LABEL: FIELD: TEXT`, in which the field is optional.
  const text = message.replace(/^[^:]+: /, "");
  const fieldPrefix = `${field}: `;
  return field !== undefined && text.startsWith(fieldPrefix) ? text.slice(fieldPrefix.length) : text;
}
