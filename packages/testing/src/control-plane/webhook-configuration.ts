import { randomUUID } from "node:crypto";
import type { WebhookEndpoint } from "@gatewright/core";
import type { Phase } from "@gatewright/core/config";
import { DEFAULT_TIMEOUT_SECONDS, matchesRule } from "@gatewright/core/k8s";
import { webhookConfigurations } from "@gatewright/kubernetes/registration";
import type { ControlPlane } from "./control-plane.ts";

/** A webhook to register with the API server. Omitted settings use the Gatewright server's defaults. */
export type WebhookEntry = Pick<WebhookEndpoint, "name" | "phase" | "rules"> & Partial<WebhookEndpoint>;

/** The address at which the API server calls the webhooks: a URL or a Service. */
export type WebhookClientConfig =
  /** The server's URL without a path, such as `https://127.0.0.1:8443`. */
  | { url: string; service?: never }
  /**
   * A Service, as in a cluster. `installWebhooks` creates this Service with the type ExternalName for `localhost`.
   * The API server then calls `localhost:<port>` with the SNI and Host `<name>.<namespace>.svc`.
   * The namespace must exist.
   */
  | { service: { namespace: string; name: string; port: number }; url?: never };

/** Options for `installWebhooks`: the webhooks, and the address at which the API server calls them. */
export interface WebhookRegistration {
  /**
   * The name of both the mutating and the validating webhook configuration. Must be a DNS label.
   * @default "gatewright"
   */
  name?: string;
  /** The server's namespace in production, which is excluded from the webhooks. @default "gatewright-system" */
  namespace?: string;
  /** @default ["v1"] */
  admissionReviewVersions?: readonly string[];
  webhooks: readonly WebhookEntry[];
  clientConfig: WebhookClientConfig;
  /** The CA of the webhook server's certificate, PEM-encoded. */
  caBundle: string;
  /** How long to wait for a change to take effect, in milliseconds. @default 30_000 */
  timeoutMs?: number;
}

/** Webhooks that `installWebhooks` has registered in the API server, with a function to remove them. */
export interface InstalledWebhooks {
  /**
   * Removes the configurations. Resolves when the API server no longer calls the webhooks.
   * Does nothing if a later registration with the same name has replaced this one.
   */
  unregister(): Promise<void>;
}

/** A Kubernetes object with a name, to create in the API server. */
export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: { name: string; annotations?: Record<string, string> };
  [field: string]: unknown;
}

/** Key of the annotation that says which call of `installWebhooks` created a webhook configuration. */
export const REGISTRATION_ANNOTATION = "gatewright.dev/registration";

/** Label of the IngressClasses that `probe` creates in dry runs. */
const PROBE_LABEL = "probe.gatewright.dev";
const PROBE_NAME_PREFIX = "gatewright-probe-";
const PROBE_GROUP = "networking.k8s.io";
// `probe` creates IngressClasses, because they have no namespace, no defaults, and rarely a webhook.
const PROBE_RESOURCE = "ingressclasses";
const PROBE_ATTRIBUTES = {
  operation: "CREATE",
  group: PROBE_GROUP,
  version: "v1",
  resource: PROBE_RESOURCE,
  subresource: "",
  isNamespaced: false,
};

export function getConfigurationsPath(phase: Phase): string {
  const kind = phase === "mutate" ? "mutating" : "validating";
  return `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations`;
}

/**
 * Creates the mutating or the validating webhook configuration as in production, and adds the webhook for `probe`.
 *
 * @param token - text that is unique to this registration
 * @returns undefined if there is no webhook of this phase
 */
export function createWebhookConfiguration(
  phase: Phase,
  name: string,
  token: string,
  registration: WebhookRegistration,
): KubernetesObject | undefined {
  const { namespace = "gatewright-system", admissionReviewVersions, clientConfig, caBundle } = registration;
  const endpoints = registration.webhooks.filter((entry) => entry.phase === phase).map(toEndpoint);
  const options = { name, namespace, clientConfig, caBundle };
  const [configuration] = webhookConfigurations(endpoints, options);
  if (configuration === undefined) return undefined;
  const { metadata, webhooks } = configuration;
  return {
    ...configuration,
    metadata: {
      ...metadata,
      annotations: { ...metadata.annotations, [REGISTRATION_ANNOTATION]: token },
    },
    webhooks: [
      createProbeWebhook(phase, token),
      ...webhooks.map((webhook) => ({
        ...webhook,
        ...(admissionReviewVersions && { admissionReviewVersions }),
      })),
    ],
  };
}

/** Fills in the defaults of a webhook, and hides the requests of `probe` from it. */
function toEndpoint(entry: WebhookEntry): WebhookEndpoint {
  return {
    path: `/${entry.phase}/${entry.name}`,
    plugins: [],
    failurePolicy: "Fail",
    sideEffects: "None",
    timeoutSeconds: DEFAULT_TIMEOUT_SECONDS,
    ...excludeProbe(entry),
  };
}

/** Creates a webhook that rejects the dry runs of `probe`, to show that the webhook configuration is in effect. */
function createProbeWebhook(phase: Phase, token: string): object {
  return {
    name: `${phase}.${PROBE_LABEL}`,
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    failurePolicy: "Fail",
    // Never called: see `matchConditions`.
    clientConfig: { url: "https://127.0.0.1:1/" },
    rules: [
      {
        apiGroups: [PROBE_GROUP],
        apiVersions: ["v1"],
        resources: [PROBE_RESOURCE],
        operations: ["CREATE"],
        scope: "Cluster",
      },
    ],
    objectSelector: { matchLabels: { [PROBE_LABEL]: `${phase}.${token}` } },
    // This condition fails on purpose: IngressClasses do not have this field. With `failurePolicy: Fail`, the API
    // server then rejects the request without calling the webhook, and its message contains the expression.
    // Source: `ShouldCall` in apiserver/pkg/admission/plugin/webhook/generic/webhook.go
    matchConditions: [{ name: "probe", expression: `object.gatewrightProbe == '${token}'` }],
  };
}

/** Adds a match condition that skips the dry runs of `probe`, if the rules of the webhook select them. */
function excludeProbe(entry: WebhookEntry): WebhookEntry {
  if (!entry.rules.some((rule) => matchesRule(rule, PROBE_ATTRIBUTES))) return entry;
  const isOtherResource = `request.resource.resource != '${PROBE_RESOURCE}'`;
  const expression = `${isOtherResource} || !request.name.startsWith('${PROBE_NAME_PREFIX}')`;
  const matchConditions = [...(entry.matchConditions ?? []), { name: PROBE_LABEL, expression }];
  return { ...entry, matchConditions };
}

/**
 * Creates an IngressClass in a dry run, to find out whether a webhook configuration is in effect.
 *
 * @returns `isActive`, which is undefined if something else rejected the probe, and the response for error messages
 */
export async function probe(
  plane: Pick<ControlPlane, "request">,
  phase: Phase,
  token: string,
): Promise<{ isActive: boolean | undefined; response: string }> {
  const { status, text, body } = await plane.request(`/apis/${PROBE_GROUP}/v1/${PROBE_RESOURCE}?dryRun=All`, {
    body: {
      apiVersion: `${PROBE_GROUP}/v1`,
      kind: "IngressClass",
      metadata: { name: `${PROBE_NAME_PREFIX}${randomUUID()}`, labels: { [PROBE_LABEL]: `${phase}.${token}` } },
      spec: { controller: `${PROBE_LABEL}/probe` },
    },
  });
  const message: string = body?.message ?? "";
  const response = `${status} ${message || text}`;
  if (message.includes(token)) return { isActive: true, response };
  return { isActive: status === 201 ? false : undefined, response };
}
