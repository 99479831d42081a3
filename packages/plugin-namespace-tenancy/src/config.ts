import type { ConfigurationIssue, ConfigOf, ConfigSchema } from "@gatewright/core";

const text = { type: "string", minLength: 1 } as const;
const texts = { type: "array", items: text } as const;
const fullNames = {
  type: "array",
  items: { type: "string", pattern: "^[^*]+$", errorMessage: "must not contain wildcards" },
} as const;

/** JSON Schema for the configuration of the plugin. Users have their names, and groups are written as `group:<name>`. */
export const CONFIG = {
  type: "object",
  additionalProperties: false,
  properties: {
    administrators: {
      ...texts,
      description:
        "Users and groups that can write in all namespaces, and change the owners of each namespace. Your list replaces the default.",
      // kubeadm:cluster-admins is the group of the certificate in kubeadm's admin.conf.
      default: ["group:system:masters", "group:kubeadm:cluster-admins"],
      examples: [["group:system:masters", "group:platform-team"]],
    },
    provisioners: {
      ...texts,
      description: "Users and groups that can create namespaces for other owners.",
      default: [],
      examples: [["system:serviceaccount:argocd:argocd-application-controller"]],
    },
    controllers: {
      ...texts,
      description:
        "Exact names of users that can write in all namespaces, in addition to the built-in Kubernetes controllers.",
      default: [],
      examples: [["system:serviceaccount:flux-system:kustomize-controller"]],
    },
    reservedNames: {
      description:
        "Names of namespaces that tenants cannot create. A name can end with *. " +
        "The namespaces of service accounts in this configuration are also reserved.",
      type: "array",
      items: { type: "string", pattern: "^[a-z0-9][-a-z0-9]{0,62}\\*?$" },
      default: [],
      examples: [["monitoring", "istio-*"]],
    },
    unowned: {
      description: "Namespaces without an owner: open uses only RBAC, and closed allows only administrators to write.",
      type: "string",
      enum: ["open", "closed"],
      default: "open",
    },
    clusterRoles: {
      description: "The ClusterRoles for the RoleBindings of owned namespaces.",
      type: "object",
      additionalProperties: false,
      default: {},
      examples: [{ owners: "admin", members: "edit", grantable: ["view"] }],
      properties: {
        owners: { ...text, description: "The ClusterRole granted to owners.", default: "admin" },
        members: { ...text, description: "The ClusterRole granted to members.", default: "edit" },
        grantable: {
          ...fullNames,
          description:
            "Other ClusterRoles that tenants can use in RoleBindings. They can always use Roles of the namespace.",
          default: ["view"],
        },
      },
    },
    protectedKeys: {
      ...fullNames,
      description:
        "Labels and annotations of a namespace that its tenants cannot set. A key that ends with a slash is a prefix. " +
        "Your list replaces the default.",
      default: [
        "pod-security.kubernetes.io/",
        "scheduler.alpha.kubernetes.io/",
        "quota.gatewright.dev/",
        "openshift.io/",
        "security.openshift.io/",
        "network.openshift.io/",
        "policy-group.network.openshift.io/",
        "workload.openshift.io/",
        "k8s.ovn.org/",
      ],
      examples: [["pod-security.kubernetes.io/", "plan"]],
    },
    allowedValues: {
      description:
        "Values with which tenants, or mutating webhooks in their requests, can add a protected key to their namespace. " +
        "Your map replaces the default.",
      type: "object",
      additionalProperties: { type: "array", items: { type: "string" } },
      default: {
        "pod-security.kubernetes.io/enforce": ["restricted"],
        "pod-security.kubernetes.io/enforce-version": ["latest"],
        "pod-security.kubernetes.io/audit": ["restricted"],
        "pod-security.kubernetes.io/audit-version": ["latest"],
        "pod-security.kubernetes.io/warn": ["restricted"],
        "pod-security.kubernetes.io/warn-version": ["latest"],
      },
      examples: [{ "pod-security.kubernetes.io/enforce": ["baseline", "restricted"] }],
    },
    maxNamespacesPerOwner: {
      description: "Maximum number of namespaces that a user can create. Each one takes memory in every server.",
      type: "integer",
      minimum: 1,
      default: 100,
      examples: [10],
    },
  },
} as const satisfies ConfigSchema;

export type Config = ConfigOf<typeof CONFIG>;

const LISTS = ["administrators", "provisioners", "controllers"] as const;

/** Finds names in the configuration that no user, namespace, ClusterRole, label or annotation can have. */
export function checkConfig(config: Config): ConfigurationIssue[] {
  const issues: ConfigurationIssue[] = [];
  const check = (path: ConfigurationIssue["path"], name: string, noun: string, problem: string | undefined) => {
    if (problem !== undefined) issues.push({ path, message: `"${name}" is not a valid ${noun}: ${problem}` });
  };
  for (const list of LISTS) {
    for (const [index, name] of config[list].entries()) {
      check([list, index], name, "user", findProblem(name, list === "controllers"));
    }
  }
  for (const [index, name] of config.reservedNames.entries()) {
    const problem = name.endsWith("-") ? "end a prefix with *" : undefined;
    check(["reservedNames", index], name, "namespace", problem);
  }
  for (const [index, key] of config.protectedKeys.entries()) {
    check(["protectedKeys", index], key, "label or annotation", findKeyProblem(key));
  }
  for (const key of Object.keys(config.allowedValues)) {
    const problem = key.endsWith("/") ? "write an exact key, not a prefix" : findKeyProblem(key);
    check(["allowedValues", key], key, "label or annotation", problem);
  }
  const checkRole = (path: ConfigurationIssue["path"], name: string) => {
    const problem = /[/%*]|^\.\.?$|^\s|\s$/.test(name) ? "write only its exact name" : undefined;
    check(["clusterRoles", ...path], name, "ClusterRole", problem);
  };
  const { owners, members, grantable } = config.clusterRoles;
  checkRole(["owners"], owners);
  checkRole(["members"], members);
  for (const [index, name] of grantable.entries()) checkRole(["grantable", index], name);
  return issues;
}

const SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const NAMESPACE = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

function findKeyProblem(key: string): string | undefined {
  if (/^[^/]*\b(kubernetes\.io|k8s\.io|gatewright\.dev)$/.test(key)) return "end a prefix with /";
  const [, prefix, name = ""] = /^(?:([^/]*)\/)?(.*)$/s.exec(key) ?? [];
  // The prefix of an annotation can have capital letters.
  const isPrefix = prefix === undefined || (prefix.length <= 253 && SUBDOMAIN.test(prefix.toLowerCase()));
  const isName = /^([a-z0-9]([-\w.]{0,61}[a-z0-9])?)?$/i.test(name);
  return isPrefix && isName
    ? undefined
    : "write a key without a value, such as example.com/plan, or a prefix such as example.com/";
}

const ACCOUNT = "system:serviceaccount:";
const ACCOUNTS = "group:system:serviceaccounts:";

/** Groups of Kubernetes and kubeadm. */
const GROUP =
  /^(system:serviceaccounts|(system:(masters|nodes|(un)?authenticated|bootstrappers|monitoring)|kubeadm:cluster-admins)$)/;

function findProblem(name: string, isExact: boolean): string | undefined {
  if (name.includes("*")) return "patterns are not supported";
  if (/^(group:)?\s|\s$/.test(name)) return "remove the whitespace";
  if (GROUP.test(name)) return "this is a group: write group:<name>";
  if (name.startsWith("group:")) {
    if (isExact) return "list the users of the group";
    if (name.startsWith(`group:${ACCOUNT}`)) {
      return `write one service account without group:, or all of a namespace as ${ACCOUNTS}<namespace>`;
    }
    if (name.startsWith(ACCOUNTS) && !NAMESPACE.test(name.slice(ACCOUNTS.length))) {
      return `write the service accounts of a namespace as ${ACCOUNTS}<namespace>`;
    }
    return name === "group:" ? "write a group as group:<name>" : undefined;
  }
  if (/^groups?:/i.test(name)) return "write a group as group:<name>";
  const [namespace = "", ...rest] = name.slice(ACCOUNT.length).split(":");
  const isWrong = name.startsWith(ACCOUNT)
    ? !NAMESPACE.test(namespace) || !SUBDOMAIN.test(rest.join(":"))
    : /^[\w-]+\/|^(system:)?serviceaccount:[^:]+:/i.test(name);
  return isWrong ? `write a service account as ${ACCOUNT}<namespace>:<name>` : undefined;
}
