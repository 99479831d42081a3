// Checks the option `paths`, so that every plugin is served at a path that the administrator knows about.
import { createIssue, type LocatedIssue, toJsonPointer } from "../diagnostics/errors.ts";
import type { WebhookEndpoint } from "./endpoint.ts";
import type { WebhookPaths } from "./options.ts";

/**
 * Finds plugins that the configured paths don't reach, and paths that reach no plugin.
 *
 * @param endpoints - all endpoints of one configured webhook, including those that were split off
 * @param options.isComplete - false if some plugins were left out, which may be the ones that use a path
 */
export function* findPathIssues(
  paths: WebhookPaths,
  endpoints: readonly WebhookEndpoint[],
  { at, isComplete }: { at: string; isComplete: boolean },
): Generator<LocatedIssue> {
  for (const { phase, plugins, configuredName } of endpoints) {
    if (configuredName !== undefined) {
      const message =
        `plugin "${plugins[0]}" selects other API versions than the plugins or hooks before it, and one webhook ` +
        "can't receive both: list it in another webhook with its own path, and register that one too";
      yield createIssue(`${at}/paths`, message);
    } else if (paths[phase] === undefined) {
      yield createIssue(
        `${at}/paths`,
        `plugin "${plugins[0]}" has a ${phase} hook: add paths.${phase}, and register it`,
      );
    }
  }
  if (!isComplete) return;
  for (const phase of ["mutate", "validate"] as const) {
    if (paths[phase] === undefined || endpoints.some((endpoint) => endpoint.phase === phase)) continue;
    yield createIssue(`${at}/paths/${phase}`, `has no effect, because no plugin has a ${phase} hook: remove it`);
  }
}

/** Finds endpoints that share a path. A request doesn't say for which webhook or phase it was sent. */
export function* findDuplicatePaths(endpoints: readonly WebhookEndpoint[]): Generator<LocatedIssue> {
  for (const [path, [first, second]] of Map.groupBy(endpoints, (endpoint) => endpoint.path)) {
    // Two webhooks with the same name are reported as such.
    if (first === undefined || second === undefined) continue;
    if (first.name === second.name && first.phase === second.phase) continue;
    const message = `${path} is already the ${first.phase} path of ${first.name}: give each phase its own path`;
    yield createIssue(toJsonPointer("webhooks", second.configuredName ?? second.name, "paths"), message);
  }
}
