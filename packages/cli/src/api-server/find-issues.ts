import { type ConfigurationIssue, createIssue, loadWebhooks } from "@gatewright/core/internal";
import type { FileEntry } from "../config-file/load-plugins.ts";
import { readCelSource } from "./cel-source.ts";

/** Returns the reasons why plugins with `runs: api-server` cannot run there. */
export async function findApiServerIssues(
  entries: readonly FileEntry[],
): Promise<ConfigurationIssue[]> {
  const all = [];
  for (const entry of entries) {
    const [webhook] = await loadWebhooks(entry.alone);
    const cel = readCelSource(entry.specifier);
    all.push(...(webhook?.plugins ?? []).map((plugin) => ({ ...entry, cel, plugin })));
  }
  const podMutators = all.filter(
    ({ plugin: { enforcement, mutate } }) =>
      enforcement === "enforce" &&
      mutate?.rules.some(({ resources }) => resources.some((one) => /^(?:pods$|\*)/.test(one))),
  );
  const issues: ConfigurationIssue[] = [];
  for (const { pointer, specifier, inApiServer, cel, plugin } of all) {
    const add = (message: string) => issues.push(createIssue(pointer, message));
    const { name, enforcement, podTemplates } = plugin;
    if (inApiServer && cel === undefined) {
      const reason = isPolicy(specifier)
        ? `(gatewright policies ${name} shows the reason)`
        : "because only @gatewright/policies have a version in CEL";
      add(`the API server cannot run ${name} ${reason}: remove runs`);
      continue;
    }
    if (inApiServer && cel?.patch !== undefined && enforcement !== "enforce") {
      add(
        `a MutatingAdmissionPolicy always changes the object, so it cannot ${enforcement}: set enforcement: enforce, or remove runs`,
      );
    }
    // The server runs the mutators on a Pod template before it validates the template.
    const mutator = podMutators.find(
      (one) =>
        (inApiServer || one.inApiServer) &&
        (one.cel === undefined || !isPolicy(specifier) || one.cel.affects?.includes(name)),
    );
    if (podTemplates !== "off" && mutator !== undefined) {
      add(
        `with runs: api-server, ${name} would review workloads without the changes of ${mutator.plugin.name} to their Pods: set podTemplates: off for ${name}, or run both plugins in the server`,
      );
    }
  }
  return issues;
}

const isPolicy = (specifier: string) => specifier.startsWith("@gatewright/policies/");

/** Returns the names of the plugins in the server that could have `runs: api-server`, with their other settings. */
export async function listMovable(entries: readonly FileEntry[]): Promise<string[]> {
  const names = new Set<string>();
  for (const entry of entries) {
    if (entry.inApiServer || !isPolicy(entry.specifier)) continue;
    const moved = entries.map((one) => (one === entry ? { ...one, inApiServer: true } : one));
    if ((await findApiServerIssues(moved)).length === 0) names.add(entry.specifier);
  }
  return [...names];
}
