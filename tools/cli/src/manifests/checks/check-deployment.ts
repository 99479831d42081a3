import { posix } from "node:path";
import { findQuantityIssues } from "@gatewright/core";
import { toJsonPointer } from "@gatewright/core/config";
import { asObject, asString } from "@gatewright/core/k8s";
import type { ConfigFile } from "@gatewright/server";
import { DEFAULT_NAME, getDefaultNamespace } from "../../arguments/cluster.ts";
import { monitoringKeys, paths, type ReportIssue } from "../installation.ts";

const MAX_NAMESPACE_LENGTH = 63;
const RESERVED_LABELS = /^app\.kubernetes\.io\/(?:name|instance|managed-by)$/;
const SYSTEM_NAMESPACES = ["default", "kube-node-lease", "kube-public", "kube-system"];
const RESERVED_PATHS: readonly string[] = [paths.config, paths.certificate];

/** Checks the Deployment's name, namespace, replicas, monitoring and labels. */
export function checkDeployment(file: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  const { deployment = {}, metrics, leaderElection } = file;
  const { name = DEFAULT_NAME, namespace = getDefaultNamespace(name), replicas = 2 } = deployment;
  if (!/^[a-z]/.test(name)) {
    error("/deployment/name", "must start with a letter, because it is used as a Service name");
  }
  if (namespace.length > MAX_NAMESPACE_LENGTH) {
    error("/deployment/name", "is too long for the default namespace: shorten it, or set deployment.namespace");
  }
  if (SYSTEM_NAMESPACES.includes(namespace)) {
    error(
      "/deployment/namespace",
      `the server needs a dedicated namespace, because the webhooks do not protect it. Remove this line to use ${getDefaultNamespace(name)}`,
    );
  }
  if (replicas === 1) {
    warn(
      "/deployment/replicas",
      "with one replica, every restart is an outage during which failurePolicy: Fail denies all requests: use at least 2",
    );
  }
  if (replicas !== 1 && leaderElection?.identity !== undefined) {
    error("/leaderElection/identity", "must be different for each replica: remove it");
  }
  for (const key of monitoringKeys) {
    if (deployment[key]?.enabled !== true || metrics !== undefined) continue;
    error(`/deployment/${key}`, "requires metrics: add metrics: { port: 9090 }");
  }
  for (const key of Object.keys(deployment.podLabels ?? {})) {
    if (RESERVED_LABELS.test(key)) {
      error("/deployment/podLabels", `${key} is reserved for the Deployment`);
    }
  }
}

export function checkResources({ deployment }: ConfigFile, error: ReportIssue): void {
  const { requests = {}, limits = {} } = deployment?.resources ?? {};
  for (const { path, message } of findQuantityIssues({ requests, limits }, ["deployment", "resources"])) {
    error(toJsonPointer(...path), message);
  }
}

export function checkVolumes({ deployment = {}, tls }: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  for (const [index, { path, secret, configMap }] of (deployment.volumes ?? []).entries()) {
    const pointer = `/deployment/volumes/${index}`;
    if ((secret === undefined) === (configMap === undefined)) {
      error(pointer, "needs either secret or configMap");
    }
    if (RESERVED_PATHS.includes(path.replace(/\/+$/, ""))) {
      error(pointer, `${path} is already in use: choose another path`);
    }
    if (tls?.files !== undefined && secret === `${deployment.name ?? DEFAULT_NAME}-tls`) {
      const problem = "running replicas with a self-managed certificate overwrite this Secret";
      warn(`${pointer}/secret`, `${problem}: if you are switching to tls.files, put yours into another Secret`);
    }
  }
}

export function checkEnv({ deployment = {} }: ConfigFile, error: ReportIssue): void {
  const names = (deployment.env ?? []).map((variable) => asString(asObject(variable)["name"]));
  for (const [index, name] of names.entries()) {
    const pointer = `/deployment/env/${index}/name`;
    if (name === "NODE_OPTIONS") {
      error(pointer, "is reserved for the heap size, which is derived from resources.limits.memory: remove it");
    } else if (name !== undefined && names.indexOf(name) !== index) {
      error(pointer, `${name} is set twice: remove one`);
    }
  }
}

/**
 * Returns why a configured file does not exist in the server's pods. Returns undefined if the file is in a mounted
 * volume.
 */
export function describeUnmountedFile(path: string, mounted: readonly string[]): string | undefined {
  if (!posix.isAbsolute(path)) {
    return `must be an absolute path in the pod, below a path of deployment.volumes: [{ secret: gatewright-files, path: /etc/gatewright/files }]`;
  }
  const normalized = posix.normalize(path);
  const containsFile = (folder: string) => normalized.startsWith(`${posix.normalize(folder).replace(/\/$/, "")}/`);
  if (mounted.some(containsFile)) return undefined;
  return `the pod has no volume for this path: add deployment.volumes: [{ secret: gatewright-files, path: ${posix.dirname(normalized)} }]`;
}
