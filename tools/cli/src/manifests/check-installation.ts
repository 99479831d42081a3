import { isAbsolute, posix } from "node:path";
import { findQuantityIssues } from "@gatewright/core";
import { createIssue, type LocatedIssue, toJsonPointer } from "@gatewright/core/config";
import { asObject, asString } from "@gatewright/core/k8s";
import type { ConfigFile } from "@gatewright/server";
import { DEFAULT_NAME, DEFAULT_PORT, getDefaultNamespace } from "../arguments/cluster.ts";
import { DEFAULT_SERVICE_PORT, monitoringKeys, paths } from "./installation.ts";
import { isLoopback } from "./loopback.ts";

const WILDCARD_ADDRESSES = new Set(["0.0.0.0", "::", "[::]"]);
const MAX_NAMESPACE_LENGTH = 63;
const MIN_UNPRIVILEGED_PORT = 1024;
/** Ports on which the kubelet and kube-proxy listen. */
const NODE_COMPONENT_PORTS = [10_248, 10_249, 10_250, 10_256];

const RESERVED_LABELS = /^app\.kubernetes\.io\/(?:name|instance|managed-by)$/;
const SYSTEM_NAMESPACES = ["default", "kube-node-lease", "kube-public", "kube-system"];
const RESERVED_PATHS: readonly string[] = [paths.config, paths.certificate];

/** Advice at the end of error messages about plugin files that cannot be loaded from the server's ConfigMap. */
export const ADD_TO_IMAGE_HINT = 'add it to the image and to "exports" in package.json: my-policies/no-latest';

/** Adds a problem with the field at a JSON pointer. The message says what to write in the file instead. */
type ReportIssue = (pointer: string, message: string) => void;

/**
 * Checks whether a configuration file that works on a laptop also works in a cluster. With `errors`, the installation
 * cannot work. With `warnings`, it works, but can be improved.
 *
 * @param image - the server's image, from the file or the command line
 * @param isYaml - whether the file is YAML, which the manifests contain. Any other file must be in the image.
 */
export function checkInstallation(
  file: ConfigFile,
  image: string | undefined,
  isYaml: boolean,
): Record<"errors" | "warnings", LocatedIssue[]> {
  const errors: LocatedIssue[] = [];
  const warnings: LocatedIssue[] = [];
  const error: ReportIssue = (pointer, message) => errors.push(createIssue(pointer, message));
  const warn: ReportIssue = (pointer, message) => warnings.push(createIssue(pointer, message));
  checkAddresses(file, error, warn);
  checkCertificateAndFiles(file, error);
  if (file.registration === undefined) {
    const settings = ["registration: {}"];
    if (file.cluster === undefined) settings.push("cluster: { inCluster: true }");
    if (file.tls?.files !== undefined && file.tls.files.ca === undefined) settings.push("tls.files.ca");
    error(
      "/registration",
      `is missing, so nothing would call the server: set ${settings.join(" and ")} to let the server register its ` +
        "webhooks, or registration: false if you register them yourself",
    );
  }
  // The loader accepts this, so that commands that start no server, such as `review` and `unregister`, still work.
  if (file.events === true && file.cluster === undefined) {
    error("/events", "needs a cluster, or the server exits: add cluster: { inCluster: true }");
  }
  checkPlugins(file, error, warn);
  checkImage(image, isYaml, error, warn);
  checkDeployment(file, error, warn);
  checkVolumes(file, error, warn);
  checkEnv(file, error);
  checkService(file, warn);
  checkPaths(file, error);
  if (file.deployment?.hostNetwork === true) checkHostNetwork(file, error, warn);
  checkResources(file, error);
  return { errors, warnings };
}

/** Checks the addresses and ports at which the API server, Prometheus and `gatewright inspect` call the server. */
function checkAddresses(
  { host, port, metrics, inspector, registration }: ConfigFile,
  error: ReportIssue,
  warn: ReportIssue,
): void {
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
  for (const [pointer, portNumber] of [
    ["/port", port],
    ["/metrics/port", metrics?.port],
  ] as const) {
    if (portNumber === undefined || portNumber === 0 || portNumber >= MIN_UNPRIVILEGED_PORT) continue;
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
function checkHostNetwork(
  { port, metrics, inspector, deployment }: ConfigFile,
  error: ReportIssue,
  warn: ReportIssue,
): void {
  const { enabled, ...rules } = deployment?.networkPolicy ?? {};
  // The NetworkPolicy is enabled by default, so complain only if the file explicitly asks for one.
  const wantsNetworkPolicy = enabled ?? Object.keys(rules).length > 0;
  if (wantsNetworkPolicy) {
    error(
      "/deployment/networkPolicy",
      "has no effect with hostNetwork: remove it, and restrict the ports with the nodes' firewall",
    );
  }
  for (const [pointer, portNumber] of [
    ["/port", port],
    ["/metrics/port", metrics?.port],
  ] as const) {
    if (portNumber === undefined || portNumber === 0) continue;
    if (portNumber < MIN_UNPRIVILEGED_PORT) {
      error(pointer, "must be above 1023 with hostNetwork, because the server does not run as root");
    } else if (NODE_COMPONENT_PORTS.includes(portNumber)) {
      error(pointer, "is used by the kubelet or kube-proxy: with hostNetwork, choose a free port");
    }
  }
  if (inspector !== undefined) {
    warn("/inspector", "with hostNetwork, any process on the node can read the recorded reviews");
  }
}

/** Checks whether the server's certificate and other configured files exist in the server's pods. */
function checkCertificateAndFiles({ tls, cluster, registration, deployment }: ConfigFile, error: ReportIssue): void {
  const { files, secret, certManager } = tls ?? {};
  if (files === undefined && secret === undefined && certManager === undefined) {
    error(
      "/tls",
      "a cluster needs a certificate that the API servers trust: set tls.secret: {}, tls.certManager or tls.files",
    );
  }
  const mounted = (deployment?.volumes ?? []).map(({ path }) => path);
  for (const [pointer, path] of [
    ["/tls/files/cert", files?.cert],
    ["/tls/files/key", files?.key],
    ["/tls/files/ca", files?.ca],
    ["/cluster/kubeconfig", cluster?.kubeconfig],
  ] as const) {
    const message = path === undefined ? undefined : describeUnmountedFile(path, mounted);
    if (message !== undefined) error(pointer, message);
  }
  if (cluster?.kubeconfig === undefined && cluster?.context !== undefined) {
    error("/cluster/context", "a pod uses its service account instead of a kubeconfig: set cluster: {}");
  }
  if (registration && files !== undefined && files.ca === undefined) {
    error("/tls/files", "registration needs the CA of the certificate: also set ca");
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

// `path-component` in github.com/distribution/reference, such as `my-app` in `example.com/my-app`.
const PATH_COMPONENT = /[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*/.source;
const HOST = /(?:[\w.-]+|\[[\da-fA-F:]+\])(?::\d+)?\//.source;
const TAG = /:\w[\w.-]{0,127}/.source;
const DIGEST = /@[a-z\d]+(?:[-_+.][a-z\d]+)*:[\da-f]+/.source;
const IMAGE_REFERENCE = new RegExp(`^(?:${HOST})?${PATH_COMPONENT}(?:/${PATH_COMPONENT})*(?:${TAG})?(?:${DIGEST})?$`);

/** Returns whether a text is a valid reference to a container image: `[host[:port]/]name[/name][:tag][@digest]`. */
export const isImageReference = (text: string): boolean => IMAGE_REFERENCE.test(text);

/** Matches an image with a digest, or with a tag other than `latest`. */
const PINNED_IMAGE = /@sha256:|:(?!latest$)[^/:]+$/;

function checkImage(image: string | undefined, isYaml: boolean, error: ReportIssue, warn: ReportIssue): void {
  if (image === undefined) {
    const dockerfile = isYaml
      ? "or the one in Gatewright's repository if you have no custom plugin packages"
      : "because the image must contain this file (see docs/guides/serve.md in Gatewright's repository)";
    error(
      "/deployment",
      "needs an image with your plugins: build it with `docker build -t IMAGE .`, and push it with `docker push " +
        `IMAGE\`. Use your project's Dockerfile, ${dockerfile}. ` +
        "Then set deployment.image or use --image IMAGE, such as registry.example.com/my-webhook:1",
    );
  } else if (!isImageReference(image)) {
    error("/deployment/image", `must be host/name:tag in lowercase, not "${image}"`);
  } else if (!PINNED_IMAGE.test(image)) {
    warn(
      "/deployment/image",
      `the tag of ${image} can point to different images in different replicas: use a version or a digest`,
    );
  }
}

/** Checks the Deployment's name, namespace, replicas, monitoring and labels. */
function checkDeployment(
  { deployment = {}, metrics, leaderElection }: ConfigFile,
  error: ReportIssue,
  warn: ReportIssue,
): void {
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

function checkResources({ deployment }: ConfigFile, error: ReportIssue): void {
  const { requests = {}, limits = {} } = deployment?.resources ?? {};
  for (const { path, message } of findQuantityIssues({ requests, limits }, ["deployment", "resources"])) {
    error(toJsonPointer(...path), message);
  }
}

function checkVolumes({ deployment = {}, tls }: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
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

function checkEnv({ deployment = {} }: ConfigFile, error: ReportIssue): void {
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

/** Checks that the webhooks are registered with the Service that the manifests create. */
function checkService({ deployment = {}, registration }: ConfigFile, warn: ReportIssue): void {
  const { name = DEFAULT_NAME, namespace = getDefaultNamespace(name) } = deployment;
  const { service } = registration || {};
  const called = { name: service?.name ?? name, namespace: service?.namespace ?? namespace };
  if (called.name !== name || called.namespace !== namespace) {
    warn(
      "/registration/service",
      `the API server will call the Service ${called.namespace}/${called.name}, but these manifests create ${namespace}/${name}`,
    );
  }
}

/** Checks the webhooks' paths. With a Service, the API server rejects a segment that isn't a DNS name. */
function checkPaths({ registration, webhooks }: ConfigFile, error: ReportIssue): void {
  if (!registration || registration.url !== undefined) return;
  for (const [name, webhook] of Object.entries(webhooks)) {
    for (const [phase, path] of Object.entries(webhook.paths ?? {})) {
      if (path === "/" || /^(?:[/.][a-z0-9](?:[-a-z0-9]*[a-z0-9])?)+$/.test(path)) continue;
      const message = "must have only lowercase letters, digits, hyphens and dots, or the API server rejects it";
      error(`/webhooks/${name}/paths/${phase}`, `${message}: /${phase}-pods`);
    }
  }
}

/** Returns whether a plugin is a file in the same folder as the configuration file, such as `./no-latest.ts`. */
export function isSiblingFile(plugin: string): boolean {
  return /^\.\/[-.\w]+$/.test(plugin);
}

/** Checks that the server can load the plugins in its pods, and that no exception has expired. */
function checkPlugins({ webhooks, conversions = [] }: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  const today = new Date().toISOString().slice(0, "2027-01-31".length);
  const checkExceptions = (pointer: string, exceptions: readonly { until: string }[] = []) => {
    for (const [index, { until }] of exceptions.entries()) {
      if (until >= today) continue;
      const message = "the exception has expired: remove it, or set a later date";
      warn(`${pointer}/exceptions/${index}/until`, message);
    }
  };
  const checkSpecifier = (specifier: string, pointer: string) => {
    const isRelative = specifier.startsWith("./") || specifier.startsWith("../");
    if (isRelative && !isSiblingFile(specifier)) {
      error(pointer, `is a file in another folder: move it to the folder of this file, or ${ADD_TO_IMAGE_HINT}`);
    } else if (isAbsolute(specifier) || specifier.startsWith("file:")) {
      warn(pointer, "must have the same path in the image");
    }
  };
  for (const [name, webhook] of Object.entries(webhooks)) {
    checkExceptions(`/webhooks/${name}`, webhook.exceptions);
    for (const [index, { plugin, exceptions }] of webhook.plugins.entries()) {
      checkExceptions(`/webhooks/${name}/plugins/${index}`, exceptions);
      checkSpecifier(plugin, `/webhooks/${name}/plugins/${index}/plugin`);
    }
  }
  for (const [index, specifier] of conversions.entries()) checkSpecifier(specifier, `/conversions/${index}`);
}
