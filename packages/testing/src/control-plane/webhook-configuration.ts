import { randomUUID } from "node:crypto";
import type { WebhookEndpoint } from "@gatewright/core";
import type { Phase } from "@gatewright/core/config";
import { matchesRule } from "@gatewright/core/k8s";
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
export const registrationAnnotation = "gatewright.dev/registration";

export function configurationsPath(phase: Phase): string {
  const kind = phase === "mutate" ? "mutating" : "validating";
  return `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations`;
}

/**
 * Creates the mutating or the validating webhook configuration as in production, and adds the webhook for `probe`.
 *
 * @param token - text that is unique to this registration
 * @returns undefined if there is no webhook of this phase
 */
export function webhookConfiguration(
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
      annotations: { ...metadata.annotations, [registrationAnnotation]: token },
    },
    webhooks: [
      probeEntry(phase, token),
      ...webhooks.map((webhook) => ({
        ...webhook,
        ...(admissionReviewVersions && { admissionReviewVersions }),
      })),
    ],
  };
}

function toEndpoint(entry: WebhookEntry): WebhookEndpoint {
  return {
    path: `/${entry.phase}/${entry.name}`,
    plugins: [],
    failurePolicy: "Fail",
    sideEffects: "None",
    timeoutSeconds: 10,
    ...excludeProbe(entry),
  };
}

/** Label of the IngressClasses that `probe` creates in dry runs. */
const probeLabel = "probe.gatewright.dev";
const namePrefix = "gatewright-probe-";
const group = "networking.k8s.io";
// `probe` creates IngressClasses, because they have no namespace, no defaults, and rarely a webhook.
const resource = "ingressclasses";
const probeAttributes = {
  operation: "CREATE",
  group,
  version: "v1",
  resource,
  subresource: "",
  isNamespaced: false,
};

/** Creates a webhook that rejects the dry runs of `probe`, to show that the webhook configuration is in effect. */
function probeEntry(phase: Phase, token: string): object {
  return {
    name: `${phase}.${probeLabel}`,
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    failurePolicy: "Fail",
    clientConfig: { url: "https://127.0.0.1:1/" },
    rules: [
      {
        apiGroups: [group],
        apiVersions: ["v1"],
        resources: [resource],
        operations: ["CREATE"],
        scope: "Cluster",
      },
    ],
    objectSelector: { matchLabels: { [probeLabel]: `${phase}.${token}` } },
    // This condition fails on purpose: IngressClasses do not have this field. With `failurePolicy: Fail`, the API
    // server then rejects the request without calling the webhook, and its message contains the expression.
    // Source: `ShouldCall` in apiserver/pkg/admission/plugin/webhook/generic/webhook.go
    matchConditions: [{ name: "probe", expression: `object.gatewrightProbe == '${token}'` }],
  };
}

/** Adds a match condition to a webhook, so that the API server does not call it for the dry runs of `probe`. */
function excludeProbe(entry: WebhookEntry): WebhookEntry {
  if (!entry.rules.some((rule) => matchesRule(rule, probeAttributes))) return entry;
  const other = `request.resource.resource != '${resource}'`;
  const expression = `${other} || !request.name.startsWith('${namePrefix}')`;
  const matchConditions = [...(entry.matchConditions ?? []), { name: probeLabel, expression }];
  return { ...entry, matchConditions };
}

/**
 * Creates an IngressClass in a dry run, to find out whether a webhook configuration is in effect.
 *
 * @returns the response for an error message; `inEffect` is undefined if something else rejected the probe
 */
export async function probe(
  plane: Pick<ControlPlane, "request">,
  phase: Phase,
  token: string,
): Promise<{ inEffect: boolean | undefined; response: string }> {
  const { status, text, body } = await plane.request(`/apis/${group}/v1/${resource}?dryRun=All`, {
    body: {
      apiVersion: `${group}/v1`,
      kind: "IngressClass",
      metadata: { name: `${namePrefix}${randomUUID()}`, labels: { [probeLabel]: `${phase}.${token}` } },
      spec: { controller: `${probeLabel}/probe` },
    },
  });
  const message: string = body?.message ?? "";
  const response = `${status} ${message || text}`;
  if (message.includes(token)) return { inEffect: true, response };
  return { inEffect: status === 201 ? false : undefined, response };
}
