import { dirname, join, resolve } from "node:path";
import { ConfigurationError, type ConversionEndpoint, describeServer, type WebhookEndpoint } from "@gatewright/core";
import {
  createReachabilityEndpoint,
  findForbiddenExclusions,
  type RegistrationSettings,
  resolveRegistrationSettings,
} from "@gatewright/kubernetes/registration";
import { type InspectedConfigFile, inspectConfigFile } from "@gatewright/server/config";
import { DEFAULT_PORT, getDefaultNamespace } from "../arguments/cluster.ts";
import { configLoaders } from "../arguments/config-loaders.ts";
import { getCertificateSecretName } from "../manifests/objects/certificate.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { readCaFile } from "./read-ca-file.ts";

/** Where the CA for the `caBundle` comes from. */
export type CaSource =
  | { readonly kind: "pem"; readonly pem: string }
  /** `ca.crt` of a Secret in the server's namespace. */
  | { readonly kind: "secret"; readonly name: string };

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
  namespace?: string,
): Promise<RegistrationPlan> {
  const inspected = await inspectConfigFile(resolve(cwd, config), configLoaders);
  const description = await describeServer(inspected.options);
  const { registration } = inspected;
  const settings = resolveRegistrationSettings(registration, {
    namespace: namespace ?? getDefaultNamespace(inspected.file.deployment?.name),
  });
  const endpoints = [...description.endpoints, createReachabilityEndpoint(settings.name)];
  const forbidden = findForbiddenExclusions(endpoints, settings.namespace);
  if (forbidden.length > 0) {
    throw new ConfigurationError(forbidden.map(inspected.locate), config);
  }
  const { port = DEFAULT_PORT } = inspected.file;
  const { conversions } = description;
  const plan = { settings, endpoints, conversions, port, isSelfRegistering: Boolean(inspected.file.registration) };
  if (caFile === undefined) return { ...plan, ca: await resolveCaSource(inspected, settings) };
  const pem = await readCaFile(resolve(cwd, caFile), `--ca-file ${caFile}`);
  return { ...plan, ca: { kind: "pem", pem } };
}

async function resolveCaSource(
  { file, path, secretName }: InspectedConfigFile,
  { certManager }: RegistrationSettings,
): Promise<CaSource> {
  if (secretName !== undefined) return { kind: "secret", name: secretName };
  if (certManager !== undefined) {
    // `certManager` is the Certificate's `namespace/name`.
    const [, certificate = ""] = certManager.split("/");
    return { kind: "secret", name: getCertificateSecretName(certificate) };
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
    // Suggest --ca-file, because the configured file often exists only in the server's pods.
    throw new CommandError(`${error.message}\nto use another file, use --ca-file`, error.exitCode);
  });
  return { kind: "pem", pem };
}
