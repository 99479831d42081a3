import type { ClusterConnection, ConversionEndpoint, KubernetesObject } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { isEqualData } from "@gatewright/core/k8s";
import {
  belongsToInstallation,
  type ConfiguredWebhook,
  INJECT_CA_ANNOTATION,
  INSTALLATION_ANNOTATION,
  toCaBundleField,
  toClientConfig,
  type WebhookClient,
} from "../configurations/webhook-configurations.ts";
import { CA_ADDED_ANNOTATION, callsServer } from "./ca-bundle.ts";
import type { RegistrationSettings } from "./registration-settings.ts";

/** The resource key of CustomResourceDefinitions. @internal */
export const CRDS = "apiextensions.k8s.io/v1/customresourcedefinitions";

/** Label on a CustomResourceDefinition that a server converts. The value is the name of the server's registration. */
const CONVERTED_BY_LABEL = "gatewright.dev/converted-by";

/**
 * Annotation on a CustomResourceDefinition that had the strategy `None` before a registration. `managedFields` cannot
 * tell this: a client that later writes the same strategy by an update does not become its owner.
 */
const WAS_MISSING_ANNOTATION = "gatewright.dev/conversion-was-missing";

/** Tells the user why conversion webhooks are never unregistered, and what to do before an uninstall. @internal */
export const CONVERSIONS_REMAIN_WARNING =
  "the conversion webhooks stay registered, because API servers would return and store objects with missing fields " +
  "without them. While no server runs, requests that need a conversion fail. Before an uninstall, migrate the " +
  "objects to one version: see docs/conversion.md";

/** A CustomResourceDefinition as the API server returns it, with the fields that concern conversions. @internal */
export interface LiveCrd extends KubernetesObject {
  spec?: {
    names?: { kind?: string };
    versions?: { name: string; served?: boolean }[];
    conversion?: {
      strategy: string;
      webhook?: { conversionReviewVersions: string[]; clientConfig?: ConfiguredWebhook["clientConfig"] };
    };
  };
  status?: { storedVersions?: string[] };
}

/** How API servers call a server for conversions. `RegistrationSettings` has all fields except the CAs. @internal */
export interface ConversionOptions {
  /** Name of the server's webhook configurations. */
  readonly name: string;
  /** The namespace and the Deployment's name, such as `gatewright-system/gatewright`. */
  readonly installation: string;
  readonly clientConfig: WebhookClient;
  /** PEM of all CAs that can have signed the server's certificate. @default cert-manager writes the CA */
  readonly caBundle?: string | undefined;
  /** `namespace/name` of the cert-manager Certificate whose CA the cainjector writes if there is no `caBundle`. */
  readonly certManager?: string | undefined;
  /** When a replica has last added its CA to `caBundle`, in RFC 3339. @default the registered time */
  readonly caAddedAt?: string | undefined;
}

/** Returns the fields that a server owns in a CustomResourceDefinition, for server-side apply. @internal */
export function toConversionPatch(
  { crd, path }: ConversionEndpoint,
  { name, installation, clientConfig, caBundle, certManager, caAddedAt }: ConversionOptions,
): LiveCrd & { metadata: { name: string } } {
  const webhook = {
    conversionReviewVersions: ["v1"],
    clientConfig: { ...toClientConfig(clientConfig, path), ...toCaBundleField(caBundle) },
  };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    // Never set an owner, because garbage collecting a CustomResourceDefinition would delete all of its objects.
    metadata: {
      name: crd,
      labels: { [CONVERTED_BY_LABEL]: name },
      annotations: {
        [INSTALLATION_ANNOTATION]: installation,
        ...(caBundle === undefined && certManager !== undefined && { [INJECT_CA_ANNOTATION]: certManager }),
        ...(caAddedAt !== undefined && { [CA_ADDED_ANNOTATION]: caAddedAt }),
      },
    },
    spec: { conversion: { strategy: "Webhook", webhook } },
  };
}

/** Returns whether `writeConversion` would change nothing. */
export function isConversionUpToDate(live: LiveCrd, endpoint: ConversionEndpoint, options: ConversionOptions): boolean {
  const { metadata, spec } = toPatchForLiveCrd(live, endpoint, options);
  const conversion = structuredClone(live.spec?.conversion);
  // If the patch doesn't set the `caBundle`, leave it out of the comparison.
  if (spec?.conversion?.webhook?.clientConfig?.caBundle === undefined) {
    delete conversion?.webhook?.clientConfig?.caBundle;
  }
  const hasAll = (key: "labels" | "annotations") =>
    Object.entries(metadata?.[key] ?? {}).every(([name, value]) => live.metadata?.[key]?.[name] === value);
  return isEqualData(conversion, spec?.conversion) && hasAll("labels") && hasAll("annotations");
}

/** Like `toConversionPatch`, but takes the annotations and the current strategy of the live object into account. */
function toPatchForLiveCrd(live: LiveCrd, endpoint: ConversionEndpoint, options: ConversionOptions): LiveCrd {
  const { annotations = {} } = live.metadata ?? {};
  const { caAddedAt = annotations[CA_ADDED_ANNOTATION] } = options;
  // Leave an injected `caBundle` to the cainjector, or the two would overwrite each other.
  const isInjected = options.certManager !== undefined && annotations[INJECT_CA_ANNOTATION] === options.certManager;
  const caBundle = isInjected ? undefined : options.caBundle;
  const patch = toConversionPatch(endpoint, { ...options, caAddedAt, caBundle });
  if (getMissingConversionWarning(live) === undefined) return patch;
  // Record that the conversion was missing, so that the warning outlives this write.
  const markedAnnotations = { ...patch.metadata.annotations, [WAS_MISSING_ANNOTATION]: "true" };
  return { ...patch, metadata: { ...patch.metadata, annotations: markedAnnotations } };
}

/**
 * Returns a warning if a CustomResourceDefinition's manifest lacks `spec.conversion`, or did so earlier.
 * @internal
 */
export function getMissingConversionWarning({ metadata, spec }: LiveCrd): string | undefined {
  if (spec?.conversion?.strategy === "Webhook" && metadata?.annotations?.[WAS_MISSING_ANNOTATION] === undefined) {
    return undefined;
  }
  return (
    "the CustomResourceDefinition had no conversion webhook, " +
    "so objects can lose fields each time that it is replaced. " +
    `Add spec.conversion to its file (see docs/conversion.md), ` +
    `and then remove its annotation ${WAS_MISSING_ANNOTATION}`
  );
}

/**
 * Makes a server the conversion webhook of a CustomResourceDefinition. Keeps the versions and their schemas.
 *
 * @param live - the whole CustomResourceDefinition, read immediately before
 * @throws ClusterError, for example if another client has changed `live` since. In this case, try again.
 * @internal
 */
export async function writeConversion(
  connection: Pick<ClusterConnection, "apply" | "update">,
  live: LiveCrd,
  endpoint: ConversionEndpoint,
  options: ConversionOptions,
): Promise<void> {
  const patch = toPatchForLiveCrd(live, endpoint, options);
  const writeOptions = { fieldManager: "gatewright" };
  const { service, url } = live.spec?.conversion?.webhook?.clientConfig ?? {};
  let current: KubernetesObject = live;
  // Switching between a Service and a URL needs an update first: API servers reject both together, and server-side
  // apply can't remove a field that another client owns.
  const obsoleteTarget = options.clientConfig.url === undefined ? url : service;
  if (obsoleteTarget !== undefined) {
    current = await connection.update(CRDS, { ...live, spec: { ...live.spec, ...patch.spec } }, writeOptions);
  }
  // With the resourceVersion, the apply fails if another client has changed the object in the meantime.
  const { resourceVersion = "" } = current.metadata ?? {};
  await connection.apply(CRDS, { ...patch, metadata: { ...patch.metadata, resourceVersion } }, writeOptions);
}

/** A conversion's CustomResourceDefinition, and what speaks against registering the conversion in it. */
export type ConversionTarget =
  | { readonly state: "missing" }
  /** The conversion is somebody else's. */
  | { readonly state: "foreign"; readonly reason: string }
  /** `mismatch` is set if the CustomResourceDefinition has a kind or versions that the conversion doesn't know. */
  | { readonly state: "writable"; readonly live: LiveCrd; readonly mismatch: string | undefined };

/** Reads the CustomResourceDefinition of a conversion. A server and `gatewright register` do this before each write. */
export async function readConversionTarget(
  connection: Pick<ClusterConnection, "get">,
  endpoint: ConversionEndpoint,
  settings: RegistrationSettings,
): Promise<ConversionTarget> {
  const live = (await connection.get(CRDS, endpoint.crd)) as LiveCrd | undefined;
  if (live === undefined) return { state: "missing" };
  const reason = findOtherOwner(live, settings) ?? findOtherServer(live, settings);
  if (reason !== undefined) return { state: "foreign", reason };
  return { state: "writable", live, mismatch: findCrdMismatch(live, endpoint) };
}

/**
 * Returns why a server outside the cluster must not replace a conversion webhook. It would never be restored, so the
 * resource would fail whenever that machine is offline.
 */
function findOtherServer(
  { metadata, spec }: LiveCrd,
  { name, clientConfig, isDeploymentOptional }: RegistrationSettings,
): string | undefined {
  if (clientConfig.url === undefined || !isDeploymentOptional) return undefined;
  const called = spec?.conversion?.webhook?.clientConfig;
  if (called === undefined || callsServer({ clientConfig: called }, clientConfig)) return undefined;
  if (metadata?.labels?.[CONVERTED_BY_LABEL] === name) return undefined;
  const { service, url } = called;
  const server = service === undefined ? url : `Service ${service.namespace}/${service.name}`;
  const crd = metadata?.name ?? "";
  return (
    `${server} converts CustomResourceDefinition ${crd}, and would not be restored when this server stops: ` +
    "remove the conversion from this configuration, or to replace it anyway, " +
    `run kubectl label --overwrite crd ${shellQuote(crd)} ${shellQuote(`${CONVERTED_BY_LABEL}=${name}`)}`
  );
}

/** Returns why annotations forbid a server to change a conversion, and what to do. */
function findOtherOwner(
  { metadata }: LiveCrd,
  { installation, certManager }: RegistrationSettings,
): string | undefined {
  // A missing annotation defaults to this server's own value, so it's never a conflict.
  const owner = metadata?.annotations?.[INSTALLATION_ANNOTATION] ?? installation;
  const injectedCertificate = metadata?.annotations?.[INJECT_CA_ANNOTATION] ?? certManager;
  const label = `CustomResourceDefinition ${metadata?.name}`;
  if (owner !== installation) {
    return (
      `the installation ${owner} converts ${label}: ` +
      `to replace it, remove the annotation ${INSTALLATION_ANNOTATION}`
    );
  }
  if (injectedCertificate === certManager) return undefined;
  return (
    `cert-manager writes the CA of ${injectedCertificate} to ${label}: ` +
    `remove the annotation ${INJECT_CA_ANNOTATION}`
  );
}

/**
 * Returns an error message if a CustomResourceDefinition has a kind or versions that its conversion does not know.
 * @internal
 */
export function findCrdMismatch(
  { spec, status }: LiveCrd,
  { crd, kind, versions }: ConversionEndpoint,
): string | undefined {
  const liveKind = spec?.names?.kind ?? kind;
  if (liveKind !== kind) {
    return `CustomResourceDefinition ${crd} has the kind ${liveKind}, not ${kind}: correct kind in defineConversion()`;
  }
  const served = (spec?.versions ?? []).filter((version) => version.served).map(({ name }) => name);
  const unknown = [...new Set([...served, ...(status?.storedVersions ?? [])])].filter(
    (name) => !versions.includes(name),
  );
  if (unknown.length === 0) return undefined;
  return (
    `CustomResourceDefinition ${crd} serves or stores ${unknown.join(", ")}, ` +
    `but its conversion knows only ${versions.join(", ")}: add the missing versions to defineConversion()`
  );
}

/**
 * Returns the CustomResourceDefinitions that call a server for conversions, without their schemas.
 *
 * @param name - name of the server's webhook configurations, or undefined for any name
 * @param installation - `namespace/name`, or undefined for any installation
 * @internal
 */
export async function listConvertedCrds(
  connection: Pick<ClusterConnection, "list">,
  name: string | undefined,
  installation: string | undefined,
): Promise<LiveCrd[]> {
  const labelSelector = name === undefined ? CONVERTED_BY_LABEL : `${CONVERTED_BY_LABEL}=${name}`;
  const { items } = await connection.list(CRDS, { labelSelector, transform: withoutSchemas });
  return (items as readonly LiveCrd[]).filter(
    (crd) => belongsToInstallation(crd, installation) && crd.spec?.conversion?.strategy === "Webhook",
  );
}

/** Drops the schemas of a CustomResourceDefinition, which can take up a megabyte. */
export function withoutSchemas(crd: KubernetesObject): KubernetesObject {
  const { versions = [], ...spec } = (crd as LiveCrd).spec ?? {};
  return { ...crd, spec: { ...spec, versions: versions.map(({ name, served }) => ({ name, served })) } };
}
