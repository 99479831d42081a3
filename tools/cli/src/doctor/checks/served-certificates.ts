import type { X509Certificate } from "node:crypto";
import { findTrustError, readCertificates, type TrustError } from "@gatewright/core/tls";
import { getCalledHost } from "@gatewright/kubernetes/certificates";
import { formatExpiry, getDaysLeft, getServerAddress, parseCaBundle } from "../certificates.ts";
import { type Check, type CheckContext, createProblem, type Problem } from "../check.ts";
import { uniqueBy } from "../unique-by.ts";
import type { Webhook } from "../webhooks.ts";

/** `gatewright doctor` warns about a server certificate that expires in this number of days or less. */
const EXPIRY_WARNING_DAYS = 14;
const MIN_RSA_BITS = 2048;

const RENEWAL_FIX = "Renew the certificate. A Gatewright server with tls.secret does this itself.";

interface ServedCertificate {
  readonly webhook: Webhook;
  readonly chain: string;
  readonly leaf: X509Certificate;
}

/** Returns the certificate of each webhook whose server has a known one. */
function listCertificatesByWebhook({ webhooks, servedChains }: CheckContext): ServedCertificate[] {
  return webhooks.flatMap((webhook) => {
    const chain = servedChains.get(getServerAddress(webhook)) ?? "";
    const [leaf] = readCertificates(chain).certificates;
    return leaf === undefined ? [] : [{ webhook, chain, leaf }];
  });
}

/** Returns each known certificate once per server, with the first webhook of that server. */
const listCertificatesByServer = (context: CheckContext): ServedCertificate[] =>
  uniqueBy(listCertificatesByWebhook(context), ({ webhook }) => getServerAddress(webhook));

const decodeBase64 = (base64: string): string => Buffer.from(base64, "base64").toString("utf8");

/**
 * Finds certificates that the API server rejects because of one of `rules`. Other checks report a missing, damaged or
 * expired `caBundle`.
 */
function* findRejectedCertificates(
  certificates: Iterable<ServedCertificate>,
  at: Date,
  rules: readonly TrustError["rule"][],
): Iterable<Problem> {
  for (const { webhook, chain } of certificates) {
    const { caBundle } = webhook.client;
    const isUsable = parseCaBundle(caBundle).certificates.some(({ validToDate }) => validToDate > at);
    const trusted = isUsable ? decodeBase64(caBundle) : undefined;
    const rejection = findTrustError(chain, {
      caBundle: trusted,
      host: getCalledHost(webhook.client),
      at,
    });
    if (rejection === undefined || !rules.includes(rejection.rule)) continue;
    const description = `has a certificate that the API server rejects: ${rejection.message}`;
    yield createProblem(webhook, "/clientConfig", description);
  }
}

export const servedCertificateChecks: readonly Check[] = [
  {
    id: "GWD406-not-verified",
    severity: "error",
    title: "the API server does not trust the webhook's certificate",
    why: "All webhook calls fail with an x509 error.",
    source: "k8s.io/apiserver/pkg/util/webhook/client.go; Go's crypto/x509 (Certificate.Verify)",
    fix: "Add the CA that issued the server's certificate to caBundle, or reissue the certificate if it's invalid. Keep the CAs that other replicas still use.",
    // Check every webhook, because the webhooks of one server can each have a different `caBundle`.
    find: (context) => findRejectedCertificates(listCertificatesByWebhook(context), context.now, ["issuer", "content"]),
  },
  {
    id: "GWD407-wrong-name",
    severity: "error",
    title: "the webhook's certificate does not match its hostname",
    why: "The certificate needs the subject alternative name SERVICE.NAMESPACE.svc. The API server ignores the Common Name.",
    source: "k8s.io/apiserver/pkg/util/webhook/client.go; Go 1.15 release notes (crypto/x509)",
    fix: "Reissue the certificate with the webhook's hostname as a subject alternative name, and keep its other names.",
    find: (context) => findRejectedCertificates(listCertificatesByServer(context), context.now, ["name"]),
  },
  {
    id: "GWD408-served-expired",
    severity: "error",
    title: "the webhook's certificate has expired or is not valid yet",
    why: "All webhook calls fail.",
    source: "RFC 5280, section 6.1.3",
    fix: RENEWAL_FIX,
    find: (context) => findRejectedCertificates(listCertificatesByServer(context), context.now, ["dates"]),
  },
  {
    id: "GWD409-served-expires-soon",
    severity: "warning",
    title: "the webhook's certificate expires soon",
    why: `Unless the certificate is renewed, all webhook calls will start failing within ${EXPIRY_WARNING_DAYS} days.`,
    source: "RFC 5280, section 6.1.3",
    fix: RENEWAL_FIX,
    *find(context) {
      for (const { webhook, leaf } of listCertificatesByServer(context)) {
        if (leaf.validToDate <= context.now) continue;
        const days = getDaysLeft(leaf, context.now);
        if (days > EXPIRY_WARNING_DAYS) continue;
        const description = `has a certificate that expires in ${days} days, on ${formatExpiry(leaf)}`;
        yield createProblem(webhook, "/clientConfig", description);
      }
    },
  },
  {
    id: "GWD410-small-key",
    severity: "warning",
    title: "short RSA key",
    why: "RSA keys need at least 2048 bits. ECDSA P-256 is ten times faster.",
    source: "crypto/rsa (Go 1.24 release notes); NIST SP 800-57",
    fix: "Reissue the certificate with an ECDSA P-256 key, or with an RSA key of at least 2048 bits.",
    *find(context) {
      for (const { webhook, leaf } of listCertificatesByServer(context)) {
        const { asymmetricKeyType, asymmetricKeyDetails } = leaf.publicKey;
        const bits = asymmetricKeyDetails?.modulusLength;
        if (asymmetricKeyType !== "rsa" || bits === undefined || bits >= MIN_RSA_BITS) continue;
        const description = `has a certificate with an RSA key of ${bits} bits`;
        yield createProblem(webhook, "/clientConfig", description);
      }
    },
  },
];
