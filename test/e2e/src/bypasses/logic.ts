import { definePlugin, hasChanged } from "@gatewright/core";
import { type Example, listContainers, type Manifest, pod, service, withMetadata } from "./example.ts";

function secret(name: string, annotations: Record<string, string>): Manifest {
  return { apiVersion: "v1", kind: "Secret", metadata: { name, annotations } };
}

function ingress(name: string, host: string): Manifest {
  return { apiVersion: "networking.k8s.io/v1", kind: "Ingress", metadata: { name }, spec: { rules: [{ host }] } };
}

/** Plugins whose condition is wrong for an object that no test case contains. */
export const logicExamples: Example[] = [
  {
    bypass: "the prefix of a registry has no slash, so it also matches another domain",
    report: "https://www.aquasec.com/blog/risks-misconfigured-kubernetes-policy-engines-opa-gatekeeper/",
    define: (hasBypass) =>
      definePlugin({
        name: "registry-prefix",
        validate: {
          on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
          handle(request, { deny }) {
            if (!hasChanged(request, ({ spec }) => listContainers(spec))) return;
            const prefix = hasBypass ? "registry.example.com" : "registry.example.com/";
            if (listContainers(request.object.spec).some(({ image }) => !image?.startsWith(prefix))) {
              deny("use our registry");
            }
          },
        },
      }),
    allowed: pod("ours"),
    denied: pod("theirs", { image: "quay.io/tools/shell:2" }),
    isForbidden: ({ spec }) => listContainers(spec).some(({ image }) => !image?.startsWith("registry.example.com/")),
  },
  {
    bypass: "a container overrides the securityContext of its Pod",
    report: "https://github.com/openservicemesh/osm/pull/4346",
    define: (hasBypass) =>
      definePlugin({
        name: "non-root",
        validate: {
          on: { "v1/pods": ["CREATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
          handle({ object: { spec } }, { deny }) {
            const isOverridden =
              !hasBypass && listContainers(spec).some(({ securityContext }) => securityContext?.runAsNonRoot === false);
            if (!spec.securityContext?.runAsNonRoot || isOverridden) deny("set runAsNonRoot");
          },
        },
      }),
    allowed: pod("user", {}, { securityContext: { runAsNonRoot: true } }),
    denied: pod("root", {}, { securityContext: { runAsNonRoot: false } }),
    isForbidden: ({ spec }) =>
      listContainers(spec).some(
        ({ securityContext }) => !(securityContext?.runAsNonRoot ?? spec.securityContext.runAsNonRoot),
      ),
  },
  {
    bypass: "an object with a finalizer can change after its deletion",
    define: (hasBypass) =>
      definePlugin({
        name: "no-external-addresses",
        validate: {
          on: { "v1/services": ["CREATE", "UPDATE"] },
          handle(request, { deny }) {
            if (hasBypass && request.oldObject?.metadata.deletionTimestamp) return;
            if (hasChanged(request, ({ spec }) => spec?.externalIPs) && request.object.spec?.externalIPs) deny("no");
          },
        },
      }),
    allowed: service("inside"),
    denied: service("outside", { externalIPs: ["192.0.2.1"] }),
    isForbidden: ({ spec }) => spec.externalIPs !== undefined,
  },
  {
    bypass: "a new object can have a deletionTimestamp",
    closedInMinor: 37,
    define: (hasBypass) =>
      definePlugin({
        name: "no-headless-services",
        validate: {
          on: { "v1/services": ["CREATE"] },
          handle({ object }, { deny }) {
            if (hasBypass && object.metadata.deletionTimestamp) return;
            if (object.spec?.clusterIP === "None") deny("no");
          },
        },
      }),
    allowed: service("virtual"),
    denied: service("headless", { clusterIP: "None" }),
    isForbidden: ({ spec }) => spec.clusterIP === "None",
  },
  {
    bypass: "an immutable label can be removed, and then set again",
    define: (hasBypass) =>
      definePlugin({
        name: "fixed-owner",
        validate: {
          on: { "v1/services": ["UPDATE"], "v1/services/status": ["UPDATE"] },
          handle({ object, oldObject }, { deny }) {
            const [before, after] = [oldObject, object].map(({ metadata }) => metadata.labels?.["owner"]);
            if (hasBypass && (before === undefined || after === undefined)) return;
            if (after !== undefined && before !== after) deny("the owner is immutable");
          },
        },
      }),
    operation: "UPDATE",
    allowed: withMetadata(service("owned"), { labels: { owner: "a" } }),
    denied: withMetadata(service("owned"), { labels: { owner: "b" } }),
    isForbidden: ({ metadata }) => metadata.labels?.owner === "b",
  },
  {
    bypass: "the annotation that prevents a deletion can be removed",
    advice: 'Add "UPDATE" to on["v1/secrets"].\n  Deny an UPDATE that removes or changes metadata.annotations.keep',
    define: (hasBypass) =>
      definePlugin({
        name: "keep-secrets",
        validate: {
          on: { "v1/secrets": hasBypass ? ["DELETE"] : ["UPDATE", "DELETE"] },
          handle({ object, oldObject }, { deny }) {
            const keep = oldObject.metadata.annotations?.["keep"];
            if (keep && object?.metadata.annotations?.["keep"] !== keep) deny("no");
          },
        },
      }),
    operation: "DELETE",
    allowed: secret("temporary", {}),
    denied: secret("kept", { keep: "yes" }),
    deniedCommands: 2,
  },
  {
    bypass: "the annotation that prevents an update can be removed, and then restored",
    define: (hasBypass) =>
      definePlugin({
        name: "locked-secrets",
        validate: {
          on: { "v1/secrets": ["UPDATE"] },
          handle(request, { deny }) {
            if (!request.oldObject.metadata.annotations?.["locked"]) return;
            const isChanged = hasChanged(request, ({ data, metadata }) =>
              hasBypass ? [data] : [data, metadata.annotations?.["locked"]],
            );
            if (isChanged) deny("no");
          },
        },
      }),
    operation: "UPDATE",
    allowed: secret("locked", { locked: "yes" }),
    denied: { ...secret("locked", { locked: "yes" }), data: { key: "dGVzdA==" } },
    isForbidden: ({ data, metadata }) => data !== undefined && metadata.annotations?.locked === "yes",
    deniedCommands: 2,
  },
  {
    bypass: "the suffix of a host has no dot, so it also matches another domain",
    advice: 'ends with ".team.example.org"',
    define: (hasBypass) =>
      definePlugin({
        name: "team-hosts",
        validate: {
          on: { "networking.k8s.io/v1/ingresses": ["CREATE", "UPDATE"] },
          handle(request, { deny }) {
            if (!hasChanged(request, ({ spec }) => spec?.rules)) return;
            const suffix = hasBypass ? "team.example.org" : ".team.example.org";
            if (request.object.spec?.rules?.some(({ host }) => !host?.endsWith(suffix))) deny("no");
          },
        },
      }),
    allowed: ingress("team", "a.team.example.org"),
    denied: ingress("mail", "mail.example.org"),
    isForbidden: ({ spec }) => !spec.rules[0].host.endsWith(".team.example.org"),
  },
  {
    bypass: "a container without a securityContext is not checked",
    advice: "Run the same check if securityContext is missing",
    define: (hasBypass) =>
      definePlugin({
        name: "read-only-filesystem",
        validate: {
          on: { "v1/pods": ["CREATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
          handle({ object }, { deny }) {
            for (const { securityContext } of listContainers(object.spec)) {
              if (hasBypass && !securityContext) continue;
              if (!securityContext?.readOnlyRootFilesystem) return deny("no");
            }
          },
        },
      }),
    allowed: pod("read-only", { securityContext: { readOnlyRootFilesystem: true } }),
    denied: pod("writable", { securityContext: { readOnlyRootFilesystem: false } }),
    isForbidden: ({ spec }) => !spec.containers[0].securityContext?.readOnlyRootFilesystem,
  },
];
