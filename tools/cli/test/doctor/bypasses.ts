import {
  condition,
  configuration,
  type DoctorCase,
  type Fields,
  rule,
  validating,
  webhook,
  widgets,
  withRules,
} from "./cluster.ts";

const withoutExemptLabel = { matchExpressions: [{ key: "exempt", operator: "DoesNotExist" }] };
const policy = {
  apiVersion: "admissionregistration.k8s.io/v1",
  kind: "ValidatingAdmissionPolicy",
  metadata: { name: "small" },
  spec: {
    matchConstraints: { resourceRules: [rule(["configmaps"], ["CREATE", "UPDATE"])] },
    validations: [{ expression: "size(object.data) < 10" }],
  },
};
/** Returns a binding of `policy`. Its name depends on its selectors, so that one case can have several bindings. */
const binding = (matchResources: object) => ({
  apiVersion: "admissionregistration.k8s.io/v1",
  kind: "ValidatingAdmissionPolicyBinding",
  metadata: { name: `small-${Object.keys(matchResources).join() || "all"}`.toLowerCase() },
  spec: { policyName: "small", validationActions: ["Deny"], matchResources },
});

const admissionRule = (resource: string, operation = "DELETE") =>
  rule([resource], [operation], "admissionregistration.k8s.io");
const boundPolicy = (...resourceRules: Fields[]) => [
  { ...policy, spec: { ...policy.spec, matchConstraints: { resourceRules } } },
  binding({}),
];

/** Creates a webhook configuration of Gatewright that denies no requests, because all its plugins only warn. */
const unenforcedConfiguration = (changes: Fields) =>
  configuration("Validating", "example", [webhook(changes)], {
    annotations: { "gatewright.dev/not-enforced": "other.example.com,configmaps.example.com" },
  });

/** Test cases in which a request can get past a webhook or policy. */
export const bypasses: readonly DoctorCase[] = [
  {
    name: "a webhook for namespaces, but not for namespaces/status",
    finds: ["GWD101"],
    objects: [withRules(rule(["namespaces", "namespaces/finalize"], ["UPDATE"]))],
  },
  {
    name: "a webhook for namespaces, but not for namespaces/finalize",
    finds: ["GWD102"],
    objects: [withRules(rule(["namespaces", "namespaces/status"], ["UPDATE"]))],
  },
  {
    name: "a webhook for pods, but not for pods/ephemeralcontainers",
    finds: ["GWD103"],
    objects: [
      withRules(
        rule(["pods"], ["CREATE", "UPDATE"]),
        rule(["pods/resize", "pods/status"], ["UPDATE"]),
        rule(["pods/binding"], ["CREATE"]),
      ),
    ],
  },
  {
    name: "a webhook for deletions of pods, but not for evictions",
    finds: ["GWD104"],
    objects: [withRules(rule(["pods"], ["DELETE"]))],
  },
  {
    name: "a webhook for pods, but not for pods/resize, pods/binding and pods/status",
    finds: ["GWD105", "GWD106", "GWD109"],
    objects: [withRules(rule(["pods"], ["CREATE", "UPDATE"]), rule(["pods/ephemeralcontainers"], ["UPDATE"]))],
  },
  {
    name: "a webhook for pods/exec, but not for pods/attach",
    finds: ["GWD107"],
    objects: [withRules(rule(["pods/exec"], ["CONNECT"]))],
  },
  {
    name: "a policy without a binding for pods/portforward, but not for pods/proxy",
    finds: ["GWD107", "GWD127"],
    objects: [
      {
        apiVersion: "admissionregistration.k8s.io/v1",
        kind: "ValidatingAdmissionPolicy",
        metadata: { name: "no-tunnels" },
        spec: {
          matchConstraints: { resourceRules: [rule(["pods/portforward"], ["CONNECT"])] },
          validations: [{ expression: "false" }],
        },
      },
    ],
  },
  {
    name: "a webhook for deployments, but not for deployments/scale and pods",
    finds: ["GWD108", "GWD125"],
    objects: [withRules(rule(["deployments"], ["CREATE", "UPDATE"], "apps"))],
  },
  {
    name: "an objectSelector that no eviction matches",
    finds: ["GWD110", "GWD111"],
    objects: [
      validating(
        webhook({
          rules: [rule(["pods"], ["DELETE"]), rule(["pods/eviction"], ["CREATE"])],
          objectSelector: { matchLabels: { app: "etcd" } },
        }),
      ),
    ],
  },
  {
    name: "an objectSelector with a label that users can leave out",
    finds: ["GWD111"],
    objects: [validating(webhook({ objectSelector: { matchLabels: { reviewed: "yes" } } }))],
  },
  {
    name: "an objectSelector for objects that are not stored",
    finds: [],
    objects: [
      validating(
        webhook({
          rules: [rule(["selfsubjectreviews"], ["CREATE"], "authentication.k8s.io")],
          objectSelector: { matchLabels: { check: "yes" } },
        }),
      ),
    ],
  },
  {
    name: "a webhook for namespaces that are selected by their labels",
    finds: ["GWD112", "GWD113"],
    objects: [
      validating(
        webhook({
          rules: [
            rule(["namespaces"], ["CREATE", "UPDATE"]),
            rule(["namespaces/status", "namespaces/finalize"], ["UPDATE"]),
          ],
          namespaceSelector: withoutExemptLabel,
          ...condition('request.userInfo.username != "system:serviceaccount:kube-system:namespace-controller"'),
        }),
      ),
    ],
  },
  {
    name: "a namespaceSelector with a label that users can leave out",
    finds: ["GWD113"],
    objects: [validating(webhook({ namespaceSelector: { matchLabels: { reviewed: "yes" } } }))],
  },
  {
    name: "a policy whose binding excludes namespaces with a label",
    finds: ["GWD113"],
    objects: [policy, binding({ namespaceSelector: withoutExemptLabel })],
  },
  {
    name: "a policy whose binding excludes objects with a label",
    finds: ["GWD111"],
    objects: [policy, binding({ objectSelector: withoutExemptLabel })],
  },
  {
    name: "a policy with a second binding that includes all objects",
    finds: [],
    objects: [policy, binding({ namespaceSelector: withoutExemptLabel }), binding({})],
  },
  {
    name: "a match condition of a policy that reads labels of the namespace",
    finds: ["GWD114"],
    objects: [
      {
        ...policy,
        spec: { ...policy.spec, ...condition("!('exempt' in namespaceObject.metadata.labels)") },
      },
      binding({}),
    ],
  },
  {
    name: "a match condition of a policy that reads the name of the namespace",
    finds: [],
    objects: [
      {
        ...policy,
        spec: {
          ...policy.spec,
          ...condition("namespaceObject.metadata.labels['kubernetes.io/metadata.name'] != 'exempt'"),
        },
      },
      binding({}),
    ],
  },
  {
    name: "a match condition that reads labels of the object",
    finds: ["GWD114"],
    objects: [validating(webhook(condition("!has(object.metadata.labels.exempt)")))],
  },
  {
    name: "a match condition that reads request.name of deletions",
    finds: ["GWD115"],
    objects: [
      validating(
        webhook({
          rules: [rule(["configmaps"], ["DELETE"])],
          ...condition('request.name != "exempt"'),
        }),
      ),
    ],
  },
  {
    name: "matchPolicy Exact without one of the versions",
    finds: ["GWD120"],
    objects: [
      validating(
        webhook({
          matchPolicy: "Exact",
          rules: [rule(["horizontalpodautoscalers"], ["CREATE", "UPDATE"], "autoscaling", "v2")],
        }),
      ),
    ],
  },
  {
    name: "matchPolicy Exact without one of the versions of a custom resource",
    finds: ["GWD120"],
    objects: [
      validating(
        webhook({
          matchPolicy: "Exact",
          rules: [rule(["widgets"], ["CREATE", "UPDATE"], "example.com", "v1")],
        }),
      ),
      widgets({ name: "v1", served: true }, { name: "v2", served: true }, { name: "v0", served: false }),
    ],
  },
  {
    name: "a rule for a removed version",
    finds: ["GWD121"],
    objects: [withRules(rule(["poddisruptionbudgets"], ["CREATE", "UPDATE"], "policy", "v1beta1"))],
  },
  {
    name: "a rule with a kind instead of a resource",
    finds: ["GWD122"],
    objects: [withRules(rule(["Ingress"], ["CREATE", "UPDATE"], "networking.k8s.io"))],
  },
  {
    name: "a policy for webhook configurations",
    finds: [],
    objects: boundPolicy(
      admissionRule("validatingwebhookconfigurations"),
      admissionRule("mutatingwebhookconfigurations"),
    ),
  },
  {
    name: "a policy for CONNECT of webhook configurations",
    finds: ["GWD129"],
    objects: boundPolicy(admissionRule("validatingwebhookconfigurations", "CONNECT")),
  },
  {
    name: "a policy for policy bindings",
    finds: ["GWD122"],
    objects: boundPolicy(admissionRule("validatingadmissionpolicybindings")),
  },
  {
    name: "a webhook for webhook configurations",
    finds: ["GWD122"],
    objects: [withRules(admissionRule("validatingwebhookconfigurations"))],
  },
  {
    name: "a rule for namespaces with the scope Namespaced",
    finds: ["GWD123"],
    objects: [withRules({ ...rule(["namespaces"], ["CREATE", "UPDATE"]), scope: "Namespaced" })],
  },
  {
    name: "a rule for CREATE of pods/exec",
    finds: ["GWD129"],
    objects: [withRules(rule(["pods/exec", "pods/attach"], ["CREATE"]))],
  },
  {
    name: "a webhook for creations of services, but not for updates",
    finds: ["GWD124"],
    objects: [withRules(rule(["services"], ["CREATE"]))],
  },
  {
    name: "a webhook with failurePolicy Ignore",
    finds: ["GWD126"],
    objects: [validating(webhook({ failurePolicy: "Ignore" }))],
  },
  {
    name: "a webhook that only warns, with failurePolicy Ignore",
    finds: [],
    objects: [unenforcedConfiguration({ failurePolicy: "Ignore" })],
  },
  {
    name: "a webhook that only warns, with failurePolicy Fail",
    finds: ["GWD128"],
    objects: [unenforcedConfiguration({ failurePolicy: "Fail" })],
  },
];
