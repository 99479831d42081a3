import { isAbsolute, resolve } from "node:path";
import type {
  CertificateProvider,
  ClusterConnection,
  LabelSelector,
  PluginEntry,
  RegistrationProvider,
  ServerOptions,
  ServiceMock,
  ServiceSettings,
  TlsOptions,
  WebhookOptions,
} from "@gatewright/core";
import type { RegisterWebhooksOptions } from "@gatewright/kubernetes";
import { DEFAULT_NAME } from "./identity.ts";
import type { ConfigFile } from "./schema.ts";

/** Folder of the cert-manager certificate in the server's container, as in the output of `gatewright manifests`. */
const TLS_MOUNT_PATH = "/etc/gatewright/tls";

/** The certificate that the server creates and stores in a Secret. */
export interface FileCertificate {
  secret: { name: string };
  service: { name: string; namespace?: string };
  hosts: string[];
}

/** The options for registering a configuration file's webhooks. @internal */
export type FileRegistration = RegisterWebhooksOptions & { name: string };

type ServiceReference = NonNullable<RegisterWebhooksOptions["service"]>;

type ServiceSource = ServiceSettings | ServiceMock;

const SERVICE_FILE_KEYS = ["tokenFile", "caFile", "certFile", "keyFile"] as const;

/** Imports the package lazily, so that a server without a cluster starts faster. */
const importKubernetes = () => import("@gatewright/kubernetes");

/**
 * Converts the content of a configuration file to the options for `createServer`, with absolute paths.
 *
 * @param webhooks - the file's webhooks with the imported plugins
 * @param folder - the base for relative paths
 */
export function toServerOptions(file: ConfigFile, webhooks: ServerOptions["webhooks"], folder: string): ServerOptions {
  const {
    tls,
    cluster,
    registration,
    // Drop the keys that `createServer` doesn't accept in this form.
    apiVersion: _apiVersion,
    kind: _kind,
    deployment: _deployment,
    inspector: _inspector,
    tracing: _tracing,
    conversions: _conversions,
    webhooks: _webhooks,
    ...shared
  } = file;
  const options: Omit<ServerOptions, "webhooks"> = shared;
  if (tls !== undefined) options.tls = toCertificateOptions({ ...file, tls }, folder);
  if (cluster !== undefined) options.cluster = toClusterSource(cluster, folder, file);
  if (registration) options.registration = toRegistrationProvider(file);
  return { ...options, webhooks: mapServices(webhooks, (service) => resolveServiceFiles(service, folder)) };
}

/** Returns the webhooks with a replacement for each of their plugins' `services`. @internal */
export function mapServices(
  webhooks: ServerOptions["webhooks"],
  replace: (service: ServiceSource, name: string) => ServiceSource,
): ServerOptions["webhooks"] {
  const mapEntry = (entry: WebhookOptions["plugins"][number]) => {
    const { services } = entry as Partial<PluginEntry>;
    if (services === undefined) return entry;
    const replaced = Object.entries(services).map(([name, service]) => [name, replace(service, name)]);
    return { ...entry, services: Object.fromEntries(replaced) };
  };
  return Object.fromEntries(
    Object.entries(webhooks).map(([name, webhook]) => [name, { ...webhook, plugins: webhook.plugins.map(mapEntry) }]),
  );
}

/** Leaves malformed settings unchanged, because `defineConfig` runs before they're checked. */
function resolveServiceFiles(service: ServiceSource, folder: string): ServiceSource {
  if (typeof service !== "object" || service === null) return service;
  const resolved = { ...service };
  for (const key of SERVICE_FILE_KEYS) {
    const path = service[key];
    if (typeof path === "string" && path !== "" && !isAbsolute(path)) resolved[key] = resolve(folder, path);
  }
  return resolved;
}

/** Returns the `namespaceSelector` of each webhook that has one, by the name of the webhook. @internal */
export function getNamespaceSelectors({ webhooks }: ConfigFile): Record<string, LabelSelector> {
  return Object.fromEntries(
    Object.entries(webhooks).flatMap(([name, { namespaceSelector }]) =>
      namespaceSelector === undefined ? [] : [[name, namespaceSelector]],
    ),
  );
}

/** Converts a configuration file's `tls` key to the `createServer` option. Paths are resolved against `folder`. */
function toCertificateOptions(
  file: ConfigFile & Required<Pick<ConfigFile, "tls">>,
  folder: string,
): TlsOptions | CertificateProvider {
  const settings = getCertificateSettings(file);
  if (settings !== undefined) {
    const provider: CertificateProvider = async (context) => {
      const { selfManagedCertificate } = await importKubernetes();
      return selfManagedCertificate(settings)(context);
    };
    return Object.assign(provider, { isDeploymentDefault: hasDeploymentDefaults(file) });
  }
  const { files, certManager, development } = file.tls;
  if (certManager !== undefined) {
    return {
      files: { cert: `${TLS_MOUNT_PATH}/tls.crt`, key: `${TLS_MOUNT_PATH}/tls.key`, ca: `${TLS_MOUNT_PATH}/ca.crt` },
    };
  }
  if (files !== undefined) {
    const { cert, key, ca } = files;
    const absolute = { cert: resolve(folder, cert), key: resolve(folder, key) };
    return { files: ca === undefined ? absolute : { ...absolute, ca: resolve(folder, ca) } };
  }
  if (development?.folder === undefined) return file.tls;
  return { development: { ...development, folder: resolve(folder, development.folder) } };
}

/**
 * Returns the settings of the certificate that the server creates itself. Returns undefined if the certificate has
 * another source.
 */
export function getCertificateSettings(file: ConfigFile): FileCertificate | undefined {
  const { secret } = file.tls ?? {};
  if (secret === undefined) return undefined;
  const { port: _port, ...service } = getService(file);
  const { url } = file.registration || {};
  // If the API server calls a URL, the certificate must be valid for its host, without the brackets of an IPv6 address.
  const hosts = url === undefined || !URL.canParse(url) ? [] : [new URL(url).hostname.replace(/^\[|\]$/g, "")];
  return { secret: { name: secret.name ?? `${service.name}-tls` }, service, hosts };
}

/**
 * Converts a configuration file's `cluster` key to a function that connects to the cluster. Paths are resolved against
 * `folder`. As in the registration, `deployment.namespace` takes precedence over the namespace of the login.
 */
export function toClusterSource(
  { kubeconfig, ...rest }: NonNullable<ConfigFile["cluster"]>,
  folder: string,
  { deployment }: ConfigFile,
): () => Promise<ClusterConnection> {
  const settings = kubeconfig === undefined ? rest : { ...rest, kubeconfig: resolve(folder, kubeconfig) };
  return async () => {
    const { connectCluster } = await importKubernetes();
    const connection = await connectCluster(settings);
    return { ...connection, namespace: deployment?.namespace ?? connection.namespace };
  };
}

/** Returns the Kubernetes Service through which the API server calls the webhooks. */
function getService({ registration, deployment }: ConfigFile): ServiceReference {
  const { service = {} } = registration || {};
  const { name = deployment?.name ?? DEFAULT_NAME, namespace = deployment?.namespace, port = 443 } = service;
  return { name, port, ...(namespace !== undefined && { namespace }) };
}

export function getRegistrationSettings(file: ConfigFile): FileRegistration {
  const { deployment, tls } = file;
  const registration = file.registration || {};
  // The Deployment's name is also that of the cert-manager Certificate, and the default for the webhook configurations.
  const name = deployment?.name ?? DEFAULT_NAME;
  const namespace = deployment?.namespace;
  const settings: FileRegistration = { name: registration.name ?? name };
  if (registration.url === undefined) settings.service = getService(file);
  else settings.url = registration.url;
  if (deployment !== undefined) settings.deployment = namespace === undefined ? { name } : { name, namespace };
  if (registration.settleSeconds !== undefined) settings.settleSeconds = registration.settleSeconds;
  if (tls?.certManager !== undefined) settings.certManagerCertificate = name;
  return settings;
}

function toRegistrationProvider(file: ConfigFile): RegistrationProvider {
  const provider: RegistrationProvider = async (context) => {
    const { registerWebhooks } = await importKubernetes();
    return registerWebhooks(getRegistrationSettings(file))(context);
  };
  return Object.assign(provider, { isDeploymentDefault: hasDeploymentDefaults(file) });
}

/** Returns whether `withDeploymentDefaults` applies to a configuration. */
function hasDeploymentDefaults({ deployment, tls }: ConfigFile): boolean {
  return deployment !== undefined && (tls?.secret ?? tls?.certManager) !== undefined;
}
