import type { X509Certificate } from "node:crypto";
import { asArray, asString, asStrings, getPath } from "@gatewright/core/k8s";
import { readCertificates } from "@gatewright/core/tls";
import { hasPrivateKey } from "../files/has-private-key.ts";
import { findBackend, type Inventory } from "./inventory.ts";
import type { Webhook } from "./webhooks.ts";

const DAY_MS = 86_400_000;

/** Matches base64 text, which may contain whitespace such as line breaks. */
const BASE64 = /^[A-Za-z0-9+/\s]*(?:={1,2}\s*)?$/;

/** Annotations that make a CA injector, such as cert-manager, write the `caBundle` of a webhook configuration. */
const INJECTOR_ANNOTATIONS = [
  "cert-manager.io/inject-ca-from",
  "cert-manager.io/inject-ca-from-secret",
  "cert-manager.io/inject-apiserver-ca",
  "service.beta.openshift.io/inject-cabundle",
  "service.alpha.openshift.io/inject-cabundle",
  // Set by a server that registers its webhooks itself.
  "gatewright.dev/installation",
];

export interface CaBundle {
  readonly certificates: readonly X509Certificate[];
  /** What is wrong with the `caBundle`, such as `is not base64`. Undefined if it is valid. */
  readonly problem: string | undefined;
}

/**
 * Parses the certificates in the `caBundle` of a webhook. Does not throw: if the `caBundle` is invalid, the result has
 * a `problem`.
 */
export function parseCaBundle(base64: string): CaBundle {
  if (!BASE64.test(base64)) return { certificates: [], problem: "is not base64" };
  const text = Buffer.from(base64, "base64").toString("utf8");
  const { certificates, malformedCount } = readCertificates(text);
  if (hasPrivateKey(text)) {
    return {
      certificates,
      problem: "contains a private key, which anyone with read access to the configuration can see",
    };
  }
  if (malformedCount > 0) return { certificates, problem: "has a malformed certificate" };
  if (certificates.length === 0) return { certificates, problem: "has no PEM certificate" };
  return { certificates, problem: undefined };
}

/** Returns the number of whole days until a certificate expires. */
export function getDaysLeft(certificate: X509Certificate, now: Date): number {
  return Math.floor((certificate.validToDate.getTime() - now.getTime()) / DAY_MS);
}

/** Returns the day on which a certificate expires, such as `2030-01-31`. */
export function formatExpiry(certificate: X509Certificate): string {
  return certificate.validToDate.toISOString().slice(0, 10);
}

/**
 * Returns the annotation that makes a CA injector write the `caBundle` of this webhook. Undefined if there is no such
 * annotation.
 */
export function findInjectorAnnotation({ annotations }: Webhook): string | undefined {
  return INJECTOR_ANNOTATIONS.find((key) => Object.hasOwn(annotations, key));
}

/**
 * Returns the address of a webhook's server, such as `webhook-system/webhook:443` or the origin of its URL. Empty if
 * the webhook has no valid address.
 */
export function getServerAddress({ client: { service, url } }: Webhook): string {
  if (service !== undefined) return `${service.namespace}/${service.name}:${service.port}`;
  return URL.canParse(url) ? new URL(url).origin : "";
}

/** Returns the PEM chains of webhook servers by address, from the Secrets that the servers' Pods mount. */
export function findMountedCertificates(webhooks: readonly Webhook[], objects: Inventory): Map<string, string> {
  const chainsByAddress = new Map<string, string>();
  for (const webhook of webhooks) {
    const backend = findBackend(webhook, objects);
    if (backend === undefined) continue;
    const names = backend.workloads.flatMap(({ podSpec }) =>
      asArray(getPath(podSpec, "volumes")).flatMap(getSecretNames),
    );
    const chains = [...new Set(names)]
      .map((name) => readTlsCertificate(objects.get("Secret", backend.namespace, name)?.object))
      .filter((pem) => pem !== "");
    const [chain] = chains;
    // Skip servers that mount several certificates, because we can't tell which one they serve.
    if (chain !== undefined && chains.length === 1) chainsByAddress.set(getServerAddress(webhook), chain);
  }
  return chainsByAddress;
}

/** Returns the PEM in a Secret's `tls.crt`, or an empty string. In a manifest, `stringData` overrides `data`. */
function readTlsCertificate(secret: unknown): string {
  const base64 = asString(getPath(secret, "data", "tls.crt")) ?? "";
  return asString(getPath(secret, "stringData", "tls.crt")) ?? Buffer.from(base64, "base64").toString("utf8");
}

function getSecretNames(volume: unknown): string[] {
  const projected = asArray(getPath(volume, "projected", "sources"));
  return asStrings([
    getPath(volume, "secret", "secretName"),
    ...projected.map((source) => getPath(source, "secret", "name")),
  ]);
}
