import type { ConfigOf, ConfigSchema, ConfigurationIssue } from "@gatewright/core";

const text = { type: "string", minLength: 1 } as const;
const absolutePath = { type: "string", pattern: "^/" } as const;

const cluster = {
  type: "object",
  additionalProperties: false,
  required: ["name", "namespace", "members"],
  properties: {
    name: { ...text, description: "The name of the etcd cluster in messages." },
    namespace: { ...text, description: "The namespace of the members' Pods." },
    members: {
      description: "The client URL of each member, including the port, keyed by Pod name.",
      type: "object",
      minProperties: 1,
      additionalProperties: { type: "string", pattern: "^https?://[^/]+:[0-9]+$" },
    },
    tls: {
      description: "Paths to PEM files. They are read on every review, so you can rotate them.",
      type: "object",
      additionalProperties: false,
      required: ["caFile"],
      dependencies: { certFile: ["keyFile"], keyFile: ["certFile"] },
      properties: {
        caFile: { ...absolutePath, description: "The CA of the members' certificates." },
        certFile: { ...absolutePath, description: "The client certificate." },
        keyFile: { ...absolutePath, description: "The key of the client certificate." },
        serverName: { ...text, description: "The name in the certificates of all members." },
      },
    },
    login: {
      description: "An etcd user with the role `root`, if the user has no client certificate.",
      type: "object",
      additionalProperties: false,
      required: ["username", "passwordFile"],
      properties: { username: text, passwordFile: absolutePath },
    },
    leader: {
      description: "`deny` the deletion of the leader's Pod, or `transfer` the leadership first.",
      type: "string",
      enum: ["deny", "transfer"],
      default: "deny",
    },
  },
} as const;

/** The annotation that exempts a Pod from the guard. Its value is the reason. */
export const BREAK_GLASS_ANNOTATION = "etcd-leader-guard.gatewright.dev/break-glass";

export const CONFIG = {
  type: "object",
  additionalProperties: false,
  required: ["clusters"],
  properties: {
    clusters: { type: "array", minItems: 1, items: cluster },
    breakGlass: {
      description: "Groups whose members can delete any Pod.",
      type: "array",
      items: {
        type: "string",
        pattern: "^(?!group:)[^*]+$",
        errorMessage: "must be a group name, without wildcards or the group: prefix",
      },
      default: [],
    },
  },
} as const satisfies ConfigSchema;

export type ClusterConfig = ConfigOf<typeof CONFIG>["clusters"][number];

/** Returns whether a Pod belongs to an etcd cluster. Ignores its ordinal, to cover Pods from a later scale-up. */
export function hasMember({ members }: ClusterConfig, pod: string): boolean {
  // `etcd-0` and `etcd-12` both become `etcd-`.
  const stripOrdinal = (name: string) => name.replace(/-\d+$/, "-");
  return Object.keys(members).some((name) => stripOrdinal(name) === stripOrdinal(pod));
}

/** Returns the first DNS label of a URL's host. Behind a headless Service, that's the name of a Pod. */
export function getHostLabel(url: string): string {
  return URL.parse(url)?.hostname.split(".")[0] ?? "";
}

const NAMESPACE_NAME = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;
const POD_NAME = /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/;

/** Finds namespaces, members and groups that can never match, and Pods that belong to two clusters. */
export function checkConfig({ clusters, breakGlass }: ConfigOf<typeof CONFIG>): ConfigurationIssue[] {
  const issues: ConfigurationIssue[] = [];
  for (const [index, { namespace, members }] of clusters.entries()) {
    if (!NAMESPACE_NAME.test(namespace)) {
      const message = "must be the name of a namespace, without wildcards";
      issues.push({ path: ["clusters", index, "namespace"], message });
    }
    for (const pod of Object.keys(members)) {
      const path = ["clusters", index, "members"];
      if (!POD_NAME.test(pod)) {
        issues.push({ path, message: `"${pod}" must be the name of a Pod, without wildcards` });
      }
      const earlier = clusters.slice(0, index).find((other) => other.namespace === namespace && hasMember(other, pod));
      if (earlier !== undefined) {
        issues.push({ path, message: `the Pod ${pod} already belongs to the cluster "${earlier.name}"` });
      }
    }
  }
  for (const [index, group] of breakGlass.entries()) {
    // This is the username of a service account. Its groups start with `system:serviceaccounts`, in the plural.
    if (!group.startsWith("system:serviceaccount:")) continue;
    issues.push({ path: ["breakGlass", index], message: "must be a group, but is a user" });
  }
  return issues;
}
