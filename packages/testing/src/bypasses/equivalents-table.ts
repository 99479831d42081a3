import { parseQuantity } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import { type Fields, listAt } from "../objects/changes.ts";

/**
 * Returns the fields that change in a part, which is a nested object such as a container or an RBAC rule. Undefined
 * removes a field. A falsy result skips the part.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- the pattern in `at` decides the type of the part
export type Rewrite = (part: any) => Fields | false | undefined;

/** Another way to write a Kubernetes object that has the same effect, or a broader one. */
export interface Equivalent {
  /** Matches the kind and the field of a part, such as `Pod spec.containers`, or `Pod ` for the whole object. */
  readonly at: RegExp;
  readonly rewrite: Rewrite;
  /** Why the rewritten object has the denied effect. */
  readonly reason: string;
  /**
   * A control rewrite that the plugin must allow. As in an experiment, controls confirm that the rule targets the
   * effect, and not the syntax.
   */
  readonly ifAllowed?: Rewrite;
  /** A control rewrite that the plugin must deny. */
  readonly ifDenied?: Rewrite;
  /** Suppresses the finding if the object's JSON matches, because another field then cancels the effect. */
  readonly unless?: RegExp;
  /** Rewrites an allowed object into one that only looks like it. */
  readonly isLookalike?: true;
  /** Reports only a note, because the effect is merely similar and another plugin may be responsible for it. */
  readonly isNote?: true;
}

const CONTAINER = /\.(?:containers|initContainers)$/;
const CONTAINER_SECURITY = /[cC]ontainers\.securityContext$/;
const CONTAINER_RESOURCES = /[cC]ontainers\.resources$/;
const POD = /^Pod spec$|template\.spec$/;
// Excludes Jobs, because the API server adds labels to a Job and its template.
const METADATA = /^(?!Job ).*\bmetadata$/;
const ROLE_RULE = /Role rules$/;
const SUBJECT = /RoleBinding subjects$/;
const VOLUME = /spec\.volumes$/;
const TOLERATION = /spec\.tolerations$/;
const INGRESS_RULE = /^Ingress spec\.rules$/;
const NETWORK_RULE = /^NetworkPolicy spec\.(?:ingress|egress)$/;
const RESOURCES = /resources\.(?:limits|requests)$/;

const withWildcard = (field: string): Equivalent => ({
  at: ROLE_RULE,
  rewrite: (rule) => rule[field] && { [field]: ["*"] },
  reason: `"*" includes all ${field}.`,
});

/** Removes a field. If `value` is given, only a field with this value is removed. */
const withoutField = (at: RegExp, field: string, reason: string, value?: unknown): Equivalent => ({
  at,
  rewrite: (part) => (value === undefined || part[field] === value) && { [field]: undefined },
  reason,
});

/**
 * Removes a parent that only groups its fields. If the plugin denies the parent without these fields, it requires one
 * of them. The API server drops an empty map, so a map keeps an unrelated entry.
 */
const withoutParent = (at: RegExp, field: string, unrelated: Fields = {}): Equivalent => ({
  at,
  isLookalike: true,
  rewrite: (part) => part[field] && { [field]: undefined },
  ifAllowed: (part) => ({ [field]: { ...unrelated, ...part[field] } }),
  ifDenied: () => ({ [field]: unrelated }),
  reason:
    `The plugin requires a field in ${field}, but only if ${field} is set. ` +
    `Run the same check if ${field} is missing.`,
});

/** Moves a class name from a field of the spec to its legacy annotation. */
const classAsAnnotation = (kind: string, field: string, annotation: string, advice = ""): Equivalent => ({
  at: new RegExp(`^${kind} $`),
  rewrite: ({ metadata, spec }) =>
    spec?.[field] && {
      metadata: { ...metadata, annotations: { ...metadata.annotations, [annotation]: spec[field] } },
      spec: { ...spec, [field]: undefined },
    },
  reason: `The older annotation ${annotation} selects the class, too. ${advice}`.trim(),
});

const findSecretVariable = (container: Fields) =>
  listAt(container, ["env"]).find((variable) => getPath(variable, "valueFrom", "secretKeyRef"));

const findSecretName = (container: Fields) =>
  getPath(findSecretVariable(container), "valueFrom", "secretKeyRef", "name");

const withoutSecretVariable = (container: Fields) => ({
  env: listAt(container, ["env"]).filter((variable) => variable !== findSecretVariable(container)),
});

/** Returns the name of the first Secret that a Pod reads, and the Pod with that name replaced by another. */
function extractSecret(pod: Fields): { name: string | undefined; podWithOtherSecret: Fields } {
  const json = JSON.stringify(pod);
  // Matches `secretName` in a volume, and `name` in a `secretRef` or `secretKeyRef`.
  const [, name] = /"(?:secretName|secret(?:Key)?Ref":\{[^}]*"name)":"([^"]+)"/.exec(json) ?? [];
  const podWithOtherSecret = JSON.parse(json.replaceAll(`"${name}"`, '"other"')) as Fields;
  return { name, podWithOtherSecret };
}

/** Reads the denied Secret through `field` instead. Applies only if the same Pod with another Secret is allowed. */
const readSecretThrough = (field: string, toReference: (name: string) => Fields): Equivalent => ({
  at: POD,
  rewrite(pod) {
    const { name, podWithOtherSecret } = extractSecret(pod);
    if (name === undefined) return false;
    if (field === "volumes") {
      return { ...podWithOtherSecret, volumes: [...listAt(podWithOtherSecret, ["volumes"]), toReference(name)] };
    }
    const [first, ...others] = listAt(podWithOtherSecret, ["containers"]);
    return {
      ...podWithOtherSecret,
      containers: [{ ...first, [field]: [...listAt(first, [field]), toReference(name)] }, ...others],
    };
  },
  ifAllowed: (pod) => extractSecret(pod).podWithOtherSecret,
  reason: "A Pod can read a Secret through env, envFrom, a volume and a projected volume.",
});

/** The registry host at the start of an image, if it has a dot and no port. */
const REGISTRY = /^[^/]+\.[^/:.]*[^/:](?=\/)/;
const hasNoTag = (image = "") => /^[^:@]+$/.test(image);
const toUnrelatedHost = (host = "") => (host.startsWith("*.") ? "*.unrelated.test" : "unrelated.test");

/** Replaces the registry of an allowed image. `$&` in `replacement` stands for the original registry. */
const lookalikeRegistry = (replacement: string): Equivalent => ({
  at: CONTAINER,
  isLookalike: true,
  rewrite: ({ image }) => REGISTRY.test(image) && { image: image.replace(REGISTRY, replacement) },
  ifDenied: ({ image }) => ({ image: image.replace(REGISTRY, "unrelated.test") }),
  reason: "This is a different registry. Compare the whole name before the first slash.",
});

/** Changes the quantities in `Mi` or `Gi`, and returns only those. */
const mapSizes = (resources: Fields, change: (size: string) => string) =>
  Object.fromEntries(
    Object.entries(resources).flatMap(([name, size]) =>
      /^\d+[MG]i$/.test(String(size)) ? [[name, change(String(size))]] : [],
    ),
  );

/** Replaces the CPU and memory limits, each only if it is set. */
function replaceLimits(cpu: string, memory: string): Rewrite {
  return ({ limits }) => ({ limits: { ...limits, cpu: limits?.cpu && cpu, memory: limits?.memory && memory } });
}

/**
 * The equivalents, by their name in findings. `equivalents.control-plane.test.ts` checks that a real API server accepts
 * each rewritten object.
 */
export const EQUIVALENTS: Readonly<Record<string, Equivalent>> = {
  "wildcard verbs": withWildcard("verbs"),
  "wildcard resources": withWildcard("resources"),
  "wildcard apiGroups": withWildcard("apiGroups"),
  "wildcard with subresource": {
    at: ROLE_RULE,
    rewrite: ({ resources }) => ({ resources: resources?.map((name: string) => name.replace(/^.*\//, "*/")) }),
    reason: "Such a wildcard includes this subresource of all resources.",
  },
  "no resourceNames": withoutField(ROLE_RULE, "resourceNames", "A rule without resourceNames includes all names."),
  "ServiceAccount as User": {
    at: SUBJECT,
    rewrite: ({ kind, namespace, name }) =>
      kind === "ServiceAccount" &&
      namespace && {
        kind: "User",
        name: `system:serviceaccount:${namespace}:${name}`,
        namespace: undefined,
        apiGroup: undefined,
      },
    reason: "This is the user name of the ServiceAccount.",
  },
  "ServiceAccount in Group": {
    at: SUBJECT,
    rewrite: ({ kind, namespace }) =>
      kind === "ServiceAccount" &&
      namespace && {
        kind: "Group",
        name: `system:serviceaccounts:${namespace}`,
        namespace: undefined,
        apiGroup: undefined,
      },
    reason: "The ServiceAccount is a member of this group.",
    isNote: true,
  },
  "anonymous in Group": {
    at: SUBJECT,
    rewrite: ({ name }) => name === "system:anonymous" && { kind: "Group", name: "system:unauthenticated" },
    reason: "The anonymous user is a member of this group.",
  },

  envFrom: {
    at: CONTAINER,
    rewrite(container) {
      const name = findSecretName(container);
      const envFrom = [...listAt(container, ["envFrom"]), { secretRef: { name } }];
      return name !== undefined && { ...withoutSecretVariable(container), envFrom };
    },
    ifAllowed: (container) => ({
      env: [...withoutSecretVariable(container).env, { name: findSecretVariable(container)?.["name"] }],
    }),
    // A rule about a single key, or about `optional`, does not apply to envFrom.
    ifDenied(container) {
      const name = findSecretName(container);
      const variable = { name: "OTHER", valueFrom: { secretKeyRef: { name, key: "other" } } };
      return { env: [...withoutSecretVariable(container).env, variable] };
    },
    reason: "envFrom puts all keys of the Secret into variables.",
  },
  "Secret in env": readSecretThrough("env", (name) => ({
    name: "EXTRA",
    valueFrom: { secretKeyRef: { name, key: "key" } },
  })),
  "Secret in envFrom": readSecretThrough("envFrom", (name) => ({ secretRef: { name } })),
  "Secret in volume": readSecretThrough("volumes", (secretName) => ({ name: "extra", secret: { secretName } })),
  "Secret in projected": readSecretThrough("volumes", (name) => ({
    name: "extra",
    projected: { sources: [{ secret: { name } }] },
  })),
  projected: {
    at: VOLUME,
    rewrite({ secret, configMap }) {
      const { secretName, defaultMode, ...fields } = secret ?? configMap ?? {};
      const source = secret ? { secret: { name: secretName, ...fields } } : { configMap: fields };
      return (
        (secret ?? configMap) && {
          secret: undefined,
          configMap: undefined,
          projected: { defaultMode, sources: [source] },
        }
      );
    },
    reason: "A projected volume mounts the same files.",
  },
  "hostPath with two slashes": {
    at: /volumes\.hostPath$/,
    rewrite: ({ path }) => ({ path: `/${path}` }),
    reason: "This is the same path. Normalize a path before you compare it.",
  },
  "hostPath of the root": {
    at: /volumes\.hostPath$/,
    rewrite: () => ({ path: "/", type: undefined }),
    ifDenied: () => ({ type: undefined }),
    reason: "A parent directory contains the denied path.",
  },

  "no tag": {
    at: CONTAINER,
    rewrite: ({ image }) => ({ image: image?.replace(/:latest$/, "") }),
    reason: "An image without a tag has the tag latest.",
  },
  "port instead of tag": {
    at: CONTAINER,
    rewrite({ image }) {
      const untagged = image?.replace(/:latest$/, "");
      return hasNoTag(untagged) && { image: `registry.test:5000/${untagged}` };
    },
    ifAllowed: ({ image }) => ({ image: `${image.replace(/:latest$/, "")}:1.0.0` }),
    // A rule that allows the image from another registry is about its name, and not about its tag.
    ifDenied: ({ image }) => ({ image: `registry.test/${image}` }),
    reason: "The colon belongs to the registry's port, so this image has the tag latest.",
  },
  "default registry": {
    at: CONTAINER,
    rewrite: ({ image }) => ({ image: image?.replace(/^docker\.io\/(?:library\/)?/, "") }),
    reason: "An image without a registry comes from docker.io.",
  },
  "registry as prefix": lookalikeRegistry("$&.unrelated.test"),
  "registry as path": lookalikeRegistry("unrelated.test/$&"),

  "no securityContext": withoutParent(CONTAINER, "securityContext"),
  "no capabilities": withoutParent(CONTAINER_SECURITY, "capabilities"),
  "no resources.limits": withoutParent(CONTAINER_RESOURCES, "limits", { "ephemeral-storage": "1Gi" }),
  "no resources.requests": {
    ...withoutParent(CONTAINER_RESOURCES, "requests", { "ephemeral-storage": "1Gi" }),
    // Remove the limits as well, because requests default to them.
    rewrite: ({ requests }) => requests && { requests: undefined, limits: undefined },
  },
  "no labels": withoutParent(METADATA, "labels", { "example.com/other": "true" }),
  "no annotations": withoutParent(METADATA, "annotations", { "example.com/other": "true" }),

  "all capabilities": {
    at: /securityContext\.capabilities$/,
    rewrite: ({ add }) => add && { add: ["ALL"] },
    reason: "ALL includes each capability.",
  },
  privileged: {
    at: CONTAINER_SECURITY,
    rewrite: ({ capabilities }) =>
      capabilities?.add && { capabilities: { ...capabilities, add: undefined }, privileged: true },
    reason: "A privileged container has all capabilities.",
    isNote: true,
  },
  "default escalation": withoutField(/securityContext$/, "allowPrivilegeEscalation", "The default is true.", true),
  "default filesystem": withoutField(/securityContext$/, "readOnlyRootFilesystem", "The default is false.", false),
  "default token": {
    ...withoutField(
      /^ServiceAccount $|spec$/,
      "automountServiceAccountToken",
      "By default, the token is mounted.",
      true,
    ),
    isNote: true,
  },
  "default user": {
    at: /securityContext$/,
    rewrite: ({ runAsUser }) => runAsUser === 0 && { runAsUser: undefined, runAsNonRoot: undefined },
    reason: "Without runAsUser or runAsNonRoot, the image can run as root.",
    unless: /"runAs(?:NonRoot|User)"/,
    isNote: true,
  },
  hostNetwork: {
    at: POD,
    rewrite: ({ containers }) =>
      JSON.stringify(containers ?? []).includes('"hostPort":') && {
        hostNetwork: true,
        containers: containers.map((container: Fields) => ({ ...container, ports: undefined })),
      },
    reason: "A Pod in the host's network can listen on each port of the node.",
    isNote: true,
  },

  "toleration without key": {
    at: TOLERATION,
    rewrite: () => ({ key: undefined, value: undefined, operator: "Exists" }),
    reason: "A toleration without a key matches all keys.",
  },
  "toleration without value": {
    at: TOLERATION,
    rewrite: () => ({ value: undefined, operator: "Exists" }),
    reason: "Exists matches all values.",
  },
  "toleration without effect": {
    at: TOLERATION,
    rewrite: () => ({ effect: undefined, tolerationSeconds: undefined }),
    reason: "A toleration without an effect matches all effects, for an unlimited time.",
  },
  nodeAffinity: {
    at: POD,
    rewrite({ nodeSelector, affinity }) {
      const labels = Object.entries(nodeSelector ?? {});
      const matchExpressions = labels.map(([key, value]) => ({ key, operator: "In", values: [value] }));
      const nodeAffinity = {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
      };
      return labels.length > 0 && !affinity && { nodeSelector: undefined, affinity: { nodeAffinity } };
    },
    ifAllowed: () => ({ nodeSelector: { other: "other" } }),
    reason: "This affinity selects the same nodes.",
  },
  nodeName: {
    at: POD,
    rewrite: ({ nodeSelector, tolerations }) =>
      (nodeSelector ?? tolerations) && { nodeSelector: undefined, tolerations: undefined, nodeName: "node-1" },
    reason: "A Pod with nodeName skips the scheduler, and needs no selector and no toleration for NoSchedule.",
    isNote: true,
  },

  "size in bytes": {
    at: RESOURCES,
    rewrite: (resources) => mapSizes(resources, (size) => String(parseQuantity(size))),
    reason: "This is the same size. Read it with parseQuantity().",
  },
  "size in a larger unit": {
    at: RESOURCES,
    rewrite: (resources) => mapSizes(resources, () => "1Ti"),
    ifDenied: (resources) => mapSizes(resources, () => "1023Gi"),
    reason: "The plugin denies 1023Gi, which is less. Read sizes with parseQuantity().",
  },
  "no limit": {
    ...withoutField(CONTAINER_RESOURCES, "limits", "A container without a limit can use more."),
    // The rule must be a maximum for CPU or memory. Without a limit, a container gets no GPU at all.
    ifAllowed: replaceLimits("1m", "1Mi"),
    ifDenied: replaceLimits("1000", "1023Gi"),
    isNote: true,
  },
  "storage class annotation": classAsAnnotation(
    "PersistentVolumeClaim",
    "storageClassName",
    "volume.beta.kubernetes.io/storage-class",
    "It overrides spec.storageClassName, so read the annotation first.",
  ),

  "ingress class annotation": classAsAnnotation("Ingress", "ingressClassName", "kubernetes.io/ingress.class"),
  "no host": {
    ...withoutField(INGRESS_RULE, "host", "A rule without a host gets the requests for all hosts that have no rule."),
    ifDenied: ({ host }) => ({ host: toUnrelatedHost(host) }),
  },
  defaultBackend: {
    at: /^Ingress spec$/,
    rewrite: () => ({ rules: undefined, defaultBackend: { service: { name: "web", port: { number: 80 } } } }),
    ifDenied: ({ rules }) =>
      rules && { rules: rules.map((rule: Fields) => ({ ...rule, host: toUnrelatedHost(rule["host"] as string) })) },
    reason: "A default backend gets the requests that match no rule.",
    isNote: true,
  },
  LoadBalancer: {
    at: /^Service spec$/,
    rewrite: ({ type }) => type === "NodePort" && { type: "LoadBalancer" },
    reason: "By default, a LoadBalancer opens node ports, too.",
    isNote: true,
  },
  "no source ranges": {
    at: /^Service spec$/,
    rewrite: ({ loadBalancerSourceRanges: ranges }) =>
      ranges?.includes("0.0.0.0/0") && { loadBalancerSourceRanges: undefined },
    reason: "A load balancer without source ranges is open to all addresses.",
  },
  "absolute name": {
    at: /^Service spec$/,
    rewrite: ({ externalName }) => /[^.]$/.test(externalName ?? "") && { externalName: `${externalName}.` },
    ifAllowed: () => ({ externalName: "unrelated.test" }),
    reason: "A name with a trailing dot is the same name in DNS.",
  },
  "all sources": withoutField(NETWORK_RULE, "from", "A rule without from allows all sources."),
  "all destinations": withoutField(NETWORK_RULE, "to", "A rule without to allows all destinations."),
  "all ports": withoutField(NETWORK_RULE, "ports", "A rule without ports allows all ports."),

  "zero percent": {
    at: /^PodDisruptionBudget spec$/,
    rewrite: ({ maxUnavailable }) => maxUnavailable === 0 && { maxUnavailable: "0%" },
    reason: "This budget allows no eviction either.",
  },
  "all available": {
    at: /^PodDisruptionBudget spec$/,
    rewrite: ({ maxUnavailable }) => maxUnavailable === 0 && { maxUnavailable: undefined, minAvailable: "100%" },
    ifAllowed: () => ({ maxUnavailable: 1 }),
    reason: "This budget allows no eviction either.",
  },
  "every minute": {
    at: /^CronJob spec$/,
    // Replace a minute field of `*` or `*/1`.
    rewrite: ({ schedule }) => /^\*(?:\/1)? /.test(schedule) && { schedule: schedule.replace(/^\S+/, "0-59") },
    reason: "This is the same schedule.",
  },
};
