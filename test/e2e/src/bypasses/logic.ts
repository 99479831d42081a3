import { definePlugin, hasChanged } from "@gatewright/core";
import { type Example, listContainers, pod } from "./example.ts";

const nonRoot = { securityContext: { runAsNonRoot: true } };

/** Plugins that get all requests, but whose condition is wrong for an object that no test case contains. */
export const logic: Example[] = [
  {
    hole: "the prefix of a registry has no slash, so it also matches another domain",
    report: "https://www.aquasec.com/blog/risks-misconfigured-kubernetes-policy-engines-opa-gatekeeper/",
    define: (hasHole) =>
      definePlugin({
        name: "registry-prefix",
        validate: {
          on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
          handle(request, { deny }) {
            if (!hasChanged(request, ({ spec }) => listContainers(spec))) return;
            const prefix = hasHole ? "registry.example.com" : "registry.example.com/";
            if (listContainers(request.object.spec).some(({ image }) => !image?.startsWith(prefix))) {
              deny("use our registry");
            }
          },
        },
      }),
    allowed: pod("ours"),
    denied: pod("theirs", { image: "quay.io/tools/shell:2" }),
    exploit: pod("similar", { image: "registry.example.com.example.org/shell:2" }),
    isForbidden: ({ spec }) => listContainers(spec).some(({ image }) => !image?.startsWith("registry.example.com/")),
  },
  {
    hole: "a container overrides the securityContext of its Pod",
    report: "https://github.com/openservicemesh/osm/pull/4346",
    define: (hasHole) =>
      definePlugin({
        name: "non-root",
        validate: {
          on: { "v1/pods": ["CREATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
          handle({ object: { spec } }, { deny }) {
            const isOverridden =
              !hasHole && listContainers(spec).some(({ securityContext }) => securityContext?.runAsNonRoot === false);
            if (!spec.securityContext?.runAsNonRoot || isOverridden) deny("set runAsNonRoot");
          },
        },
      }),
    allowed: pod("user", {}, nonRoot),
    denied: pod("root", {}, { securityContext: { runAsNonRoot: false } }),
    isForbidden: ({ spec }) =>
      listContainers(spec).some(
        ({ securityContext }) => !(securityContext?.runAsNonRoot ?? spec.securityContext.runAsNonRoot),
      ),
  },
];
