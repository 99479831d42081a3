#!/usr/bin/env node
import { text } from "node:stream/consumers";
import type { KubernetesObject } from "@gatewright/core";
import { getOwnership } from "../ownership.ts";
import { type ClusterObjects, findClusterWriters } from "./find-cluster-writers.ts";
import { formatClusterWriters } from "./format-cluster-writers.ts";

const USAGE = `\
Prints the administrators and controllers of a cluster for the plugin's config, and the namespaces
without an owner. The command reads the cluster's objects from standard input:

  kubectl get clusterroles,clusterrolebindings,namespaces,serviceaccounts -A -o json |
    npx --no -- @gatewright/plugin-namespace-tenancy
`;

/** Parses the output of `kubectl get -o json`. Returns undefined if it isn't a list, or if a kind is missing. */
function parseObjects(json: string): ClusterObjects | undefined {
  try {
    const { items } = JSON.parse(json) as { items: KubernetesObject[] };
    const kinds = Object.groupBy(items, ({ kind }) => kind);
    const objects = {
      clusterRoles: kinds["ClusterRole"],
      clusterRoleBindings: kinds["ClusterRoleBinding"],
      namespaces: kinds["Namespace"],
      serviceAccounts: kinds["ServiceAccount"],
    };
    // Require every kind, because kubectl still prints the others if the user isn't allowed to list one.
    return Object.values(objects).includes(undefined) ? undefined : (objects as ClusterObjects);
  } catch {
    return undefined;
  }
}

/** Returns a YAML comment with the namespaces that no user owns, except those of Kubernetes and Gatewright. */
function formatUnowned({ namespaces }: ClusterObjects): string {
  const names = namespaces
    .filter((namespace) => getOwnership(namespace).state === "unowned")
    .filter(({ metadata }) => metadata?.labels?.["app.kubernetes.io/managed-by"] !== "gatewright")
    .map(({ metadata }) => metadata?.name ?? "")
    .filter((name) => !name.startsWith("kube-"));
  return names.length === 0 ? "" : `# Namespaces without an owner: ${names.join(", ")}\n`;
}

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const isSupportedNode = major > 26 || (major === 26 && minor >= 15);
if (!isSupportedNode) {
  process.stderr.write(`Node ${process.versions.node} is too old: Gatewright needs 26.15 or newer\n`);
  process.exit(2);
}

// The command takes no arguments, so any argument, such as --help, prints the usage.
const hasInput = process.argv.length === 2 && !process.stdin.isTTY;
const objects = hasInput ? parseObjects(await text(process.stdin)) : undefined;
if (objects === undefined) {
  const reason = hasInput ? "Standard input is not a JSON list with all four kinds.\n\n" : "";
  process.stderr.write(reason + USAGE);
  process.exitCode = 2;
} else {
  process.stdout.write(formatClusterWriters(findClusterWriters(objects)) + formatUnowned(objects));
}
