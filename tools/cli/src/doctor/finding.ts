/**
 * Severity of a finding. `error`: the configuration does not work, or prevents the recovery of a cluster. `warning`:
 * the webhook can be bypassed, or will fail one day. `info`: good to know.
 */
export type Severity = "error" | "warning" | "info";

/** All severities of findings, from `error` to `info`. */
export const severities: readonly Severity[] = ["error", "warning", "info"];

/** Number of examples that a finding lists. */
const MAX_EXAMPLES = 5;

/** Location of a problem: the Kubernetes object, the field, and the line if the object is from a file. */
export interface Location {
  /** Kind and name: `ValidatingWebhookConfiguration/pods`. With a namespace: `Service/shop/web`. */
  readonly object: string;
  /** Name of the webhook within a configuration. */
  readonly webhook?: string;
  /** JSON pointer (RFC 6901) within the object: `/webhooks/0/rules/1`. */
  readonly pointer: string;
  /** File as named on the command line, or `-` for standard input. Undefined for objects of a cluster. */
  readonly file?: string;
  /** Starts at 1. */
  readonly line?: number;
  /** Starts at 1. */
  readonly column?: number;
}

/** A problem that `gatewright doctor` found in a Kubernetes object, with an explanation and advice. */
export interface Finding {
  /** Stable id: `GWD101-namespace-status`. */
  readonly id: string;
  readonly severity: Severity;
  readonly where: Location;
  /** The problem in this object. */
  readonly what: string;
  /** Reason why this is a problem. The text is the same for all findings with this id. */
  readonly why: string;
  /** Source of the facts in `why`: a KEP, a page of Kubernetes' documentation or a file of its source code. */
  readonly source: string;
  /** Advice in one or two sentences. */
  readonly fix: string;
}

export function isAtLeast(severity: Severity, threshold: Severity): boolean {
  return severities.indexOf(severity) <= severities.indexOf(threshold);
}

/** Joins the first few examples with commas, and summarizes the rest, as in `and 3 more`. */
export function joinExamples(texts: readonly string[]): string {
  const shown = texts.slice(0, MAX_EXAMPLES);
  const omittedCount = texts.length - shown.length;
  if (omittedCount > 0) shown.push(`and ${omittedCount} more`);
  return shown.join(", ");
}
