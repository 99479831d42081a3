import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { CONFIGURATIONS } from "../registration/webhook-configurations.ts";

type Configuration = KubernetesObject & {
  readonly webhooks?: readonly { name?: string; clientConfig?: ClientConfig }[];
};

/** The `caBundle` of a registered webhook, and the host that the API server calls, such as `gatewright.default.svc`. */
export interface RegisteredBundle {
  /** The webhook in messages: `ValidatingWebhookConfiguration gatewright, webhook pods.example.com`. */
  readonly where: string;
  /** The name or address that the certificate must be valid for. */
  readonly host: string;
  /** The registered CAs in PEM. If the text is empty, the API server uses the system's CAs. */
  readonly caBundle: string;
}

/** The `clientConfig` of a webhook, with a Service or a URL. */
export interface ClientConfig {
  service?: { name?: string; namespace?: string };
  url?: string;
  caBundle?: string;
}

/**
 * Returns all registered webhooks that call a server, even if a user or another tool registered them.
 *
 * @param hosts - the server's host names, such as `gatewright.default.svc`
 * @throws ClusterError if the webhook configurations cannot be listed.
 */
export async function registeredBundles(
  connection: Pick<ClusterConnection, "list">,
  hosts: readonly string[],
): Promise<RegisteredBundle[]> {
  const lists = await Promise.all(Object.values(CONFIGURATIONS).map((resource) => connection.list(resource)));
  const configurations: readonly Configuration[] = lists.flatMap(({ items }) => items);
  return configurations.flatMap(({ kind, metadata, webhooks = [] }) =>
    webhooks
      .map(({ name = "", clientConfig = {} }) => ({
        where: `${kind} ${metadata?.name ?? ""}, webhook ${name}`,
        host: getCalledHost(clientConfig),
        caBundle: Buffer.from(clientConfig.caBundle ?? "", "base64").toString(),
      }))
      .filter(({ host }) => hosts.includes(host)),
  );
}

/**
 * Returns the host that the API server calls for a webhook, such as `gatewright.default.svc`. Returns an empty string
 * if the URL is invalid.
 */
export function getCalledHost({ service, url = "" }: ClientConfig): string {
  if (service !== undefined) return `${service.name}.${service.namespace}.svc`;
  // An IPv6 address has brackets in a URL, but not in a certificate.
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : "";
}
