import type { KubernetesObject } from "@gatewright/core";
import { getPath, includesValue } from "@gatewright/core/k8s";
import type { Pipeline } from "@gatewright/core/review";
import { listAt } from "../objects/changes.ts";
import type { Problem } from "./assertions.ts";

/**
 * Checks that the mutators, and the validators, name a version that a CustomResourceDefinition lists. One is enough,
 * even if it isn't served, because the API server converts requests for the other versions to it.
 */
export function checkVersions({ reviewers }: Pipeline, definitions: readonly KubernetesObject[]): Problem[] {
  const targets = [...reviewers.values()].flatMap(({ endpoint: { phase, rules } }) =>
    rules.flatMap(({ apiGroups, apiVersions, resources }) =>
      resources.map((resource) => {
        const plural = resource.split("/", 1);
        const selected = definitions.filter(
          ({ spec }) =>
            includesValue(apiGroups, String(getPath(spec, "group"))) &&
            includesValue(plural, String(getPath(spec, "names", "plural"))),
        );
        const reached = selected.filter((crd) => listVersions(crd).some((name) => includesValue(apiVersions, name)));
        // A wildcard group also selects built-in resources, which have their own versions.
        return { phase, version: apiVersions.join(), selected: apiGroups.includes("*") ? [] : selected, reached };
      }),
    ),
  );
  const problems = targets.flatMap(({ phase, version, selected }) => {
    const [definition] = selected;
    const reached = targets.flatMap((other) => (other.phase === phase ? other.reached : []));
    if (definition === undefined || selected.some((crd) => reached.includes(crd))) return [];
    const message =
      `${phase}.on names version ${version} of ${definition.metadata.name}, ` +
      `but crdFile lists only ${listVersions(definition).join(", ")}, so the API server never calls the hook. ` +
      "Use a listed version in on";
    return { key: `unknown version ${version}`, message };
  });
  return [...new Map(problems.map((problem) => [problem.message, problem])).values()];
}

function listVersions({ spec }: KubernetesObject): string[] {
  return listAt(spec, ["versions"]).map(({ name }) => String(name));
}
