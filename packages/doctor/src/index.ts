/** Checks of webhook configurations. `gatewright doctor` reads files or a cluster, and runs these checks. */
export { type CheckContext, createCheckContext } from "./check.ts";
export type { Finding, Location, Severity } from "./finding.ts";
export type { Labels, Selector } from "./match/label-selector.ts";
export type { TriState } from "./match/match-conditions.ts";
export { matchesRequest } from "./match/matches-request.ts";
export type { Request } from "./match/request.ts";
export type {
  AdmissionHook,
  Client,
  HookKind,
  HookRule,
  MatchCondition,
  Webhook,
} from "./model/admission-hooks.ts";
export type { ClusterObjects, NamedObject, Workload } from "./model/cluster-objects.ts";
export type { BlockedBy, OutageRow } from "./outage/outage-report.ts";
export { recordedWrites } from "./outage/recorded-writes.ts";
export type { Scenario } from "./outage/scenarios.ts";
export { findUnknownChecks, type Inspection, inspectWebhooks } from "./run-checks.ts";
export type { Snapshot, SourceObject } from "./snapshot.ts";
export type { LabelRequirement, ServedResource } from "@gatewright/core";
export type { AnyRule } from "@gatewright/core/k8s";
