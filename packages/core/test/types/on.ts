/** The keys of `on` select the types of `object` and `oldObject`. Plugin authors need no type annotations. */
import type { Deployment, StatefulSet } from "@gatewright/kubernetes-types/apps/v1";
import type { HorizontalPodAutoscaler as HpaV1, Scale } from "@gatewright/kubernetes-types/autoscaling/v1";
import type { HorizontalPodAutoscaler as HpaV2 } from "@gatewright/kubernetes-types/autoscaling/v2";
import type { Container, Namespace, Pod, PodExecOptions, Service } from "@gatewright/kubernetes-types/core/v1";
import type { DeleteOptions } from "@gatewright/kubernetes-types/meta/v1";
import type { Eviction } from "@gatewright/kubernetes-types/policy/v1";
import type { Operation } from "../../src/k8s/admission-review.ts";
import type { DeepReadonly, KubernetesObject } from "../../src/k8s/object.ts";
import { definePlugin, type ValidateHook } from "../../src/plugin/define-plugin.ts";
import type {
  KnownKeys,
  ReviewedResources,
  UnknownResourceRequest,
  ValidateRequest,
} from "../../src/plugin/request-types.ts";
import { same } from "./type-equality.ts";

// Mistyped keys and operations do not compile.
definePlugin({
  name: "typos",
  // @ts-expect-error: the resource is called "pods"
  validate: { on: { "v1/pod": ["CREATE"] }, handle() {} },
  // @ts-expect-error: the operation is called "CREATE"
  mutate: { on: { "apps/v1/deployments": ["create"] }, handle() {} },
});

// If a key has a kind in place of the resource, the type error suggests the right key.
same<KnownKeys<{ "apps/v1/Deployment": [] }>["apps/v1/Deployment"]>()(
  "Kubernetes has no resource apps/v1/Deployment: write apps/v1/deployments" as const,
);

// Wildcards compile, and so does any key whose group contains a dot, because it could be a custom resource.
definePlugin({
  name: "custom-resources-and-patterns",
  validate: {
    on: {
      "example.com/v1/Widgets": ["CREATE"],
      "scheduling.k8s.io/v1/newer": ["*"],
      "apps/*/*": ["*"],
    },
    handle() {},
  },
});

// In a validator, everything is read-only, and the operation determines which object is null.
definePlugin({
  name: "pods",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE", "DELETE"] },
    handle(request, { deny }) {
      same<DeepReadonly<Pod> | null>()(request.object);
      // @ts-expect-error: on DELETE there is no object
      request.object.spec;
      if (request.operation === "DELETE") {
        same<null>()(request.object);
        same<DeepReadonly<Pod>>()(request.oldObject);
        same<DeepReadonly<DeleteOptions>>()(request.options);
        return;
      }
      const { object } = request;
      same<DeepReadonly<Pod>>()(object);
      same<boolean | undefined>()(object.spec.hostNetwork);
      same<Readonly<Record<string, string>> | undefined>()(object.metadata.annotations);
      same<string | undefined>()(object.metadata.deletionTimestamp);
      same<"Pod">()(object.kind);
      if (request.operation === "CREATE") same<null>()(request.oldObject);
      else same<DeepReadonly<Pod>>()(request.oldObject);
      // kube-apiserver sends `containers: null` to mutators of a pod that has none.
      // @ts-expect-error: possibly null
      object.spec.containers.length;
      for (const container of object.spec.containers ?? []) {
        if (container.securityContext?.runAsUser === 0) deny(container.name);
        // @ts-expect-error: a validator cannot write
        container.image = "other";
      }
      // @ts-expect-error: a validator cannot write
      object.metadata.labels = {};
      // @ts-expect-error: a validator cannot add to a list
      object.spec.containers?.push({ name: "c" });
      // @ts-expect-error: no such field
      object.spec.hostNetworking;
      // @ts-expect-error: no such policy
      if (object.spec.restartPolicy === "Sometimes") return;
      same<string>()(request.uid);
      same<string | undefined>()(request.userInfo.username);
      // @ts-expect-error: a request is read-only too
      request.name = "other";
    },
  },
});

// Destructured parameters narrow each other.
definePlugin({
  name: "destructured",
  validate: {
    on: { "v1/pods": ["CREATE", "DELETE"] },
    handle({ operation, object, oldObject, options }) {
      if (operation === "CREATE") {
        same<DeepReadonly<Pod>>()(object);
        same<null>()(oldObject);
      } else {
        same<null>()(object);
        same<DeepReadonly<Pod>>()(oldObject);
        same<number | undefined>()(options.gracePeriodSeconds);
      }
    },
  },
});

// In a mutator, `object` can be changed, and `oldObject` is read-only. There is no DELETE, so `object` is never null.
definePlugin({
  name: "mutator",
  mutate: {
    on: { "v1/pods": ["CREATE", "UPDATE"] },
    handle({ object, operation, oldObject }) {
      same<Pod>()(object);
      object.metadata.annotations ??= {};
      object.metadata.annotations["example.com/seen"] = "yes";
      (object.spec.securityContext ??= {}).runAsNonRoot = true;
      const sidecar: Container = { name: "sidecar", image: "example.com/sidecar:1" };
      (object.spec.containers ??= []).push(sidecar);
      delete object.spec.nodeName;
      // @ts-expect-error: hostNetwork is a boolean
      object.spec.hostNetwork = "yes";
      if (operation === "UPDATE") {
        // @ts-expect-error: the stored object is read-only
        oldObject.spec.hostNetwork = true;
      }
    },
  },
});

// A mutator and a validator have separate types, from their own `on`.
definePlugin({
  name: "both",
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle: ({ object }) => same<Pod>()(object),
  },
  validate: {
    on: { "v1/services": ["CREATE"] },
    handle: ({ object }) => same<DeepReadonly<Service>>()(object),
  },
});

// Several resources lead to a union, whose members have different values of `kind`.
definePlugin({
  name: "unions",
  validate: {
    on: {
      "apps/v1/deployments": ["CREATE"],
      "apps/v1/statefulsets": ["CREATE"],
      "v1/pods": ["UPDATE"],
    },
    handle(request) {
      const { object } = request;
      same<DeepReadonly<Deployment> | DeepReadonly<StatefulSet> | DeepReadonly<Pod>>()(object);
      if (object.kind === "StatefulSet") same<string | undefined>()(object.spec.serviceName);
      if (request.operation === "UPDATE") same<DeepReadonly<Pod>>()(request.object);
    },
  },
});

// Requests that the API server never sends aren't members of the union. For example, there is no DELETE of an Eviction.
definePlugin({
  name: "evictions",
  validate: {
    on: { "v1/pods": ["CREATE", "DELETE"], "v1/pods/eviction": ["CREATE", "DELETE"] },
    sideEffects: "NoneOnDryRun",
    handle(request) {
      if (request.operation === "DELETE") {
        same<DeepReadonly<Pod>>()(request.oldObject);
      } else if (request.object.kind === "Eviction") {
        same<DeepReadonly<Eviction>>()(request.object);
        same<readonly string[] | undefined>()(request.object.deleteOptions?.dryRun);
      } else {
        same<DeepReadonly<Pod>>()(request.object);
      }
    },
  },
});

// For subresources, `object` has the type that admission gets: for scale, a Scale.
definePlugin({
  name: "subresources",
  validate: {
    on: { "apps/v1/deployments/scale": ["*"] },
    handle({ object, operation }) {
      same<"UPDATE">()(operation);
      same<DeepReadonly<Scale>>()(object);
    },
  },
  mutate: {
    on: {
      "v1/pods/status": ["UPDATE"],
      "v1/pods/ephemeralcontainers": ["UPDATE"],
      "v1/namespaces/finalize": ["UPDATE"],
    },
    handle: ({ object }) => same<Pod | Namespace>()(object),
  },
});

// In a CONNECT request, `object` has the options of the call.
definePlugin({
  name: "connect",
  validate: {
    on: { "v1/pods/exec": ["CONNECT"] },
    handle({ object, oldObject, options }, { deny }) {
      same<DeepReadonly<PodExecOptions>>()(object);
      same<null>()(oldObject);
      same<null>()(options);
      if (object.command?.includes("sh")) deny("no shells");
    },
  },
});

// The operation `*` stands for the operations that the resource supports.
definePlugin({
  name: "all-operations",
  validate: {
    on: {
      "autoscaling/v1/horizontalpodautoscalers": ["*"],
      "autoscaling/v2/horizontalpodautoscalers": ["*"],
    },
    handle({ object, operation }) {
      same<"CREATE" | "UPDATE" | "DELETE">()(operation);
      if (object?.apiVersion === "autoscaling/v1") same<DeepReadonly<HpaV1>>()(object);
      else same<DeepReadonly<HpaV2> | null>()(object);
    },
  },
});

// For wildcards other than the version, and for resources that aren't in `Kinds`, `object` is a `KubernetesObject`.
definePlugin({
  name: "unknown",
  mutate: {
    on: {
      "*/*/*/*": ["CREATE"],
      "v1/pods/*": ["CREATE"],
      "example.org/v1/gadgets": ["CREATE"],
    },
    handle({ object }) {
      same<KubernetesObject>()(object);
      object.metadata.labels = { seen: "yes" };
      object.spec = { any: "thing" };
      // @ts-expect-error: the type of `spec` is unknown
      object.spec.any;
    },
  },
});

// With any version, the object has the types of all versions. Only namespaced resources always have a namespace.
definePlugin({
  name: "versions-and-scopes",
  validate: [
    {
      on: { "autoscaling/*/horizontalpodautoscalers": ["CREATE"] },
      handle({ object, namespace }) {
        same<DeepReadonly<HpaV1 | HpaV2>>()(object);
        same<string>()(namespace);
      },
    },
    {
      on: { "apps/*/deployments/scale": ["*"] },
      handle({ object, operation }) {
        same<DeepReadonly<Scale>>()(object);
        same<"UPDATE">()(operation);
      },
    },
    {
      on: { "*/pods": ["CREATE"] },
      handle: ({ object }) => same<DeepReadonly<Pod>>()(object),
    },
    {
      on: { "v1/pods": ["*"], "v1/pods/exec": ["*"], "apps/*/deployments": ["*"] },
      handle: ({ namespace }) => same<string>()(namespace),
    },
    {
      on: { "v1/pods": ["CREATE"], "v1/nodes": ["CREATE"] },
      handle: ({ namespace }) => same<string | undefined>()(namespace),
    },
    {
      // A new Namespace with `generateName` has no name yet.
      on: { "v1/namespaces": ["CREATE"] },
      handle: ({ namespace }) => same<string | undefined>()(namespace),
    },
    {
      on: { "example.org/*/gadgets": ["*"], "example.org/v1/gadgets/status": ["*"] },
      handle({ object, namespace }) {
        same<DeepReadonly<KubernetesObject> | null>()(object);
        same<string | undefined>()(object?.metadata.name);
        same<string | undefined>()(namespace);
      },
    },
    {
      on: { "*/*/*/*": ["CREATE", "CONNECT"] },
      // @ts-expect-error: the options of a CONNECT have no metadata
      handle: ({ object }) => void object.metadata.name,
    },
  ],
});

// Keys that aren't literals compile, too. They accept any object.
definePlugin({
  name: "computed",
  config: {
    type: "object",
    properties: { resources: { type: "array", items: { type: "string" }, default: [] } },
    additionalProperties: false,
  },
  validate: {
    on: ({ resources }) => Object.fromEntries(resources.map((key) => [key, ["CREATE"] as const])),
    handle({ object, operation }) {
      same<"CREATE">()(operation);
      same<DeepReadonly<KubernetesObject>>()(object);
    },
  },
});

// `on` from a function of the configuration also selects types if its keys are literals.
definePlugin({
  name: "configured",
  config: {
    type: "object",
    properties: { updates: { type: "boolean" } },
    additionalProperties: false,
  },
  validate: {
    on: ({ updates }) => ({ "v1/pods": updates ? ["CREATE", "UPDATE"] : ["CREATE"] }),
    handle: ({ object }) => same<DeepReadonly<Pod>>()(object),
  },
});

// In a list of hooks, each hook has its own types.
definePlugin({
  name: "lists",
  setup: () => ({ seen: 0 }),
  validate: [
    {
      on: { "v1/pods/exec": ["*"] },
      handle: ({ object }, { state }) => {
        same<DeepReadonly<PodExecOptions>>()(object);
        same<{ seen: number }>()(state);
      },
    },
    {
      on: { "apps/v1/deployments": ["UPDATE"] },
      handle: ({ object, oldObject }) => {
        same<DeepReadonly<Deployment>>()(object);
        same<DeepReadonly<Deployment>>()(oldObject);
      },
    },
  ],
  mutate: [{ on: { "v1/pods": ["CREATE"] }, handle: ({ object }) => same<Pod>()(object) }],
});

// The types survive a generic wrapper around `definePlugin`, as in a shared policy library.
function definePolicy<const On extends ReviewedResources>(name: string, hook: ValidateHook<On>) {
  return definePlugin({ name, validate: hook });
}
definePolicy("wrapped", {
  on: { "v1/pods": ["CREATE"] },
  handle: ({ object }) => same<DeepReadonly<Pod>>()(object),
});

// If no request can match `on`, `handle` has no object.
definePlugin({
  name: "never",
  validate: {
    on: { "v1/pods/eviction": ["DELETE"] },
    handle: (request) => same<UnknownResourceRequest>()(request),
  },
  mutate: {
    // @ts-expect-error: a mutator gets no DELETE
    on: { "v1/pods": ["DELETE"] },
    handle() {},
  },
});

// Code that is generic over `on` compiles, and does not expand all kinds.
export function relay<const On extends ReviewedResources>(
  request: ValidateRequest<On>,
  handlers: ((request: ValidateRequest<On>) => void)[],
): Operation {
  for (const handler of handlers) handler(request);
  return request.operation;
}

definePlugin({
  name: "returns",
  validate: [
    { on: { "v1/pods": ["CREATE"] }, handle() {} },
    // @ts-expect-error: a handler returns nothing
    { on: { "*/*/*": ["*"] }, handle: () => false },
  ],
});
