import { dirname, join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import {
  type ClusterConnection,
  ConfigurationError,
  type ConversionEndpoint,
  describeServer,
  type WebhookEndpoint,
} from "@gatewright/core";
import { findTrustError } from "@gatewright/core/tls";
import { type WebhookConfiguration, webhookConfigurations } from "@gatewright/kubernetes";
import { decodeSecret, getCalledHost, type Secret, SECRETS } from "@gatewright/kubernetes/certificates";
import {
  CRDS,
  createRolloutCheck,
  DEPLOYMENTS,
  findConversionConflict,
  findOtherOwner,
  ensureRegistrationOwner,
  findUnknownVersions,
  findForbiddenExclusions,
  getServiceError,
  getTemplate,
  type LiveCrd,
  reachabilityEndpoint,
  readConfigurations,
  type RegistrationSettings,
  registrationSettings,
  setUnregistered,
  writeConfigurations,
  writeConversion,
} from "@gatewright/kubernetes/registration";
import { inspectConfigFile, type InspectedConfigFile } from "@gatewright/server/config";
import { readCaFile } from "./read-ca-file.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Print } from "../terminal/progress.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { DEFAULT_NAMESPACE, DEFAULT_PORT } from "../arguments/cluster.ts";

/**
 * Options of the function `register`. Without `timeoutSeconds`, the function does not wait for the rollout of the
 * server.
 */
export interface RegisterOptions {
  readonly timeoutSeconds: number | undefined;
  readonly showProgress: Print;
  /** Interval between checks of the Deployment, in milliseconds. @default 1000 */
  readonly everyMs?: number;
}

/**
 * Writes the webhook configurations of a server to the cluster, after the rollout of the server.
 *
 * @returns the registered configurations
 * @throws CommandError if the rollout fails, the namespace or the CA is missing, the Service does not lead to the
 *   server, or another installation uses the name
 */
export async function register(
  connection: ClusterConnection,
  plan: RegistrationPlan,
  { timeoutSeconds, showProgress, everyMs }: RegisterOptions,
): Promise<WebhookConfiguration[]> {
  const { name, installation } = plan.settings;
  if (timeoutSeconds !== undefined) {
    await awaitRollout(connection, plan.settings, timeoutSeconds, showProgress, everyMs);
  }
  const { settings, port } = plan;
  const scope = { namespace: settings.namespace };
  const deployment = await connection.get(DEPLOYMENTS, settings.deployment, scope);
  const pod = getTemplate(deployment);
  const serviceError = await getServiceError(connection, settings, { pod, port });
  if (serviceError !== undefined) {
    throw new CommandError(`the webhooks were not registered: ${serviceError}`, exitCodes.rejected);
  }
  const caBundle = await readCaBundle(connection, plan);
  const live = await readConfigurations(connection, name);
  const other = findOtherOwner(live, installation);
  if (other !== undefined) {
    const message = `a webhook configuration "${name}" already exists and belongs to ${other}: choose another registration.name`;
    throw new CommandError(message, exitCodes.rejected);
  }
  const owner = await ensureRegistrationOwner(connection, settings, deployment).catch((error: Error) => {
    const message = `${error.message}\ncheck deployment.name and deployment.namespace in the file`;
    throw new CommandError(message, exitCodes.rejected);
  });
  const options = { ...plan.settings, caBundle, ownerReferences: [owner] };
  const desired = webhookConfigurations(plan.endpoints, options);
  showProgress(`registering ${name}`);
  // Admission webhooks can need the conversions.
  await writeConversions(connection, plan, caBundle);
  // After `gatewright unregister`, the server does not register its webhooks before this call.
  await setUnregistered(connection, plan.settings, false);
  await writeConfigurations(connection, desired, live);
  return desired;
}

/** Number of attempts to write the conversions. The server can write the same fields at the end of its rollout. */
const ATTEMPTS = 5;

async function writeConversions(
  connection: ClusterConnection,
  plan: RegistrationPlan,
  caBundle: string | undefined,
): Promise<void> {
  // cert-manager can renew the CA. If the server does not update the `caBundle`, the cainjector must.
  const isInjected = plan.settings.certManager !== undefined && plan.isSelfRegistering !== true;
  const options = { ...plan.settings, caBundle: isInjected ? undefined : caBundle };
  for (let attempt = 1; ; attempt++) {
    try {
      const crds = await readCrds(connection, plan);
      for (const [endpoint, crd] of crds) await writeConversion(connection, crd, endpoint, options);
      return;
    } catch (error) {
      if ((error as { status?: unknown }).status !== 409 || attempt === ATTEMPTS) throw error;
    }
  }
}

/** @throws CommandError if a conversion does not fit its CustomResourceDefinition, or if there is none */
async function readCrds(
  connection: Pick<ClusterConnection, "get">,
  { conversions = [], settings }: RegistrationPlan,
): Promise<Map<ConversionEndpoint, LiveCrd>> {
  const reject = (reason: string) =>
    new CommandError(`the webhooks were not registered: ${reason}`, exitCodes.rejected);
  const crds = new Map<ConversionEndpoint, LiveCrd>();
  for (const endpoint of conversions) {
    const crd = (await connection.get(CRDS, endpoint.crd)) as LiveCrd | undefined;
    if (crd === undefined) {
      throw reject(`CustomResourceDefinition ${endpoint.crd} does not exist: install it, or correct its conversion`);
    }
    const reason = findConversionConflict(crd, settings) ?? findUnknownVersions(crd, endpoint);
    if (reason !== undefined) throw reject(reason);
    crds.set(endpoint, crd);
  }
  return crds;
}

export type CaSource =
  | { readonly kind: "pem"; readonly pem: string }
  /** `ca.crt` of a Secret in the server's namespace. */
  | { readonly kind: "secret"; readonly name: string };

/**
 * Result of `planRegistration`: the settings, the endpoints and the source of the CA with which webhooks are
 * registered.
 */
export interface RegistrationPlan {
  readonly settings: RegistrationSettings;
  readonly endpoints: readonly WebhookEndpoint[];
  /** @default none */
  readonly conversions?: readonly ConversionEndpoint[];
  /** Whether the server also registers its webhooks itself. @default false */
  readonly isSelfRegistering?: boolean;
  /** The port on which the server listens. */
  readonly port: number;
  readonly ca: CaSource;
}

/**
 * Reads from a configuration file which webhooks must be registered, and how. Imports the plugins, but does not start
 * them.
 *
 * @param caFile - CA to use instead of the configured one; relative to the terminal's folder
 * @param namespace - namespace of the server if the file does not contain it
 * @throws ConfigurationError with all errors in the file
 * @throws CommandError if the CA is not known
 */
export async function planRegistration(
  { cwd }: Pick<Terminal, "cwd">,
  config: string,
  caFile: string | undefined,
  namespace: string = DEFAULT_NAMESPACE,
): Promise<RegistrationPlan> {
  const inspected = await inspectConfigFile(resolve(cwd, config), {
    importPlugin: (name) => import(name),
  });
  const description = await describeServer(inspected.options);
  const { registration } = inspected;
  const settings = registrationSettings(registration, { namespace });
  const endpoints = [...description.endpoints, reachabilityEndpoint(settings.name)];
  const forbidden = findForbiddenExclusions(endpoints, settings.namespace);
  if (forbidden.length > 0) {
    throw new ConfigurationError(forbidden.map(inspected.locate), config);
  }
  const { port = DEFAULT_PORT } = inspected.file;
  const { conversions } = description;
  const plan = { settings, endpoints, conversions, port, isSelfRegistering: inspected.file.registration !== undefined };
  if (caFile === undefined) return { ...plan, ca: await getCaSource(inspected, settings) };
  const pem = await readCaFile(resolve(cwd, caFile), `--ca-file ${caFile}`);
  return { ...plan, ca: { kind: "pem", pem } };
}

async function getCaSource(
  { file, path, secretName }: InspectedConfigFile,
  { certManager }: RegistrationSettings,
): Promise<CaSource> {
  if (secretName !== undefined) return { kind: "secret", name: secretName };
  if (certManager !== undefined) {
    // `gatewright manifests` uses the same name.
    const [, certificate = ""] = certManager.split("/");
    return { kind: "secret", name: `${certificate}-tls` };
  }
  const { files, development } = file.tls ?? {};
  if (files !== undefined && files.ca === undefined) {
    const message =
      "the CA of the server's certificate is unknown: use --ca-file, or set tls.files.ca in the configuration";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const source = files === undefined ? "the development certificate's CA" : "tls.files.ca";
  const developmentCa = join(development?.folder ?? ".gatewright", "ca.crt");
  const pemFile = resolve(dirname(path), files?.ca ?? developmentCa);
  const pem = await readCaFile(pemFile, `${source} ${pemFile}`).catch((error: CommandError) => {
    // The file often exists only in the server's pods.
    throw new CommandError(`${error.message}\nto use another file, use --ca-file`, error.exitCode);
  });
  return { kind: "pem", pem };
}

/**
 * Returns the CA for the webhook configurations as PEM, from a file or a Secret. Returns undefined if cert-manager has
 * not created the certificate yet.
 *
 * @throws CommandError if the CA is not known, or if the API server would reject the certificate in the Secret
 */
async function readCaBundle(
  connection: Pick<ClusterConnection, "get">,
  { ca, settings: { namespace, certManager, clientConfig } }: RegistrationPlan,
): Promise<string | undefined> {
  if (ca.kind === "pem") return ca.pem;
  const secret: Secret | undefined = await connection.get(SECRETS, ca.name, { namespace });
  const { "ca.crt": caBundle, "tls.crt": cert } = decodeSecret(secret);
  const rejection = cert && findTrustError(cert, { caBundle, host: getCalledHost(clientConfig) });
  if (rejection) {
    const message = `Secret ${namespace}/${ca.name}: ${rejection.message}`;
    throw new CommandError(message, exitCodes.rejected);
  }
  if (caBundle !== undefined) return caBundle;
  // cert-manager's cainjector writes the `caBundle` as soon as the Secret exists.
  if (certManager !== undefined) return undefined;
  const why = secret === undefined ? "does not exist" : "has no ca.crt";
  const message = `the CA is unknown: Secret ${namespace}/${ca.name} ${why}\nstart the server, which creates the Secret, or use --ca-file`;
  throw new CommandError(message, exitCodes.rejected);
}

const EVERY_MS = 1_000;

/**
 * Waits until the rollout of the server's Deployment is complete, and then for `settleMs`. Returns immediately if the
 * Deployment is optional and does not exist.
 *
 * @throws CommandError if the Deployment is missing, deleted or scaled to 0, or after `timeoutSeconds`
 */
async function awaitRollout(
  connection: Pick<ClusterConnection, "get">,
  settings: RegistrationSettings,
  timeoutSeconds: number,
  showProgress: Print,
  everyMs: number = EVERY_MS,
): Promise<void> {
  const { deployment, namespace } = settings;
  const checkRollout = createRolloutCheck(settings);
  const deadline = performance.now() + timeoutSeconds * 1_000;
  for (;;) {
    const found = await connection.get(DEPLOYMENTS, deployment, { namespace });
    const rollout = checkRollout(found);
    if (rollout.state === "complete") return;
    if (rollout.state === "leaving") {
      const message = `${rollout.reason}, so the webhooks were not registered\ninstall the server first with gatewright manifests, or use --namespace`;
      throw new CommandError(message, exitCodes.rejected);
    }
    if (performance.now() >= deadline) {
      const message = `not registered after ${timeoutSeconds} s: ${rollout.reason}\nfor the cause, run gatewright status --namespace ${namespace} --name ${deployment}`;
      throw new CommandError(message, exitCodes.rejected);
    }
    showProgress(rollout.reason);
    await delay(everyMs);
  }
}
