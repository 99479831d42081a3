import type { ConfigFile } from "@gatewright/server";
import { DEFAULT_PORT, getServerIdentity } from "../../arguments/cluster.ts";
import { DEFAULT_SERVICE_PORT, type ReportIssue } from "../installation.ts";
import { isLoopback } from "../loopback.ts";

const WILDCARD_ADDRESSES = new Set(["0.0.0.0", "::", "[::]"]);
const MIN_UNPRIVILEGED_PORT = 1024;
/** Ports on which the kubelet and kube-proxy listen. */
const NODE_COMPONENT_PORTS = [10_248, 10_249, 10_250, 10_256];

/** Checks the addresses and ports at which the API server, Prometheus and `gatewright inspect` call the server. */
export function checkAddresses(file: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  const { host, port, metrics, inspector, registration } = file;
  const { service, url = "" } = registration || {};
  for (const [pointer, address, callers] of [
    ["/host", host, "the API server and the kubelet call"],
    ["/metrics/host", metrics?.host, "Prometheus calls"],
  ] as const) {
    if (address === undefined || WILDCARD_ADDRESSES.has(address)) continue;
    error(pointer, `in a pod, ${callers} the pod's IP address, not ${address}: remove host`);
  }
  if (port === 0) error("/port", "must be a fixed port in a cluster: set port: 8443");
  if (metrics?.port === 0) {
    error("/metrics/port", "must be a fixed port in a cluster: set metrics: { port: 9090 }");
  }
  if (inspector?.port === 0) error("/inspector/port", "must be a fixed port in a cluster: remove port");
  if (metrics !== undefined && metrics.port !== 0 && metrics.port === (port ?? DEFAULT_PORT)) {
    error("/metrics/port", "is already the webhook port: use 9090");
  }
  if (metrics !== undefined && metrics.port === (service?.port ?? DEFAULT_SERVICE_PORT)) {
    error("/metrics/port", "is already the Service's port for the webhooks: use 9090");
  }
  for (const [pointer, portNumber] of listFixedPorts(file)) {
    if (portNumber >= MIN_UNPRIVILEGED_PORT) continue;
    warn(
      pointer,
      "must be above 1023, because some container runtimes allow lower ports only for root. The Service always uses port 443",
    );
  }
  const hostname = URL.parse(url)?.hostname;
  if (hostname !== undefined && isLoopback(hostname)) {
    error(
      "/registration/url",
      `${hostname} is the API server's own machine: remove url, so that the API server calls the Service`,
    );
  }
}

/** Checks the settings that behave differently with `hostNetwork`. */
export function checkHostNetwork(file: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  const { enabled, ...rules } = file.deployment?.networkPolicy ?? {};
  // The NetworkPolicy is enabled by default, so complain only if the file explicitly asks for one.
  const wantsNetworkPolicy = enabled ?? Object.keys(rules).length > 0;
  if (wantsNetworkPolicy) {
    error(
      "/deployment/networkPolicy",
      "has no effect with hostNetwork: remove it, and restrict the ports with the nodes' firewall",
    );
  }
  for (const [pointer, portNumber] of listFixedPorts(file)) {
    if (portNumber < MIN_UNPRIVILEGED_PORT) {
      error(pointer, "must be above 1023 with hostNetwork, because the server does not run as root");
    } else if (NODE_COMPONENT_PORTS.includes(portNumber)) {
      error(pointer, "is used by the kubelet or kube-proxy: with hostNetwork, choose a free port");
    }
  }
  if (file.inspector !== undefined) {
    warn("/inspector", "with hostNetwork, any process on the node can read the recorded reviews");
  }
}

/** Checks that the webhooks are registered with the Service that the manifests create. */
export function checkService(file: ConfigFile, warn: ReportIssue): void {
  const { name, namespace } = getServerIdentity(file);
  const { service } = file.registration || {};
  const called = { name: service?.name ?? name, namespace: service?.namespace ?? namespace };
  if (called.name !== name || called.namespace !== namespace) {
    warn(
      "/registration/service",
      `the API server will call the Service ${called.namespace}/${called.name}, but these manifests create ${namespace}/${name}`,
    );
  }
}

/** Checks the webhooks' paths. With a Service, the API server rejects a segment that isn't a DNS name. */
export function checkPaths({ registration, webhooks }: ConfigFile, error: ReportIssue): void {
  if (!registration || registration.url !== undefined) return;
  for (const [name, webhook] of Object.entries(webhooks)) {
    for (const [phase, path] of Object.entries(webhook.paths ?? {})) {
      if (path === "/" || /^(?:[/.][a-z0-9](?:[-a-z0-9]*[a-z0-9])?)+$/.test(path)) continue;
      const message = "must have only lowercase letters, digits, hyphens and dots, or the API server rejects it";
      error(`/webhooks/${name}/paths/${phase}`, `${message}: /${phase}-pods`);
    }
  }
}

/** Returns the pointer and the number of the webhook port and the metrics port, unless they're missing or 0. */
function listFixedPorts({ port = 0, metrics }: ConfigFile): [string, number][] {
  return Object.entries({ "/port": port, "/metrics/port": metrics?.port ?? 0 }).filter(([, number]) => number !== 0);
}
