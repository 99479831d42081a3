import { base64, issueCertificates, rsa1024Certificate } from "./certificates.ts";
import { caBundle, client, configuration, type DoctorCase, type Fields, validating, webhook } from "./cluster.ts";

/** A base64-encoded newline, which manifests commonly have until a CA is injected. */
const PLACEHOLDER_CA_BUNDLE = "Cg==";

const withCaBundle = (bundle: string) => webhook({ clientConfig: { ...client, caBundle: bundle } });
const trustingPem = (pem: string): Fields[] => [validating(withCaBundle(base64(pem)))];

const expiredCa = await issueCertificates({ caDays: -1 });
const expiringCa = await issueCertificates({ caDays: 10, leafDays: 100 });
const forOtherHost = await issueCertificates({ hosts: ["other.webhook-system.svc"] });
const withoutHosts = await issueCertificates({ hosts: [] });
const forClients = await issueCertificates({ usage: "clientAuth" });
const expiredLeaf = await issueCertificates({ leafDays: -1 });
const expiringLeaf = await issueCertificates({ leafDays: 5 });
const fromOtherCa = await issueCertificates();
const privateKeyPem = fromOtherCa.leafKey.export({ type: "pkcs8", format: "pem" });

/** Test cases with errors in a `caBundle`, or in the certificate that the server sends. */
export const trust: readonly DoctorCase[] = [
  { name: "a missing caBundle", finds: ["GWD401"], objects: [validating(withCaBundle(""))] },
  {
    name: "a caBundle that cert-manager has not written yet",
    finds: ["GWD401"],
    objects: [
      configuration("Validating", "example", [withCaBundle(PLACEHOLDER_CA_BUNDLE)], {
        annotations: { "cert-manager.io/inject-ca-from": "webhook-system/webhook" },
      }),
    ],
    snapshot: { complete: true, unread: new Set(["EndpointSlice"]) },
  },
  { name: "a caBundle that is not PEM", finds: ["GWD402"], objects: trustingPem("CA") },
  {
    name: "a private key in caBundle",
    finds: ["GWD402"],
    objects: trustingPem(privateKeyPem + Buffer.from(caBundle, "base64").toString()),
  },
  {
    name: "an expired CA",
    finds: ["GWD403"],
    objects: trustingPem(expiredCa.ca),
    served: expiredCa.leaf,
  },
  {
    name: "a CA that expires soon",
    finds: ["GWD404"],
    objects: trustingPem(expiringCa.ca),
    served: expiringCa.leaf,
  },
  {
    name: "a caBundle with the server certificate instead of its CA",
    finds: ["GWD405"],
    objects: trustingPem(fromOtherCa.leaf),
    served: fromOtherCa.leaf,
  },
  {
    name: "a server certificate from another CA",
    finds: ["GWD406"],
    objects: [validating(webhook())],
    served: fromOtherCa.leaf,
  },
  {
    name: "a server certificate that is only for clients",
    finds: ["GWD406"],
    objects: trustingPem(forClients.ca),
    served: forClients.leaf,
  },
  {
    name: "a server certificate without subject alternative names",
    finds: ["GWD407"],
    objects: trustingPem(withoutHosts.ca),
    served: withoutHosts.leaf,
  },
  {
    name: "a server certificate for another host",
    finds: ["GWD407"],
    objects: trustingPem(forOtherHost.ca),
    served: forOtherHost.leaf,
  },
  {
    name: "an expired server certificate",
    finds: ["GWD408"],
    objects: trustingPem(expiredLeaf.ca),
    served: expiredLeaf.leaf,
  },
  {
    name: "a server certificate that expires soon",
    finds: ["GWD409"],
    objects: trustingPem(expiringLeaf.ca),
    served: expiringLeaf.leaf,
  },
  {
    name: "a server certificate with a short RSA key",
    finds: ["GWD410"],
    objects: trustingPem(rsa1024Certificate),
    served: rsa1024Certificate,
    // Fix the date, because this certificate has a fixed validity period.
    snapshot: { now: new Date("2027-01-01T00:00:00Z") },
  },
];
