/** One valid object for each stable built-in resource that has a `status` subresource. */
import { builtinResources, type KubernetesObject } from "@gatewright/core";
import { getPlural } from "@gatewright/core/k8s";
import { samples } from "./samples.ts";

/** A request for the subject `CN=a`, whose key was discarded. */
const CERTIFICATE_REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIGLMD8CAQAwDDEKMAgGA1UEAwwBYTAqMAUGAytlcAMhANPjuOLXtHcawO2xyaBa
VCj7I1aU5Fy1pkdPHIvBXUY9oAAwBQYDK2VwA0EA6eCopEm5CH/4hxdHNa/Mrv8I
v74vlb0x6gcmPLgCbNcdVxVFnwIctMO+iOQ4NGRTh/PGbKk5B74v1mqO6eoCAA==
-----END CERTIFICATE REQUEST-----`;

const NAMES: Readonly<Record<string, string>> = {
  APIService: "v1.example.org",
  CustomResourceDefinition: "things.example.net",
};

const others = Object.entries({
  "v1 Node": {},
  "apps/v1 DaemonSet": {
    selector: { matchLabels: { app: "a" } },
    template: { metadata: { labels: { app: "a" } }, spec: { containers: [{ name: "a", image: "a" }] } },
  },
  "autoscaling/v2 HorizontalPodAutoscaler": {
    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "a" },
    maxReplicas: 1,
  },
  "apiregistration.k8s.io/v1 APIService": {
    group: "example.org",
    version: "v1",
    groupPriorityMinimum: 1,
    versionPriority: 1,
  },
  "apiextensions.k8s.io/v1 CustomResourceDefinition": {
    group: "example.net",
    scope: "Cluster",
    names: { kind: "Thing", plural: "things" },
    versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
  },
  "certificates.k8s.io/v1 CertificateSigningRequest": {
    request: btoa(CERTIFICATE_REQUEST),
    signerName: "example.com/a",
    usages: ["client auth"],
  },
  "certificates.k8s.io/v1 PodCertificateRequest": {
    stubPKCS10Request: CERTIFICATE_REQUEST.replaceAll(/^-.*|\n/gm, ""),
    signerName: "example.com/a",
    podName: "a",
    podUID: "1",
    serviceAccountName: "a",
    serviceAccountUID: "1",
    nodeName: "a",
    nodeUID: "1",
  },
  "networking.k8s.io/v1 ServiceCIDR": { cidrs: ["192.0.2.0/24"] },
  "resource.k8s.io/v1 DeviceTaintRule": {
    deviceSelector: { driver: "example.com" },
    taint: { key: "a", effect: "None" },
  },
  "resource.k8s.io/v1 ResourceClaim": { devices: { requests: [{ name: "a", exactly: { deviceClassName: "a" } }] } },
  "storage.k8s.io/v1 CSINode": { drivers: [] },
  "storage.k8s.io/v1 VolumeAttachment": { attacher: "a", nodeName: "a", source: { persistentVolumeName: "a" } },
  "storagemigration.k8s.io/v1 StorageVersionMigration": { resource: { group: "example.org", resource: "things" } },
}).map(([type, spec]) => {
  const [apiVersion = "", kind = ""] = type.split(" ");
  return { apiVersion, kind, metadata: { name: NAMES[kind] ?? "a" }, spec };
});

const hasStatus = ({ kind }: KubernetesObject) =>
  builtinResources.some(
    ({ resource, subresources }) => resource === getPlural(kind) && subresources.includes("status"),
  );

export const statusSamples: readonly KubernetesObject[] = [
  ...Map.groupBy([...others, ...samples.filter(hasStatus)], ({ kind }) => kind).values(),
].flatMap((group) => group.slice(0, 1));
