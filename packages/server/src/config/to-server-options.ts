import { resolve } from "node:path";
import type {
  CertificateProvider,
  ClusterConnection,
  LabelSelector,
  RegistrationProvider,
  ServerOptions,
  TlsOptions,
} from "@gatewright/core";
import type { CertificateFiles } from "@gatewright/core/tls";
import type { RegisterWebhooksOptions } from "@gatewright/kubernetes";
import type { ConfigFile } from "./schema.ts";

/**
 * Converts the content of a configuration file to the options for `createServer`, with absolute paths.
 *
 * @param webhooks - the file's webhooks with the imported plugins
 * @param folder - the folder in which relative paths start
 */
export function toServerOptions(file: ConfigFile, webhooks: ServerOptions["webhooks"], folder: string): ServerOptions {
  const { webhooks: _webhooks, tls, cluster, registration, ...others } = file;
  const { apiVersion: _apiVersion, kind: _kind, deployment: _deployment, ...served } = others;
  const { inspector: _inspector, tracing: _tracing, conversions: _conversions, ...rest } = served;
  return {
    ...rest,
    ...(tls === undefined ? {} : { tls: toCertificateOptions({ ...file, tls }, folder) }),
    ...(cluster === undefined ? {} : { cluster: toClusterSource(cluster, folder, file) }),
    ...(registration === undefined ? {} : { registration: toRegistration(file) }),
    webhooks,
  };
}

/** Returns the `namespaceSelector` of each webhook that has one, by the name of the webhook. @internal */
export function getNamespaceSelectors({ webhooks }: ConfigFile): Record<string, LabelSelector> {
  return Object.fromEntries(
    Object.entries(webhooks).flatMap(([name, { namespaceSelector }]) =>
      namespaceSelector === undefined ? [] : [[name, namespaceSelector]],
    ),
  );
}

/** Folder of the cert-manager certificate in the server's container, as in the output of `gatewright manifests`. */
const MOUNTED = "/etc/gatewright/tls";

/**
 * Converts the key `tls` of a configuration file to the option `tls` of `createServer`. Relative paths start in
 * `folder`.
 */
function toCertificateOptions(
  file: ConfigFile & Required<Pick<ConfigFile, "tls">>,
  folder: string,
): TlsOptions | CertificateProvider {
  const settings = certificateSettings(file);
  if (settings !== undefined) {
    return async (context) => {
      const { selfManagedCertificate } = await import("@gatewright/kubernetes");
      return selfManagedCertificate(settings)(context);
    };
  }
  const { files, certManager, development } = file.tls;
  if (certManager !== undefined) {
    const [cert, key, ca] = ["tls.crt", "tls.key", "ca.crt"].map((name) => `${MOUNTED}/${name}`);
    return { files: { cert, key, ca } as Required<CertificateFiles> };
  }
  if (files !== undefined) {
    const { cert, key, ca } = files;
    const absolute = { cert: resolve(folder, cert), key: resolve(folder, key) };
    return { files: ca === undefined ? absolute : { ...absolute, ca: resolve(folder, ca) } };
  }
  if (development?.folder === undefined) return file.tls;
  return { development: { ...development, folder: resolve(folder, development.folder) } };
}

/** The certificate that the server creates and stores in a Secret. */
export interface FileCertificate {
  secret: { name: string };
  service: { name: string; namespace?: string };
  hosts: string[];
}

/**
 * Returns the settings of the certificate that the server creates itself. Returns undefined if the certificate has
 * another source.
 */
export function certificateSettings(file: ConfigFile): FileCertificate | undefined {
  const { secret } = file.tls ?? {};
  if (secret === undefined) return undefined;
  const { port: _port, ...service } = getServiceName(file);
  const url = file.registration?.url;
  // If the API server calls a URL, it checks the certificate for the URL's host, and not for the Service.
  const hosts = url === undefined || !URL.canParse(url) ? [] : [new URL(url).hostname.replace(/^\[|\]$/g, "")];
  return { secret: { name: secret.name ?? `${service.name}-tls` }, service, hosts };
}

/**
 * Converts the key `cluster` of a configuration file to a function that connects to the cluster. Relative paths start
 * in `folder`. As in the registration, `deployment.namespace` takes precedence over the namespace of the login.
 */
export function toClusterSource(
  { kubeconfig, ...rest }: NonNullable<ConfigFile["cluster"]>,
  folder: string,
  { deployment }: ConfigFile,
): () => Promise<ClusterConnection> {
  const settings = kubeconfig === undefined ? rest : { ...rest, kubeconfig: resolve(folder, kubeconfig) };
  return async () => {
    const { connectCluster } = await import("@gatewright/kubernetes");
    const connection = await connectCluster(settings);
    return { ...connection, namespace: deployment?.namespace ?? connection.namespace };
  };
}

/** Settings with which the webhooks of a configuration file are registered at the API server. @internal */
export type FileRegistration = RegisterWebhooksOptions & { name: string };

type ServiceReference = NonNullable<RegisterWebhooksOptions["service"]>;

const DEFAULT_NAME = "gatewright";

/** Returns the Kubernetes Service through which the API server calls the webhooks. */
function getServiceName({ registration, deployment }: ConfigFile): ServiceReference {
  const { name = deployment?.name ?? DEFAULT_NAME, port = 443 } = registration?.service ?? {};
  const namespace = registration?.service?.namespace ?? deployment?.namespace;
  return { name, port, ...(namespace !== undefined && { namespace }) };
}

/** Returns the settings with which the webhooks of a configuration file are registered at the API server. */
export function registrationSettings(file: ConfigFile): FileRegistration {
  const { registration = {}, deployment, tls } = file;
  const deployed = deployment?.name ?? DEFAULT_NAME;
  const namespace = deployment?.namespace;
  return {
    name: registration.name ?? deployed,
    ...(registration.url === undefined ? { service: getServiceName(file) } : { url: registration.url }),
    ...(deployment !== undefined && {
      deployment: { name: deployed, ...(namespace !== undefined && { namespace }) },
    }),
    ...(registration.settleSeconds !== undefined && {
      settleSeconds: registration.settleSeconds,
    }),
    ...(tls?.certManager !== undefined && { certManagerCertificate: deployed }),
  };
}

/** Returns a function that registers the webhooks of a configuration file at the API server. */
function toRegistration(file: ConfigFile): RegistrationProvider {
  return async (context) => {
    const { registerWebhooks } = await import("@gatewright/kubernetes");
    return registerWebhooks(registrationSettings(file))(context);
  };
}
