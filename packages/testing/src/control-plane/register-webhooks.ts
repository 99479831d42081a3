import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { ConversionEndpoint, Server } from "@gatewright/core";
import type { Phase } from "@gatewright/core/config";
import {
  type ConversionOptions,
  CRDS,
  findCrdMismatch,
  toApplyPatch,
  toConversionPatch,
} from "@gatewright/kubernetes/registration";
import { waitUntil } from "../binaries/wait-until.ts";
import type { ApiResponse } from "./api-client.ts";
import type { ControlPlane } from "./control-plane.ts";
import {
  createWebhookConfiguration,
  getConfigurationsPath,
  type InstalledWebhooks,
  type KubernetesObject,
  probe,
  REGISTRATION_ANNOTATION,
  type WebhookRegistration,
} from "./webhook-configuration.ts";

/** The part of a control plane that sends requests to its API server. */
export type Plane = Pick<ControlPlane, "request">;

const PHASES: readonly Phase[] = ["mutate", "validate"];
const DEFAULT_NAME = "gatewright";
/** How long to wait for the API server to load a changed CustomResourceDefinition. There is no status to poll. */
const CRD_LOADING_MS = 1_000;

/** An expected change in the API server: a webhook configuration takes effect, or loses its effect. */
interface ExpectedChange {
  phase: Phase;
  token: string;
  isActive: boolean;
}

/**
 * Registers webhooks with a test control plane and waits until they're active, replacing any registration with the same
 * name. The production exclusions, such as `kube-system`, apply.
 *
 * To detect when a webhook configuration is active, this function creates IngressClasses as dry runs. Each
 * configuration contains an extra webhook that rejects only those probes.
 *
 * @throws Error with the API server's message if it rejects a configuration
 * @throws Error with the API server's last response if a configuration is not in effect after `timeoutMs`
 */
export async function installWebhooks(plane: Plane, registration: WebhookRegistration): Promise<InstalledWebhooks> {
  const { name = DEFAULT_NAME, clientConfig, timeoutMs = 30_000 } = registration;
  // The token tells this registration apart from earlier and later ones with the same name.
  const token = randomUUID();
  if (clientConfig.service) await applyLocalhostService(plane, clientConfig.service);

  const unregister = async () => {
    const removals: ExpectedChange[] = [];
    for (const phase of PHASES) {
      const removedToken = await removeConfiguration(plane, phase, name, token);
      if (removedToken) removals.push({ phase, token, isActive: false });
    }
    await waitForChanges(plane, name, removals, timeoutMs);
  };

  try {
    const changes: ExpectedChange[] = [];
    for (const phase of PHASES) {
      const configuration = createWebhookConfiguration(phase, name, token, registration);
      if (configuration) {
        await applyObject(plane, getConfigurationsPath(phase), configuration);
        changes.push({ phase, token, isActive: true });
      } else {
        // This phase has no webhooks, so remove what an earlier registration may have left.
        const replacedToken = await removeConfiguration(plane, phase, name);
        if (replacedToken) changes.push({ phase, token: replacedToken, isActive: false });
      }
    }
    await waitForChanges(plane, name, changes, timeoutMs);
  } catch (error) {
    // The caller gets no `unregister`, so don't leave the mutating webhooks behind if the validating ones are rejected.
    await unregister().catch(() => {});
    throw error;
  }
  return { unregister };
}

/** Waits until changed webhook configurations take effect in the API server, or lose their effect. */
async function waitForChanges(plane: Plane, name: string, changes: ExpectedChange[], timeoutMs: number): Promise<void> {
  // Each change needs its own check, because the API server has one informer for each phase.
  for (const { phase, token, isActive } of changes) {
    const change = isActive ? "take effect" : "become inactive";
    await waitUntil(
      async () => {
        const result = await probe(plane, phase, token);
        if (result.isActive === isActive) return true;
        throw new Error(`the probe returned ${result.response}`);
      },
      { what: `the ${phase} webhooks of "${name}" to ${change}`, timeoutMs },
    );
  }
}

/**
 * Removes the mutating or the validating webhook configuration with this name from the API server.
 *
 * @param token - token of a registration. If given, only the configuration of this registration is removed.
 * @returns the token of the removed configuration; undefined if there was none
 */
async function removeConfiguration(
  plane: Plane,
  phase: Phase,
  name: string,
  token?: string,
): Promise<string | undefined> {
  const path = `${getConfigurationsPath(phase)}/${name}`;
  const existing = await plane.request(path);
  if (existing.status === 404) return undefined;
  const { metadata } = expectSuccess(existing, path);
  const ownerToken: string | undefined = metadata.annotations?.[REGISTRATION_ANNOTATION];
  if (token !== undefined && ownerToken !== token) return undefined;
  const deletion = await plane.request(path, {
    method: "DELETE",
    body: { preconditions: { uid: metadata.uid } },
  });
  if (deletion.status !== 404) expectSuccess(deletion, path);
  return ownerToken;
}

/** Creates or updates an object in the API server, by server-side apply. */
async function applyObject(plane: Plane, path: string, object: KubernetesObject): Promise<void> {
  const url = `${path}/${object.metadata.name}?fieldManager=gatewright-testing&force=true`;
  const contentType = "application/apply-patch+yaml";
  expectSuccess(await plane.request(url, { method: "PATCH", contentType, body: toApplyPatch(object) }), url);
}

/** Points a Service at localhost, where the webhook server of a test listens. */
async function applyLocalhostService(
  plane: Plane,
  { namespace, name, port }: { namespace: string; name: string; port: number },
): Promise<void> {
  await applyObject(plane, `/api/v1/namespaces/${namespace}/services`, {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name },
    spec: { type: "ExternalName", externalName: "localhost", ports: [{ port }] },
  });
}

function expectSuccess(response: ApiResponse, path: string): ApiResponse["body"] {
  if (response.status < 300) return response.body;
  throw new Error(`${path}: ${response.status} ${response.body?.message ?? response.text}`);
}

/** Options for `registerServer`, which registers the webhooks of a running server. */
export interface ServerRegistration extends Omit<WebhookRegistration, "webhooks" | "clientConfig" | "caBundle"> {
  /**
   * The Service through which the API server calls the webhooks, as it would in a cluster. The namespace must exist,
   * and the certificate must be valid for `<name>.<namespace>.svc`.
   * @default the API server uses the server's URL
   */
  service?: { namespace: string; name: string };
  /** The CA of the server's certificate, PEM-encoded. @default the CA of its development certificate */
  caBundle?: string;
}

/**
 * Registers a running Gatewright server's webhooks with a test control plane and waits until they're active. Uses the
 * same settings and exclusions as in production, and replaces any registration with the same name. To start and
 * register a project's configuration in one call, use `startTestServer`.
 *
 * A server that connects with `plane.kubeconfig` runs `reconcile` handlers only if it sets `leaderElection.namespace`.
 *
 * Also configures the server's conversions in their CustomResourceDefinitions. `unregister` doesn't revert that.
 *
 * @throws Error if there is no CA, if a conversion has no matching CustomResourceDefinition, or as `installWebhooks`
 * does
 * @example
 * const server = await createServer({ port: 0, webhooks: { "pods.example.com": { plugins: [noHostNetwork()] } } });
 * const { unregister } = await registerServer(plane, server);
 */
export async function registerServer(
  plane: Pick<ControlPlane, "request">,
  server: Pick<Server, "url" | "port" | "caFile" | "endpoints"> & Partial<Pick<Server, "conversions">>,
  options: ServerRegistration = {},
): Promise<InstalledWebhooks> {
  const { service, caBundle = await readDevelopmentCa(server.caFile), ...registration } = options;
  const clientConfig = service === undefined ? { url: server.url } : { service: { ...service, port: server.port } };
  const registered = await installWebhooks(plane, {
    ...registration,
    webhooks: server.endpoints,
    clientConfig,
    caBundle,
  });
  const { name = DEFAULT_NAME } = options;
  for (const endpoint of server.conversions ?? []) {
    await registerConversion(plane, endpoint, { name, clientConfig, caBundle });
  }
  return registered;
}

/** Configures a conversion webhook in its CustomResourceDefinition, and returns a function that reverts this. */
export async function registerConversion(
  plane: Plane,
  endpoint: ConversionEndpoint,
  options: Omit<ConversionOptions, "installation">,
): Promise<() => Promise<void>> {
  const path = `/apis/${CRDS}/${endpoint.crd}`;
  const existing = await plane.request(path);
  if (existing.status === 404) {
    throw new Error(`CustomResourceDefinition ${endpoint.crd} does not exist: apply it first`);
  }
  const mismatch = findCrdMismatch(expectSuccess(existing, endpoint.crd), endpoint);
  if (mismatch !== undefined) throw new Error(mismatch);
  // Replace the whole `conversion`: the CRD may name the production Service, which is invalid together with a URL.
  const setConversion = async (value: unknown) => {
    const body = [{ op: "add", path: "/spec/conversion", value }];
    const contentType = "application/json-patch+json";
    const { spec } = expectSuccess(await plane.request(path, { method: "PATCH", contentType, body }), path);
    await delay(CRD_LOADING_MS);
    return spec.conversion as unknown;
  };
  const { spec } = toConversionPatch(endpoint, { ...options, installation: `testing/${options.name}` });
  const registered = await setConversion(spec?.conversion);
  return async () => {
    // The test may have deleted the CRD, or registered another server.
    const current: unknown = (await plane.request(path)).body?.spec?.conversion;
    if (isDeepStrictEqual(current, registered)) await setConversion(existing.body.spec.conversion);
  };
}

async function readDevelopmentCa(caFile: string | undefined): Promise<string> {
  if (caFile !== undefined) return readFile(caFile, "utf8");
  throw new Error("the server has its own certificate: set caBundle to the CA of this certificate");
}
