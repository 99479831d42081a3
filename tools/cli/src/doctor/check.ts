import { type Interceptor, parseInterceptors } from "@gatewright/simulator";
import { findMountedCertificates } from "./certificates.ts";
import type { Location, Severity } from "./finding.ts";
import { createInventory, type Inventory, type Snapshot } from "./inventory.ts";
import { getLocation } from "./location.ts";
import { type FindRejections, indexRejections } from "./outage/rejections.ts";
import { createScenarios, type Scenario } from "./outage/scenarios.ts";
import { getDisplayName, isWebhook, type Webhook } from "./webhooks.ts";

/** The `source` of several checks. */
export const GOOD_PRACTICES = "kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/";

/** Input of all checks of `gatewright doctor`: a snapshot of Kubernetes objects, and data parsed from it. */
export interface CheckContext {
  readonly interceptors: readonly Interceptor[];
  /** Only the webhooks among `interceptors`. */
  readonly webhooks: readonly Webhook[];
  readonly objects: Inventory;
  readonly snapshot: Snapshot;
  /** PEM certificate chains of the webhook servers, keyed by `getServerAddress`. */
  readonly servedChains: ReadonlyMap<string, string>;
  readonly now: Date;
  /** The operations of the outage table, in the order in which a cluster recovers. */
  readonly scenarios: readonly Scenario[];
  readonly findRejections: FindRejections;
}

/** Result of a check of `gatewright doctor`: a problem in one Kubernetes object. */
export interface Problem {
  readonly where: Location;
  /** One sentence about this object, without a full stop. */
  readonly what: string;
  /** @default the `fix` of the check */
  readonly fix?: string;
  /** @default the `severity` of the check */
  readonly severity?: Severity;
}

/** A check of `gatewright doctor`. It finds one kind of problem, and explains it. */
export interface Check {
  /** `GWD101-namespace-status`. The meaning of a released id never changes. */
  readonly id: string;
  readonly severity: Severity;
  /** The problem in a few words. */
  readonly title: string;
  readonly why: string;
  /** Source of the facts in `why`. */
  readonly source: string;
  /**
   * One or two sentences: what to change, on which condition, and what to keep. Never YAML, because a check doesn't
   * know what a webhook is for.
   */
  readonly fix: string;
  find(context: CheckContext): Iterable<Problem>;
}

/**
 * Returns a problem in a field of a webhook or policy.
 *
 * @param pointer - JSON pointer, relative to the webhook or policy, or to the whole object
 * @param description - completes a sentence that begins with the name of the webhook or policy
 */
export function createProblem(
  interceptor: Interceptor,
  pointer: string,
  description: string,
  overrides: Pick<Problem, "fix" | "severity"> = {},
): Problem {
  return {
    where: getLocation(interceptor, pointer),
    what: `${getDisplayName(interceptor)} ${description}`,
    ...overrides,
  };
}

/**
 * Parses a snapshot of Kubernetes objects for the checks of `gatewright doctor`. Invalid fields of objects are treated
 * as missing.
 */
export function createCheckContext(snapshot: Snapshot): CheckContext {
  const interceptors = parseInterceptors(snapshot.objects);
  const webhooks = interceptors.filter(isWebhook);
  const objects = createInventory(snapshot);
  return {
    interceptors,
    webhooks,
    objects,
    snapshot,
    servedChains: findMountedCertificates(webhooks, objects),
    now: snapshot.now ?? new Date(),
    scenarios: createScenarios(webhooks, objects),
    findRejections: indexRejections(webhooks, objects),
  };
}
