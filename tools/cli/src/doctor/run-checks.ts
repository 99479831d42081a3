import { type Check, createCheckContext } from "./check.ts";
import { caBundleChecks } from "./checks/ca-bundles.ts";
import { clientChecks } from "./checks/client-config.ts";
import { notEnforcedChecks, quotaChecks, recoveryChecks } from "./checks/cluster-recovery.ts";
import { cycleChecks } from "./checks/dependency-cycles.ts";
import { conditionChecks } from "./checks/match-conditions.ts";
import { orderingChecks } from "./checks/ordering.ts";
import { coverageChecks } from "./checks/rule-coverage.ts";
import { emptyRuleChecks, ruleChecks, wildcardChecks } from "./checks/rules.ts";
import { selectorChecks } from "./checks/selectors.ts";
import { servedCertificateChecks } from "./checks/served-certificates.ts";
import { serviceChecks } from "./checks/services.ts";
import { subresourceChecks } from "./checks/subresources.ts";
import { timeoutChecks, trafficChecks } from "./checks/timeouts.ts";
import { type Finding, severities } from "./finding.ts";
import type { Snapshot } from "./inventory.ts";
import { listNotChecked } from "./not-checked.ts";
import { createOutageRows, type OutageRow } from "./outage/outage-report.ts";

/** All checks of `gatewright doctor`, in the groups of the site's page "Doctor checks". Each group is sorted by id. */
export const checkGroups = [
  {
    title: "Bypasses",
    checks: [...subresourceChecks, ...selectorChecks, ...conditionChecks, ...ruleChecks, ...coverageChecks],
  },
  {
    title: "Lock-outs",
    checks: [...recoveryChecks, ...quotaChecks, ...cycleChecks, ...wildcardChecks, ...notEnforcedChecks],
  },
  { title: "Order, reinvocation and dry runs", checks: orderingChecks },
  { title: "Certificates", checks: [...caBundleChecks, ...servedCertificateChecks] },
  { title: "Timeouts and policy", checks: timeoutChecks },
  { title: "Reaching the webhook", checks: [...serviceChecks, ...clientChecks] },
  { title: "Rules", checks: emptyRuleChecks },
  { title: "Traffic", checks: trafficChecks },
].map(({ title, checks }) => ({
  title,
  checks: checks.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
}));

export const allChecks: readonly Check[] = checkGroups.flatMap(({ checks }) => checks);

/** Result of `inspectWebhooks`: the findings, the outage table, and the numbers of checked webhooks and policies. */
export interface Inspection {
  readonly checked: { readonly webhooks: number; readonly policies: number };
  /** Sorted by severity, errors first. */
  readonly findings: readonly Finding[];
  /** Operations of a cluster, and whether they work while no webhook responds. */
  readonly outage: readonly OutageRow[];
  /** What the checks could not see, as one paragraph for each subject. */
  readonly notChecked: readonly string[];
}

/**
 * Runs all checks on the webhooks and policies in a snapshot, and simulates an outage of the webhooks. Never throws:
 * invalid fields of objects are treated as missing.
 *
 * @param skip - ids of checks to leave out, complete (`GWD126-ignore`) or short (`GWD126`)
 */
export function inspectWebhooks(snapshot: Snapshot, skip: readonly string[] = []): Inspection {
  const context = createCheckContext(snapshot);
  const { interceptors, webhooks } = context;
  const checks = allChecks.filter(({ id }) => !skip.some((requested) => matchesId(requested, id)));
  const findings = checks.flatMap((check) => {
    const { id, severity, why, source, fix } = check;
    return [...check.find(context)].map(
      ({ where, what, ...overrides }): Finding => ({ id, severity, where, what, why, source, fix, ...overrides }),
    );
  });
  return {
    checked: { webhooks: webhooks.length, policies: interceptors.length - webhooks.length },
    findings: findings.toSorted((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity)),
    outage: createOutageRows(context),
    notChecked: listNotChecked(context, skip),
  };
}

/** Returns the ids that match no check. */
export function findUnknownChecks(ids: readonly string[]): string[] {
  return ids.filter((requested) => !allChecks.some(({ id }) => matchesId(requested, id)));
}

function matchesId(requested: string, id: string): boolean {
  return id === requested || id.startsWith(`${requested}-`);
}
