import {
  checkLabelSelector,
  checkQuantities,
  type ConfigOf,
  type ConfigSchema,
  type DeepReadonly,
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
    errorMessage: "must be the name of a namespace, in which a * matches any characters: team-*",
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
      description: "Selects namespaces by name and labels. Without keys, it selects all.",
      type: "object",
      additionalProperties: false,
      default: {},
      examples: [{ labelSelector: "plan=small" }],
      properties: {
        names: { ...names, minItems: 1, description: "Names. A * matches any text." },
        labelSelector: { ...text, description: "As for kubectl --selector: plan=small." },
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

/**
 * Checks the quantities, and that each setting can match. The API server checks the rest of the LimitRanges.
 *
 * @throws Error with the first mistake
 */
export function checkConfig(config: Config): void {
  const { rules, excludedNamespaces, administrators } = config;
  checkNames(excludedNamespaces, "/excludedNamespaces");
  for (const [index, name] of administrators.entries()) {
    if (/^(system:(masters|authenticated|nodes)|kubeadm:cluster-admins)$/.test(name)) {
      throw new Error(`/administrators/${index}: is a group: write group:${name}`);
    }
  }
  for (const [index, { match, quota, limitRange }] of rules.entries()) {
    checkLabelSelector(match.labelSelector ?? "");
    checkReachable(config, index);
    for (const [limit, value] of Object.entries(quota)) {
      const pointer = `/rules/${index}/quota/${limit.replaceAll("/", "~1")}`;
      // The plugin's own LimitRange would count, too.
      if ([undefined, "limitranges"].includes(getCounted(limit))) {
        throw new Error(
          `${pointer}: the quota cannot count this: use names such as pods, requests.cpu or count/jobs.batch`,
        );
      }
      checkQuantities({ [limit]: value }, `/rules/${index}/quota`);
    }
    for (const [at, limits] of (limitRange?.limits ?? []).entries()) {
      if (!/^(Container|Pod|PersistentVolumeClaim)$|\//.test(limits.type)) {
        throw new Error(
          `/rules/${index}/limitRange/limits/${at}/type: must be Container, Pod or PersistentVolumeClaim`,
        );
      }
      for (const list of ["max", "min", "default", "defaultRequest"] as const) {
        checkQuantities(limits[list] ?? {}, `/rules/${index}/limitRange/limits/${at}/${list}`);
      }
    }
  }
}

function checkNames(patterns: readonly string[], pointer: string): void {
  const index = patterns.findIndex((name) => /^-|-$|^.{64}/.test(name));
  if (index !== -1) throw new Error(`${pointer}/${index}: no namespace can have such a name`);
}

/** Throws an error if exclusions or earlier rules take all namespaces of a rule, or of one of its names. */
function checkReachable({ rules, excludedNamespaces }: Config, index: number): void {
  const { names, labelSelector } = rules[index]?.match ?? {};
  checkNames(names ?? [], `/rules/${index}/match/names`);
  const split = (selector = "") =>
    selector
      .replaceAll(" ", "")
      .split(/,(?![^(]*\))/)
      .filter(Boolean);
  const required = split(labelSelector);
  for (const name of names ?? ["*"]) {
    // A pattern that matches the text of another pattern also matches all of its names.
    const covers = (pattern: string) => matchesGlob(pattern, name);
    const at = `/rules/${index}/match: never applies to ${names === undefined ? "a namespace" : name}`;
    if ([...SYSTEM_NAMESPACES, ...excludedNamespaces].some(covers)) {
      throw new Error(`${at}, because system namespaces and excludedNamespaces get no quota`);
    }
    const earlier = rules
      .slice(0, index)
      .findIndex(
        ({ match }) =>
          (match.names ?? ["*"]).some(covers) &&
          split(match.labelSelector).every((requirement) => required.includes(requirement)),
      );
    if (earlier !== -1) {
      throw new Error(`${at}, because /rules/${earlier} matches first: move this rule before it`);
    }
  }
}

/**
 * Returns the limits for CPU and memory that each container must specify, because a rule has no default for them. The
 * API server refuses all other Pods.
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
  { metadata }: DeepReadonly<Pick<KubernetesObject, "metadata">>,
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
