import type { X509Certificate } from "node:crypto";
import { canIssue } from "@gatewright/core/tls";
import { type CaBundle, findInjectorAnnotation, formatExpiry, getDaysLeft, parseCaBundle } from "../certificates.ts";
import { type Check, type CheckContext, createProblem } from "../check.ts";
import type { Webhook } from "../webhooks.ts";

const CA_BUNDLE_DOCS =
  "kubernetes.io/docs/reference/kubernetes-api/extend-resources/validating-webhook-configuration-v1/ (clientConfig.caBundle)";

const CA_POINTER = "/clientConfig/caBundle";

/** `gatewright doctor` warns about a CA that expires in this number of days or less. */
const EXPIRY_WARNING_DAYS = 30;

/** Parses the `caBundle` of each webhook. Skips blank ones, which GWD401 checks. */
function* parseBundles({ webhooks }: CheckContext): Iterable<{ webhook: Webhook; bundle: CaBundle }> {
  for (const webhook of webhooks) {
    if (hasBlankCaBundle(webhook)) continue;
    yield { webhook, bundle: parseCaBundle(webhook.client.caBundle) };
  }
}

/** Returns whether the `caBundle` of a webhook is missing or contains only whitespace. */
function hasBlankCaBundle({ client: { caBundle } }: Webhook): boolean {
  // Many Helm charts have a blank `caBundle` as a placeholder for a CA injector.
  return Buffer.from(caBundle, "base64").toString("utf8").trim() === "";
}

/** Returns the certificate that expires last. A bundle counts as expired only when all its certificates are. */
function findLastToExpire({ certificates }: CaBundle): X509Certificate | undefined {
  return certificates.toSorted((a, b) => Number(a.validToDate) - Number(b.validToDate)).at(-1);
}

export const caBundleChecks: readonly Check[] = [
  {
    id: "GWD401-ca-bundle-missing",
    severity: "error",
    title: "caBundle is missing",
    why: "Without caBundle, the API server trusts only public CAs, which don't issue certificates for .svc names. Use --skip if a server or a Job writes the caBundle later.",
    source: CA_BUNDLE_DOCS,
    fix: "Set caBundle to the base64-encoded PEM certificate of the server's CA. If a CA injector should write it, check that injector instead.",
    *find({ webhooks, snapshot }) {
      for (const webhook of webhooks) {
        if (webhook.client.service === undefined || !hasBlankCaBundle(webhook)) continue;
        const injector = findInjectorAnnotation(webhook);
        // In a file, the `caBundle` has not been injected yet.
        if (injector !== undefined && !snapshot.complete) continue;
        const detail = injector === undefined ? "" : `: ${injector} requests it, but it was not written`;
        // For files, only warn, because the server or a Job may write the `caBundle` later.
        const severity = snapshot.complete ? "error" : "warning";
        yield createProblem(webhook, "/clientConfig", `has no caBundle${detail}`, { severity });
      }
    },
  },
  {
    id: "GWD402-ca-bundle-unreadable",
    severity: "error",
    title: "invalid caBundle",
    why: "caBundle must contain base64-encoded PEM certificates. The API server accepts other content, but every webhook call then fails. A private key in caBundle is exposed to anyone who can read the webhook configuration.",
    source: CA_BUNDLE_DOCS,
    fix: "Set caBundle to the CA's PEM certificates, base64-encoded once. If it contained a private key, replace that key.",
    *find(context) {
      for (const { webhook, bundle } of parseBundles(context)) {
        if (bundle.problem === undefined) continue;
        yield createProblem(webhook, CA_POINTER, `has a caBundle that ${bundle.problem}`);
      }
    },
  },
  {
    id: "GWD403-ca-expired",
    severity: "error",
    title: "the caBundle has expired",
    why: "The API server does not trust an expired CA, so all webhook calls fail.",
    source: "RFC 5280, section 6.1.3",
    fix: "Add a new CA to caBundle, and reissue the server's certificate with it.",
    *find(context) {
      for (const { webhook, bundle } of parseBundles(context)) {
        const last = findLastToExpire(bundle);
        if (last === undefined || last.validToDate > context.now) continue;
        yield createProblem(webhook, CA_POINTER, `has a caBundle that expired on ${formatExpiry(last)}`);
      }
    },
  },
  {
    id: "GWD404-ca-expires-soon",
    severity: "warning",
    title: "the caBundle expires soon",
    why: `Unless the CA is renewed, all webhook calls will start failing within ${EXPIRY_WARNING_DAYS} days.`,
    source: "RFC 5280, section 6.1.3",
    fix: "Add a new CA to caBundle, and then reissue the server's certificate with it. Keep the old CA until all replicas have new certificates.",
    *find(context) {
      for (const { webhook, bundle } of parseBundles(context)) {
        const last = findLastToExpire(bundle);
        if (last === undefined || last.validToDate <= context.now) continue;
        const days = getDaysLeft(last, context.now);
        if (days > EXPIRY_WARNING_DAYS) continue;
        const description = `has a caBundle that expires in ${days} days, on ${formatExpiry(last)}`;
        yield createProblem(webhook, CA_POINTER, description);
      }
    },
  },
  {
    id: "GWD405-not-a-ca",
    severity: "warning",
    title: "the caBundle has no CA",
    why: "If caBundle contains the server certificate instead of its CA, all webhook calls fail after the next renewal.",
    source: "section 4.2.1.9 of RFC 5280; Go's crypto/x509 (Certificate.Verify)",
    fix: "Add the CA that issues the server's certificates to caBundle. Keep the current certificate until no replica uses it.",
    *find(context) {
      for (const { webhook, bundle } of parseBundles(context)) {
        if (bundle.certificates.length === 0 || bundle.certificates.some(canIssue)) continue;
        yield createProblem(webhook, CA_POINTER, "has a caBundle without a CA certificate");
      }
    },
  },
];
