import { type Check, createProblem } from "../check.ts";
import { groupByServer, ruleFor, ruleYaml } from "./find-rule.ts";
import { type Request, requestFor, requestText } from "../request.ts";

/** Two requests with a similar effect, such as the deletion and the eviction of a pod. */
interface OpenSubresource {
  readonly of: Request;
  /** Users can bypass a rule for `of` with this request. */
  readonly missing: Request;
}

/** Creates a check for webhooks and policies that users can bypass through a subresource, such as `pods/eviction`. */
function createSubresourceCheck({
  bypasses,
  ...check
}: Omit<Check, "find" | "fix"> & { readonly bypasses: readonly OpenSubresource[] }): Check {
  return {
    ...check,
    *find(context) {
      for (const interceptors of groupByServer(context)) {
        for (const { of, missing } of bypasses) {
          const found = ruleFor(interceptors, of, context);
          if (found === undefined || ruleFor(interceptors, missing, context) !== undefined) continue;
          const { operation, resource, subresource, group, version } = missing;
          const fix = ruleYaml([operation], [`${resource}/${subresource}`], group, version);
          const predicate = `receives ${requestText(of)}, but not ${requestText(missing)}`;
          yield createProblem(found.interceptor, found.rule.pointer, predicate, { fix });
        }
      }
    },
  };
}

const of = requestFor;
const update = { operation: "UPDATE" } as const;
const connect = { operation: "CONNECT" } as const;

const connection = (subresource: string) => of(`v1/pods/${subresource}`, connect);

export const subresourceChecks: readonly Check[] = [
  createSubresourceCheck({
    id: "GWD101-namespace-status",
    severity: "warning",
    title: "updates to namespaces/status bypass the webhook",
    why: "Updates to namespaces/status can also change a namespace's labels, annotations and ownerReferences.",
    source: "k8s.io/kubernetes/pkg/registry/core/namespace/strategy.go (namespaceStatusStrategy)",
    bypasses: [{ of: of("v1/namespaces", update), missing: of("v1/namespaces/status", update) }],
  }),
  createSubresourceCheck({
    id: "GWD102-namespace-finalize",
    severity: "warning",
    title: "updates to namespaces/finalize bypass the webhook",
    why: "Updates to namespaces/finalize can also change a namespace's labels, annotations and ownerReferences.",
    source: "k8s.io/kubernetes/pkg/registry/core/namespace/strategy.go (namespaceFinalizeStrategy)",
    bypasses: [{ of: of("v1/namespaces", update), missing: of("v1/namespaces/finalize", update) }],
  }),
  createSubresourceCheck({
    id: "GWD103-ephemeral-containers",
    severity: "warning",
    title: "new containers in running pods bypass the webhook",
    why: "kubectl debug uses pods/ephemeralcontainers to add containers with any image and securityContext to running pods.",
    source: "Kubernetes KEP-277",
    bypasses: [{ of: of("v1/pods"), missing: of("v1/pods/ephemeralcontainers", update) }],
  }),
  createSubresourceCheck({
    id: "GWD104-eviction",
    severity: "warning",
    title: "evictions bypass the webhook",
    why: "kubectl drain and autoscalers delete pods with a CREATE of pods/eviction. Webhooks receive no DELETE for evicted pods.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/storage/eviction.go",
    bypasses: [{ of: of("v1/pods", { operation: "DELETE" }), missing: of("v1/pods/eviction") }],
  }),
  createSubresourceCheck({
    id: "GWD105-resize",
    severity: "info",
    title: "pod resizes bypass the webhook",
    why: "pods/resize changes the resource requests and limits of running pods (by default since Kubernetes 1.33).",
    source: "Kubernetes KEP-1287",
    bypasses: [{ of: of("v1/pods"), missing: of("v1/pods/resize", update) }],
  }),
  createSubresourceCheck({
    id: "GWD106-binding",
    severity: "info",
    title: "pod bindings bypass the webhook",
    why: "pods/binding sets spec.nodeName and annotations of pods that are not scheduled yet.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/storage/storage.go (BindingREST)",
    bypasses: [{ of: of("v1/pods"), missing: of("v1/pods/binding") }],
  }),
  createSubresourceCheck({
    id: "GWD107-connect",
    severity: "warning",
    title: "some connections to pods bypass the webhook",
    why: "exec, attach, portforward and proxy are separate subresources. Without a rule for pods/attach, users can bypass a rule for pods/exec.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/rest/subresources.go",
    bypasses: [
      { of: connection("exec"), missing: connection("attach") },
      { of: connection("attach"), missing: connection("exec") },
      { of: connection("portforward"), missing: connection("proxy") },
      { of: connection("proxy"), missing: connection("portforward") },
    ],
  }),
  createSubresourceCheck({
    id: "GWD108-scale",
    severity: "info",
    title: "scaling bypasses the webhook",
    why: "kubectl scale and autoscalers change replicas through the scale subresource.",
    source: "k8s.io/kubernetes/pkg/registry/apps/deployment/storage/storage.go (ScaleREST)",
    bypasses: ["deployments", "statefulsets", "replicasets"].map((workload) => ({
      of: of(`apps/v1/${workload}`, update),
      missing: of(`apps/v1/${workload}/scale`, update),
    })),
  }),
  createSubresourceCheck({
    id: "GWD109-status",
    severity: "info",
    title: "status updates bypass the webhook",
    why: "A status update can also change labels and annotations. Updates to services/status can redirect traffic (CVE-2020-8554). Updates to nodes/status can change labels that the scheduler uses.",
    source: "k8s.io/kubernetes/pkg/registry/core/{service,node,pod}/strategy.go",
    bypasses: ["services", "nodes", "pods"].map((resource) => ({
      of: of(`v1/${resource}`, update),
      missing: of(`v1/${resource}/status`, update),
    })),
  }),
];
