/** Random webhooks for the comparison with a real API server, and their responses. */
import type { AdmissionRequest, PatchOperation } from "@gatewright/core";
import * as fc from "fast-check";

/** Generates `rare` with a probability of 1 in `times`, and `usual` otherwise. */
const rarely = <A, B>(times: number, rare: fc.Arbitrary<A>, usual: fc.Arbitrary<B>) =>
  fc.oneof({ arbitrary: rare, weight: 1 }, { arbitrary: usual, weight: times - 1 });
const oneOf = fc.constantFrom;
const none = fc.constant(undefined);

/**
 * An API group, its versions and valid lists of its resources. No group has the version `v9`. Here and below, values
 * are repeated to make them more likely.
 */
const TARGETS: [group: string, versions: string[], resourceLists: string[][]][] = [
  ["", ["v1"], [["configmaps", "pods"], ["pods/*"], ["pods/eviction", "pods/exec"], ["events"], ["*"]]],
  ["", ["v1", "v9"], [["namespaces", "namespaces/status"], ["*/status"], ["*/*"]]],
  ["apps", ["v1"], [["deployments"], ["deployments/scale"], ["*/*"]]],
  ["autoscaling", ["v1", "v2", "v9"], [["horizontalpodautoscalers"]]],
  ["events.k8s.io", ["v1"], [["events"]]],
  ["example.com", ["v1", "v2", "v9"], [["widgets"], ["widgets/*"], ["widgets/scale", "gadgets"], ["*"]]],
  ["*", ["*", "v1", "v2"], [["*"], ["*/*"], ["*/scale", "*/status"]]],
  ["*", ["*", "v1", "v2"], [["*"], ["*/*"]]],
  ["*", ["*"], [["*/*"]]],
];

const rule = oneOf(...TARGETS).chain(([group, versions, resources]) =>
  fc.record({
    apiGroups: fc.constant([group]),
    apiVersions: rarely(5, fc.constant(["*"]), oneOf(...versions.map((version) => [version]))),
    resources: oneOf(...resources),
    operations: rarely(2, fc.constant(["*"]), fc.subarray(["CREATE", "UPDATE", "DELETE", "CONNECT"], { minLength: 2 })),
    scope: rarely(4, oneOf("Cluster", "Namespaced"), oneOf("*", undefined)),
  }),
);

const generateSelector = (...extraSelectors: object[]) =>
  rarely(
    3,
    oneOf(
      { matchLabels: { team: "a" } },
      { matchExpressions: [{ key: "team", operator: "In", values: ["a", "b"] }] },
      { matchExpressions: [{ key: "team", operator: "NotIn", values: ["b"] }] },
      { matchExpressions: [{ key: "tier", operator: "Exists" }] },
      { matchExpressions: [{ key: "tier", operator: "DoesNotExist" }] },
      { matchLabels: { team: "a" }, matchExpressions: [{ key: "tier", operator: "DoesNotExist" }] },
      ...extraSelectors,
    ),
    oneOf({}, undefined),
  );

const selectByName = (operator: string) => ({
  matchExpressions: [{ key: "kubernetes.io/metadata.name", operator, values: ["red", "new"] }],
});

/** Match conditions. Some read fields that not every request has, which covers evaluation errors too. */
const EXPRESSIONS = [
  'request.userInfo.username != "alice"',
  '"developers" in request.userInfo.groups || request.operation == "DELETE"',
  "!has(request.subResource)",
  'request.subResource != "status"',
  'request.namespace != "blue"',
  '!request.name.startsWith("stored")',
  'request.resource.version == "v1"',
  'request.kind.version == "v1"',
  "request.requestKind.version == request.kind.version",
  'request.requestResource.group != ""',
  "request.dryRun",
  "oldObject == null",
  'object != null && object.apiVersion.endsWith("v1")',
  'object.metadata.labels.team == "a"',
  "!has(object.metadata.labels) || !has(object.metadata.labels.tier)",
  'oldObject.?metadata.?labels.?team.orValue("") != "b"',
  "object == null || !has(object.spec) || !has(object.spec.replicas) || object.spec.replicas % 2 == 1",
  '!authorizer.group("admissionregistration.k8s.io").resource("validatingwebhookconfigurations")' +
    '.check("delete").allowed()',
];

export type Behavior =
  "allow" | "deny" | "need-team" | "fail" | "trace" | "set-team" | "set-tier" | "remove-team" | "add-sidecar";

const generateWebhook = (behavior: fc.Arbitrary<Behavior>, reinvocationPolicy: fc.Arbitrary<string | undefined>) =>
  fc.record({
    behavior,
    reinvocationPolicy,
    rules: fc.array(rule, { minLength: 1, maxLength: 3 }),
    matchPolicy: oneOf("Exact", "Equivalent", undefined),
    failurePolicy: oneOf("Fail", "Ignore", "Ignore", undefined),
    namespaceSelector: generateSelector(selectByName("In"), selectByName("NotIn")),
    objectSelector: generateSelector(),
    expressions: rarely(3, fc.uniqueArray(oneOf(...EXPRESSIONS), { minLength: 1, maxLength: 2 }), fc.constant([])),
  });

const rejections = oneOf<Behavior[]>("deny", "need-team", "need-team", "fail");
const changes = oneOf<Behavior[]>("allow", "trace", "trace", "set-team", "set-tier", "remove-team", "add-sidecar");

export const mutatingWebhook = generateWebhook(
  rarely(12, rejections, changes),
  oneOf("IfNeeded", "IfNeeded", "Never", undefined),
);
export const validatingWebhook = generateWebhook(rarely(6, rejections, fc.constant<Behavior>("allow")), none);

export function isDenied(behavior: Behavior, { object }: AdmissionRequest): boolean {
  return behavior === "deny" || (behavior === "need-team" && object?.metadata?.labels?.["team"] !== "a");
}

/**
 * Returns the patch of a webhook. `trace` appends the webhook's name to an annotation in each call, and the other
 * behaviors are idempotent. On the `scale` subresource, it increments the replicas instead.
 */
export function getPatch(
  name: string,
  behavior: Behavior,
  { object, subResource }: AdmissionRequest,
): PatchOperation[] {
  if (object?.metadata === undefined || ["allow", "deny", "need-team", "fail"].includes(behavior)) return [];
  const set = (path: string, value: unknown) => [{ op: "add", path, value }] as PatchOperation[];
  const spec = object["spec"] as { replicas: number; containers?: { name: string }[] } | undefined;
  if (subResource === "scale" && behavior === "trace") return set("/spec/replicas", (spec?.replicas ?? 0) + 1);
  const { labels: { team, ...labels } = {}, annotations = {} } = object.metadata;
  switch (behavior) {
    case "set-team":
      return set("/metadata/labels", { ...labels, team: "a" });
    case "set-tier":
      return set("/metadata/labels", { ...labels, ...(team && { team }), tier: "web" });
    case "remove-team":
      return set("/metadata/labels", labels);
    case "add-sidecar":
      // Only a new Pod can get another container, and a second container means that it has the sidecar already.
      if (object.metadata["resourceVersion"] !== undefined || spec?.containers?.length !== 1) return [];
      return set("/spec/containers/-", { name: "sidecar", image: "proxy:1", resources: { limits: { cpu: "1" } } });
    default:
      return set("/metadata/annotations", { ...annotations, trace: `${annotations["trace"] ?? ""} ${name}` });
  }
}
