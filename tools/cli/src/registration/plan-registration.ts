import { dirname, join, resolve } from "node:path";
import type { RegistrationSettings } from "@gatewright/kubernetes";
import type { DesiredRegistration } from "@gatewright/kubernetes/registration";
import { hashSources, type InspectedConfigFile } from "@gatewright/server/config";
import { DEFAULT_PORT } from "../arguments/cluster.ts";
import { readRegistration } from "../arguments/read-registration.ts";
import { getCertificateSecretName } from "../manifests/objects/certificate.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { readCaFile } from "./read-ca-file.ts";

/** Where the CA for the `caBundle` comes from. */
export type CaSource =
  | { readonly kind: "pem"; readonly pem: string }
  /** `ca.crt` of a Secret in the server's namespace. */
  | { readonly kind: "secret"; readonly name: string };

export interface RegistrationPlan extends DesiredRegistration {
  /** Whether the server registers its webhooks itself. @default false */
  readonly isSelfRegistering?: boolean;
  /** The port on which the server listens. */
  readonly port: number;
  /**
   * Finds the CA, which isn't needed to wait for a server that registers itself.
   *
   * @throws CommandError if the CA is not known
   */
  findCa(): Promise<CaSource>;
}

/**
 * Like `readRegistration`, but adds the port, the CA, and the sources to compare.
 *
 * @param caFile - CA to use instead of the configured one; relative to the terminal's folder
 * @param namespace - namespace of the server if the file does not contain it
 * @throws ConfigurationError with all errors in the file
 */
export async function planRegistration(
  { cwd }: Pick<Terminal, "cwd">,
  config: string,
  caFile: string | undefined,
  namespace?: string,
): Promise<RegistrationPlan> {
  const { inspected, ...registration } = await readRegistration({ cwd }, config, namespace);
  const { port = DEFAULT_PORT } = inspected.file;
  const findCa = async (): Promise<CaSource> => {
    if (caFile === undefined) return resolveCaSource(inspected, registration.settings);
    return { kind: "pem", pem: await readCaFile(resolve(cwd, caFile), `--ca-file ${caFile}`) };
  };
  const sources = registration.isSelfRegistering ? await hashSources(inspected) : undefined;
  return { ...registration, port, findCa, sources };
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
