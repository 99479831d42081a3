import { type Check, type CheckContext, createProblem } from "../check.ts";
import { findBackend } from "../inventory.ts";
import { uniqueBy } from "../unique-by.ts";
import { getDisplayName, getServer, type Webhook } from "../webhooks.ts";
import { findBlockedRequests } from "../outage/outage-report.ts";
import { podRequests } from "../outage/scenarios.ts";
import { excludeNamespaces, GOOD_PRACTICES, selectorYaml } from "./cluster-recovery.ts";

/** A webhook whose pods cannot start while the server of another webhook is down. */
interface Dependence {
  /** The webhook whose pods cannot start. */
  readonly of: Webhook;
  /** The webhook whose server is down. */
  readonly by: Webhook;
}

/** Finds webhooks whose pods cannot start while the server of another webhook is down. */
function findAllDependences(context: CheckContext): Dependence[] {
  const found = context.webhooks.flatMap((of) => {
    const serving = findBackend(of, context.objects);
    if (serving === undefined) return [];
    const others = context.webhooks.filter((other) => getServer(other) !== getServer(of));
    const requests = podRequests(serving.namespace, serving.workloads);
    return findBlockedRequests(others, requests, context).map(({ webhook: by }) => ({ of, by }));
  });
  return uniqueBy(found, ({ of, by }) => `${getServer(of)} ${getServer(by)}`);
}

/** Returns whether the server `from` needs the server `to` before it can start, also through other servers. */
function needs(edges: readonly Dependence[], from: string, to: string, seen = new Set<string>()): boolean {
  if (seen.has(from)) return false;
  seen.add(from);
  const direct = edges.filter(({ of }) => getServer(of) === from).map(({ by }) => getServer(by));
  return direct.some((server) => server === to || needs(edges, server, to, seen));
}

/** Finds webhooks whose servers need each other to start. */
function findCycles(context: CheckContext): Dependence[] {
  const edges = findAllDependences(context);
  return edges.filter(({ of, by }) => needs(edges, getServer(by), getServer(of)));
}

export const cycleChecks: readonly Check[] = [
  {
    id: "GWD207-cycle",
    severity: "error",
    title: "webhook servers have a circular startup dependency",
    why: "If both webhook servers are down, for example after a restart of all nodes, neither can start without the other.",
    source: GOOD_PRACTICES,
    *find(context) {
      for (const { of, by } of findCycles(context)) {
        const predicate = `must run before the pods of ${getDisplayName(of)} can start, and needs these pods itself`;
        const namespace = of.client.service?.namespace ?? "";
        const selector = excludeNamespaces(by.namespaceSelector, [namespace]);
        const fix = selectorYaml(selector);
        yield createProblem(by, "/namespaceSelector", predicate, { fix });
      }
    },
  },
];
