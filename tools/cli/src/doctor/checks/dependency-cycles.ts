import { type Check, type CheckContext, createProblem, GOOD_PRACTICES } from "../check.ts";
import { findBackend } from "../inventory.ts";
import { findRejections } from "../outage/outage-report.ts";
import { getPodRequests } from "../outage/scenarios.ts";
import { uniqueBy } from "../unique-by.ts";
import { getDisplayName, getServerId, type Webhook } from "../webhooks.ts";

/** A webhook whose pods cannot start while the server of another webhook is down. */
interface Dependency {
  /** The webhook whose pods cannot start. */
  readonly blocked: Webhook;
  /** The webhook whose server is down. */
  readonly blocker: Webhook;
}

/** Returns one dependency for each pair of a blocked server and a blocking server. */
function findDependencies(context: CheckContext): Dependency[] {
  const dependencies = context.webhooks.flatMap((blocked) => {
    const backend = findBackend(blocked, context.objects);
    if (backend === undefined) return [];
    const others = context.webhooks.filter((other) => getServerId(other) !== getServerId(blocked));
    const requests = getPodRequests(backend.namespace, backend.workloads);
    return findRejections(others, requests, context).map(({ webhook: blocker }) => ({ blocked, blocker }));
  });
  return uniqueBy(dependencies, ({ blocked, blocker }) => `${getServerId(blocked)} ${getServerId(blocker)}`);
}

/** Returns whether the server `from` needs the server `to` before it can start, directly or through other servers. */
function dependsOn(dependencies: readonly Dependency[], from: string, to: string, seen = new Set<string>()): boolean {
  if (seen.has(from)) return false;
  seen.add(from);
  const direct = dependencies
    .filter(({ blocked }) => getServerId(blocked) === from)
    .map(({ blocker }) => getServerId(blocker));
  return direct.some((server) => server === to || dependsOn(dependencies, server, to, seen));
}

/** Finds webhooks whose servers need each other to start. */
function findCycles(context: CheckContext): Dependency[] {
  const dependencies = findDependencies(context);
  return dependencies.filter(({ blocked, blocker }) =>
    dependsOn(dependencies, getServerId(blocker), getServerId(blocked)),
  );
}

export const cycleChecks: readonly Check[] = [
  {
    id: "GWD207-cycle",
    severity: "error",
    title: "webhook servers have a circular startup dependency",
    why: "If both webhook servers are down, for example after a restart of all nodes, neither can start without the other.",
    source: GOOD_PRACTICES,
    fix: "If only trusted users can write to the other server's namespace, exclude it by name in this webhook's namespaceSelector. Keep the selector's other requirements.",
    *find(context) {
      for (const { blocked, blocker } of findCycles(context)) {
        const description = `must run before the pods of ${getDisplayName(blocked)} can start, and needs these pods itself`;
        yield createProblem(blocker, "/namespaceSelector", description);
      }
    },
  },
];
