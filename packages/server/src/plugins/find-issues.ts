import { createIssue, loadWebhooks, type LocatedIssue } from "@gatewright/core/config";
import { findExcludedByName } from "@gatewright/kubernetes/registration";
import type { FileEntry } from "./load-plugins.ts";
import { readCelSource } from "./cel-source.ts";

type LoadedPlugin = Awaited<ReturnType<typeof loadWebhooks>>[number]["plugins"][number];

/** Returns the reasons why plugins with `runs: api-server` cannot run there. */
export async function findApiServerIssues(entries: readonly FileEntry[]): Promise<LocatedIssue[]> {
  const all = [];
  for (const entry of entries) {
    const [webhook] = await loadWebhooks(entry.alone);
    const cel = readCelSource(entry.specifier);
    all.push(...(webhook?.plugins ?? []).map((plugin) => ({ ...entry, cel, plugin })));
  }
  const podMutators = all.filter(
    ({ plugin: { enforcement, mutate } }) =>
      enforcement === "enforce" &&
      mutate?.rules.some(({ resources }) => resources.some((resource) => /^(?:pods$|\*)/.test(resource))),
  );
  const issues: LocatedIssue[] = [];
  for (const { pointer, specifier, inApiServer, alone, cel, plugin } of all) {
    const add = (message: string) => issues.push(createIssue(pointer, message));
    const { name, enforcement, podTemplates } = plugin;
    if (inApiServer && cel === undefined) {
      const reason = isPolicy(specifier)
        ? `(gatewright policies ${name} shows the reason)`
        : "because only @gatewright/policies have a CEL implementation";
      add(`the API server cannot run ${name} ${reason}: remove runs`);
      continue;
    }
    if (inApiServer && cel?.patch !== undefined && enforcement !== "enforce") {
      add(
        `a MutatingAdmissionPolicy always changes the object, so it cannot ${enforcement}: set enforcement: enforce, or remove runs`,
      );
    }
    if (inApiServer) for (const message of findDifferences(plugin, alone)) add(message);
    // The server runs the mutators on a Pod template before it validates the template.
    const mutator = podMutators.find(
      (candidate) =>
        (inApiServer || candidate.inApiServer) &&
        (candidate.cel === undefined || !isPolicy(specifier) || candidate.cel.affects?.includes(name)),
    );
    if (podTemplates !== "off" && mutator !== undefined) {
      add(
        `with runs: api-server, ${name} would review workloads without the changes of ${mutator.plugin.name} to their Pods: set podTemplates: off for ${name}, or run both plugins in the server`,
      );
    }
  }
  return issues;
}

/** Finds the settings of a plugin with which an admission policy would give another result than the server. */
function* findDifferences(
  { name, enforcement, exceptions, mutate, validate }: LoadedPlugin,
  alone: FileEntry["alone"],
): Generator<string> {
  const [webhook] = Object.values(alone);
  const { failurePolicy, matchConditions = [], disableDefaultExclusions = [] } = webhook ?? {};
  const exception = exceptions.find(({ endsAt }) => Date.now() < endsAt);
  if (exception !== undefined) {
    yield `the API server cannot expire the exception for ${exception.namespace} after ${exception.until}, because CEL has no clock: remove runs until then, or replace the exception with a namespaceSelector or matchConditions`;
  }
  if (failurePolicy === "Ignore" && enforcement === "enforce" && matchConditions.length > 0) {
    yield "an admission policy denies a request if one of its matchConditions fails, although the webhook has failurePolicy: Ignore: remove failurePolicy, or remove runs";
  }
  const excluded = findExcludedByName((validate ?? mutate)?.rules ?? [], disableDefaultExclusions);
  if (excluded.length > 0) {
    yield `${name} would never apply to resources that are excluded by default: set disableDefaultExclusions: [${excluded.join(", ")}]`;
  }
}

const isPolicy = (specifier: string) => specifier.startsWith("@gatewright/policies/");

/**
 * Returns the names of the plugins in the server that could have `runs: api-server`, with their other settings.
 * @internal
 */
export async function listMovable(entries: readonly FileEntry[]): Promise<string[]> {
  const names = new Set<string>();
  for (const entry of entries) {
    if (entry.inApiServer || !isPolicy(entry.specifier)) continue;
    const moved = entries.map((candidate) => (candidate === entry ? { ...candidate, inApiServer: true } : candidate));
    if ((await findApiServerIssues(moved)).length === 0) names.add(entry.specifier);
  }
  return [...names];
}
