import {
  type ConfigurationIssue,
  type ConfigOf,
  type ConfigSchema,
  type DeepReadonly,
  findLabelSelectorIssues,
  findQuantityIssues,
  type KubernetesObject,
  matchesGlob,
  parseLabelSelector,
} from "@gatewright/core";
import { getCounted } from "./limits.ts";

const text = { type: "string", minLength: 1 } as const;
const names = {
  type: "array",
  items: {
    type: "string",
    pattern: "^[a-z0-9*-]+$",
    errorMessage: "must be a namespace name or a wildcard pattern such as team-*",
  },
} as const;
const quantities = {
  type: "object",
  additionalProperties: { anyOf: [{ type: "string" }, { type: "number" }] },
} as const;

const rule = {
  type: "object",
  additionalProperties: false,
  properties: {
    match: {
      description: "Selects namespaces by name and labels. An empty selector matches all namespaces.",
      type: "object",
      additionalProperties: false,
      default: {},
      examples: [{ labelSelector: "plan=small" }],
      properties: {
        names: { ...names, minItems: 1, description: "Namespace names. A * matches any text." },
        labelSelector: { ...text, description: "A label selector in kubectl syntax, such as plan=small." },
      },
    },
    quota: {
      ...quantities,
      description: "The spec.hard of the ResourceQuota, without the objects that Kubernetes creates.",
      default: {},
      examples: [{ configmaps: 1, pods: 10, "requests.cpu": "4" }],
    },
    limitRange: {
      description: "The spec of the LimitRange.",
      type: "object",
      additionalProperties: false,
      required: ["limits"],
      examples: [{ limits: [{ type: "Container", max: { cpu: "2" } }] }],
      properties: {
        limits: {
          type: "array",
          minItems: 1,
          items: {
            type: "object",
            additionalProperties: false,
            required: ["type"],
            properties: {
              type: text,
              max: quantities,
              min: quantities,
              default: quantities,
              defaultRequest: quantities,
              maxLimitRequestRatio: quantities,
            },
          },
        },
      },
    },
  },
} as const;

export const CONFIG = {
  type: "object",
  additionalProperties: false,
  required: ["rules"],
  examples: [{ rules: [{ quota: { configmaps: 1, pods: 10 } }] }],
  properties: {
    rules: {
      description: "The first rule that matches a namespace applies to it.",
      type: "array",
      minItems: 1,
      items: rule,
    },
    excludedNamespaces: {
      ...names,
      description: "Names of namespaces without a quota. A * matches any text.",
      default: [],
    },
    administrators: {
      type: "array",
      items: {
        type: "string",
        pattern: "^(?!system:serviceaccounts(:|$))[^*]+$",
        errorMessage: "must be the full name of a user, or of a group: group:admins",
      },
      description: "Users and groups that can move a namespace to another rule: alice, group:admins.",
      default: ["group:system:masters", "group:kubeadm:cluster-admins"],
    },
  },
} as const satisfies ConfigSchema;

export type Config = ConfigOf<typeof CONFIG>;

/** Finds wrong quantities, and settings that can never match. The API server checks the rest of the LimitRanges. */
export function checkConfig(config: Config): ConfigurationIssue[] {
  const { rules, excludedNamespaces, administrators } = config;
  const issues = checkNames(excludedNamespaces, ["excludedNamespaces"]);
  for (const [index, name] of administrators.entries()) {
    if (/^(system:(masters|authenticated|nodes)|kubeadm:cluster-admins)$/.test(name)) {
      issues.push({ path: ["administrators", index], message: `is a group: write group:${name}` });
    }
  }
  for (const [index, { match, quota, limitRange }] of rules.entries()) {
    issues.push(
      ...findLabelSelectorIssues(match.labelSelector ?? "", ["rules", index, "match", "labelSelector"]),
      ...checkNames(match.names ?? [], ["rules", index, "match", "names"]),
      ...checkReachable(config, index),
    );
    for (const [limit, value] of Object.entries(quota)) {
      // The plugin's own LimitRange would count, too.
      if ([undefined, "limitranges"].includes(getCounted(limit))) {
        const message = "the quota cannot count this: use names such as pods, requests.cpu or count/jobs.batch";
        issues.push({ path: ["rules", index, "quota", limit], message });
      } else {
        issues.push(...findQuantityIssues({ [limit]: value }, ["rules", index, "quota"]));
      }
    }
    for (const [limitIndex, limits] of (limitRange?.limits ?? []).entries()) {
      const path = ["rules", index, "limitRange", "limits", limitIndex];
      if (!/^(Container|Pod|PersistentVolumeClaim)$|\//.test(limits.type)) {
        issues.push({ path: [...path, "type"], message: "must be Container, Pod or PersistentVolumeClaim" });
      }
      for (const list of ["max", "min", "default", "defaultRequest"] as const) {
        issues.push(...findQuantityIssues(limits[list] ?? {}, [...path, list]));
      }
    }
  }
  return issues;
}

function checkNames(patterns: readonly string[], path: ConfigurationIssue["path"]): ConfigurationIssue[] {
  return patterns.flatMap((name, index) =>
    /^-|-$|^.{64}/.test(name) ? { path: [...path, index], message: "is not a valid namespace name" } : [],
  );
}

/** Returns an issue if exclusions or earlier rules take all namespaces of a rule, or of one of its names. */
function checkReachable({ rules, excludedNamespaces }: Config, index: number): ConfigurationIssue[] {
  const { names, labelSelector } = rules[index]?.match ?? {};
  const path = ["rules", index, "match"];
  const split = (selector = "") =>
    selector
      .replaceAll(" ", "")
      .split(/,(?![^(]*\))/)
      .filter(Boolean);
  const required = split(labelSelector);
  return (names ?? ["*"]).flatMap((name) => {
    // A pattern that matches the text of another pattern also matches all of its names.
    const covers = (pattern: string) => matchesGlob(pattern, name);
    const problem = `never applies to ${names === undefined ? "a namespace" : name}`;
    if ([...SYSTEM_NAMESPACES, ...excludedNamespaces].some(covers)) {
      return { path, message: `${problem}, because system namespaces and excludedNamespaces get no quota` };
    }
    const earlier = rules
      .slice(0, index)
      .findIndex(
        ({ match }) =>
          (match.names ?? ["*"]).some(covers) &&
          split(match.labelSelector).every((requirement) => required.includes(requirement)),
      );
    if (earlier === -1) return [];
    return { path, message: `${problem}, because /rules/${earlier} matches first: move this rule before it` };
  });
}

/**
 * Returns the limits for CPU and memory that each container must specify, because a rule has no default for them. The
 * API server rejects all other Pods.
 */
export function getRequiredLimits({ rules }: Config): string[] {
  return rules.flatMap(({ quota, limitRange }) => {
    const defaults = limitRange?.limits.filter(({ type }) => type === "Container") ?? [];
    return Object.keys(quota).filter((limit) => {
      const [, kind, resource = ""] = /^(requests\.|limits\.)?(cpu|memory)$/.exec(limit) ?? [];
      // A limit is also the default for the request.
      const hasDefault = defaults.some(
        ({ default: limits, defaultRequest, max }) =>
          (limits ?? max)?.[resource] !== undefined || (kind !== "limits." && defaultRequest?.[resource] !== undefined),
      );
      return resource !== "" && !hasDefault;
    });
  });
}

/** A quota could stop Pods that the cluster needs. */
const SYSTEM_NAMESPACES = ["kube-system", "kube-public", "kube-node-lease"];

/** Returns the rule for a namespace: the first one that matches. */
export function findRule(
  { metadata }: DeepReadonly<Partial<Pick<KubernetesObject, "metadata">>>,
  { rules, excludedNamespaces }: Config,
): Config["rules"][number] | undefined {
  const { name = "", labels } = metadata ?? {};
  const matchesName = (pattern: string) => matchesGlob(pattern, name);
  if ([...SYSTEM_NAMESPACES, ...excludedNamespaces].some(matchesName)) return undefined;
  return rules.find(
    ({ match: { names = ["*"], labelSelector = "" } }) =>
      names.some(matchesName) && parseLabelSelector(labelSelector)(labels),
  );
}
