import { type Check, createProblem } from "../check.ts";
import { createExampleRequest, formatRequest, type Request } from "../request.ts";
import { findRule, groupByServer, listBypassed } from "./find-rule.ts";

/** Two requests with a similar effect, such as the deletion and the eviction of a pod. */
interface Bypass {
  readonly guarded: Request;
  /** Users can bypass a rule for `guarded` with this request. */
  readonly bypass: Request;
}

/** Creates a check for webhooks and policies that users can bypass through a subresource, such as `pods/eviction`. */
function createSubresourceCheck({
  bypasses,
  ...check
}: Omit<Check, "find"> & { readonly bypasses: readonly Bypass[] }): Check {
  return {
    ...check,
    *find(context) {
      for (const interceptors of groupByServer(context)) {
        for (const { guarded, bypass } of bypasses) {
          const match = findRule(listBypassed(interceptors, bypass, context), guarded, context);
          if (match === undefined) continue;
          const description = `receives ${formatRequest(guarded)}, but not ${formatRequest(bypass)}`;
          yield createProblem(match.interceptor, match.rule.pointer, description);
        }
      }
    },
  };
}

const update = { operation: "UPDATE" } as const;
const connect = { operation: "CONNECT" } as const;

const connectRequest = (subresource: string) => createExampleRequest(`v1/pods/${subresource}`, connect);

export const subresourceChecks: readonly Check[] = [
  createSubresourceCheck({
    id: "GWD101-namespace-status",
    severity: "warning",
    title: "updates to namespaces/status bypass the webhook",
    why: "Updates to namespaces/status can also change a namespace's labels, annotations and ownerReferences.",
    source: "k8s.io/kubernetes/pkg/registry/core/namespace/strategy.go (namespaceStatusStrategy)",
    fix: "If the webhook protects the metadata of namespaces, add a separate webhook for UPDATE of namespaces/status, and keep the existing one unchanged. Exempt the namespace controller only in the new webhook, so that an outage doesn't block namespace deletion.",
    bypasses: [
      {
        guarded: createExampleRequest("v1/namespaces", update),
        bypass: createExampleRequest("v1/namespaces/status", update),
      },
    ],
  }),
  createSubresourceCheck({
    id: "GWD102-namespace-finalize",
    severity: "warning",
    title: "updates to namespaces/finalize bypass the webhook",
    why: "Updates to namespaces/finalize can also change a namespace's labels, annotations and ownerReferences.",
    source: "k8s.io/kubernetes/pkg/registry/core/namespace/strategy.go (namespaceFinalizeStrategy)",
    fix: "If the webhook protects the metadata of namespaces, add a separate webhook for UPDATE of namespaces/finalize, and keep the existing one unchanged. Exempt the namespace controller only in the new webhook, so that an outage doesn't block namespace deletion.",
    bypasses: [
      {
        guarded: createExampleRequest("v1/namespaces", update),
        bypass: createExampleRequest("v1/namespaces/finalize", update),
      },
    ],
  }),
  createSubresourceCheck({
    id: "GWD103-ephemeral-containers",
    severity: "warning",
    title: "new containers in running pods bypass the webhook",
    why: "kubectl debug uses pods/ephemeralcontainers to add containers with any image and securityContext to running pods.",
    source: "Kubernetes KEP-277",
    fix: "If the webhook checks images or security settings, make it check ephemeral containers too, add a rule for UPDATE of pods/ephemeralcontainers, and keep the existing rules. This doesn't apply to rules about probes, resources or the namespace, such as required-probes, required-resources and no-default-namespace, so use --skip GWD103 for those.",
    bypasses: [
      { guarded: createExampleRequest("v1/pods"), bypass: createExampleRequest("v1/pods/ephemeralcontainers", update) },
    ],
  }),
  createSubresourceCheck({
    id: "GWD104-eviction",
    severity: "warning",
    title: "evictions bypass the webhook",
    why: "kubectl drain and autoscalers delete pods with a CREATE of pods/eviction. Webhooks receive no DELETE for evicted pods.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/storage/eviction.go",
    fix: "If the webhook must also prevent evictions, add a rule for CREATE of pods/eviction, and keep the existing rules. Its handler must first support Eviction objects, and a denial will block node drains.",
    bypasses: [
      {
        guarded: createExampleRequest("v1/pods", { operation: "DELETE" }),
        bypass: createExampleRequest("v1/pods/eviction"),
      },
    ],
  }),
  createSubresourceCheck({
    id: "GWD105-resize",
    severity: "info",
    title: "pod resizes bypass the webhook",
    why: "pods/resize changes the resource requests and limits of running pods (by default since Kubernetes 1.33).",
    source: "Kubernetes KEP-1287",
    fix: "If the webhook checks resource requests or limits, add a rule for UPDATE of pods/resize, and keep the existing rules.",
    bypasses: [{ guarded: createExampleRequest("v1/pods"), bypass: createExampleRequest("v1/pods/resize", update) }],
  }),
  createSubresourceCheck({
    id: "GWD106-binding",
    severity: "info",
    title: "pod bindings bypass the webhook",
    why: "pods/binding sets spec.nodeName and annotations of pods that are not scheduled yet.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/storage/storage.go (BindingREST)",
    fix: "If the webhook restricts the nodes or annotations of pods, add a rule for CREATE of pods/binding, and keep the existing rules. Its handler must first support Binding objects, and an outage can then block scheduling.",
    bypasses: [{ guarded: createExampleRequest("v1/pods"), bypass: createExampleRequest("v1/pods/binding") }],
  }),
  createSubresourceCheck({
    id: "GWD107-connect",
    severity: "warning",
    title: "some connections to pods bypass the webhook",
    why: "exec, attach, portforward and proxy are separate subresources. Without a rule for pods/attach, users can bypass a rule for pods/exec.",
    source: "k8s.io/kubernetes/pkg/registry/core/pod/rest/subresources.go",
    fix: "If the webhook restricts access to pods, add a rule for CONNECT of the missing subresource, and keep the existing rules. Its handler must first support the options of that subresource.",
    bypasses: [
      { guarded: connectRequest("exec"), bypass: connectRequest("attach") },
      { guarded: connectRequest("attach"), bypass: connectRequest("exec") },
      { guarded: connectRequest("portforward"), bypass: connectRequest("proxy") },
      { guarded: connectRequest("proxy"), bypass: connectRequest("portforward") },
    ],
  }),
  createSubresourceCheck({
    id: "GWD108-scale",
    severity: "info",
    title: "scaling bypasses the webhook",
    why: "kubectl scale and autoscalers change replicas through the scale subresource.",
    source: "k8s.io/kubernetes/pkg/registry/apps/deployment/storage/storage.go (ScaleREST)",
    fix: "If the webhook checks the number of replicas, add a rule for UPDATE of the scale subresource, and keep the existing rules. Its handler must first support Scale objects.",
    bypasses: ["deployments", "statefulsets", "replicasets"].map((workload) => ({
      guarded: createExampleRequest(`apps/v1/${workload}`, update),
      bypass: createExampleRequest(`apps/v1/${workload}/scale`, update),
    })),
  }),
  createSubresourceCheck({
    id: "GWD109-status",
    severity: "info",
    title: "status updates bypass the webhook",
    why: "A status update can also change labels and annotations. Updates to services/status can redirect traffic (CVE-2020-8554). Updates to nodes/status can change labels that the scheduler uses.",
    source: "k8s.io/kubernetes/pkg/registry/core/{service,node,pod}/strategy.go",
    fix: "If the webhook protects metadata or status from users who can update the status, add a separate webhook for UPDATE of that subresource, and keep the existing one unchanged. Exempt kubelets and controllers only in the new webhook, so that an outage doesn't block their status updates.",
    bypasses: ["services", "nodes", "pods"].map((resource) => ({
      guarded: createExampleRequest(`v1/${resource}`, update),
      bypass: createExampleRequest(`v1/${resource}/status`, update),
    })),
  }),
];
