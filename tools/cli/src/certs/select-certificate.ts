import { DEFAULT_CONFIG } from "@gatewright/server/program";
import type { Command } from "commander";
import { getServerIdentity } from "../arguments/cluster.ts";
import type { ServerNames } from "../arguments/server-names.ts";
import { getCertificateSecretName } from "../manifests/objects/certificate.ts";

export interface CertificateOptions {
  readonly config?: string;
  readonly namespace?: string;
  readonly secret?: string;
  readonly service?: string;
}

/** Names of a server's Service, and of the Secret with the certificate for this Service. */
export interface CertificateTarget {
  readonly secret: { readonly name: string; readonly namespace: string };
  readonly service: { readonly name: string; readonly namespace: string };
  /** Host name of `registration.url`. Empty if the webhooks are registered with a Service. */
  readonly hosts: readonly string[];
}

export function addCertificateOptions(command: Command): Command {
  return command
    .option("-c, --config <file>", `the configuration file (default: ${DEFAULT_CONFIG}, if it exists)`)
    .option(
      "--namespace <name>",
      "namespace of the Secret and the Service (default: from the configuration file, or gatewright-system)",
    )
    .option(
      "--secret <name>",
      "name of the Secret (default: from the configuration file, or the Service's name with -tls)",
    )
    .option("--service <name>", "name of the Service (default: from the configuration file, or gatewright)");
}

/**
 * Returns the names of a server's Service and certificate Secret. Command-line options take precedence over the
 * configuration file.
 */
export function selectCertificate(options: CertificateOptions, file: ServerNames): CertificateTarget {
  const server = getServerIdentity(file);
  const namespace = options.namespace ?? server.namespace;
  const { service, url } = file.registration || {};
  const serviceName = options.service ?? service?.name ?? server.name;
  const defaultSecret = file.tls?.certManager ? getCertificateSecretName(server.name) : `${serviceName}-tls`;
  return {
    secret: { name: options.secret ?? file.tls?.secret?.name ?? defaultSecret, namespace },
    service: { name: serviceName, namespace: options.namespace ?? service?.namespace ?? namespace },
    // Strip the brackets from an IPv6 address.
    hosts: url !== undefined && URL.canParse(url) ? [new URL(url).hostname.replace(/^\[|\]$/g, "")] : [],
  };
}
