import type { RecordedReview } from "./recorded-review.ts";

/** Returns the names of the plugins whose changes are in the response, which excludes those in warn mode. @internal */
export function listChangingPlugins({ result, plugins, findings }: RecordedReview): string[] {
  if (result !== "changed") return [];
  const isEnforced = (name: string) => !findings.some(({ plugin, kind }) => plugin === name && kind === "change");
  const names = plugins.filter(({ name, patch }) => patch !== undefined && isEnforced(name)).map(({ name }) => name);
  return [...new Set(names)];
}
