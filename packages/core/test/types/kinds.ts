/** Users can add kinds to `Kinds` by module augmentation. */
import type { Kinds } from "@gatewright/kubernetes-types";
import type { ObjectMeta } from "@gatewright/kubernetes-types/meta/v1";
import type { DeepReadonly, KubernetesObject, Unvalidated } from "../../src/k8s/object.ts";
import { definePlugin } from "../../src/plugin/define-plugin.ts";
import type { MutateRequest } from "../../src/plugin/request-types.ts";
import { same } from "./type-equality.ts";

interface Widget {
  apiVersion: "types.example.com/v1";
  kind: "Widget";
  metadata: ObjectMeta;
  spec: { size: number; parts?: { name: string }[] };
}

interface PodMetrics {
  apiVersion: "v9";
  kind: "PodMetrics";
  containers: string[];
}

declare module "@gatewright/kubernetes-types" {
  interface Kinds {
    "types.example.com/v1/widgets": Widget;
    "types.example.com/v1/widgets/status": Widget;
    // A known group accepts another version and another resource.
    "v9/podmetrics": PodMetrics;
  }
}

// A mutator receives a custom resource as `Unvalidated`, and a validator receives it with its declared type.
definePlugin({
  name: "widgets",
  mutate: {
    on: {
      "types.example.com/v1/widgets": ["CREATE", "UPDATE"],
      "types.example.com/v1/widgets/status": ["CREATE", "UPDATE"],
    },
    handle({ object }) {
      same<Unvalidated<Widget>>()(object);
      same<ObjectMeta>()(object.metadata);
      // @ts-expect-error: the API server checks the schema after the mutators
      object.spec.size = 2;
      if (object.spec === undefined) return;
      same<{ size: number | undefined; parts?: { name: string | undefined }[] }>()(object.spec);
      object.spec.size = 2;
      // @ts-expect-error: size is a number
      object.spec.size = "2";
    },
  },
  validate: {
    on: { "v9/podmetrics": ["CREATE"], "types.example.com/v1/widgets": ["CREATE"] },
    handle: ({ object }) => same<DeepReadonly<PodMetrics> | DeepReadonly<Widget>>()(object),
  },
});

// Even in a mutator, `oldObject` has the declared type, because it has passed schema validation.
declare const update: MutateRequest<{ "types.example.com/v1/widgets": ["UPDATE"] }>;
same<DeepReadonly<Widget>>()(update.oldObject);

// Mutators receive each built-in kind with its own type, rather than as `Unvalidated`. This fails if `BuiltinGroup` in
// request-types.ts lacks a new API group of Kubernetes.
type BuiltinKey = Exclude<keyof Kinds, `${string}.example.${string}` | `example.${string}` | "v9/podmetrics">;
type MutatorObject<Key extends BuiltinKey> = MutateRequest<Record<Key, ["*"]>> extends { object: infer T } ? T : never;
declare const unvalidatedKey: { [Key in BuiltinKey]: MutatorObject<Key> extends Kinds[Key] ? never : Key }[BuiltinKey];
export const noUnvalidatedKeys: never = unvalidatedKey;

// Versions and fields that the pinned release has removed, made optional or made required keep their types.
same<"resource.k8s.io/v1beta1">()(({} as Kinds["resource.k8s.io/v1beta1/resourceclaims"]).apiVersion);
same<number | undefined>()(({} as Kinds["v1/pods"]).status?.nodeAllocatableResourceClaimStatuses?.length);
same<number>()(({} as Kinds["apps/v1/controllerrevisions"]).revision);
export const withoutParameters: Kinds["storage.k8s.io/v1/volumeattributesclasses"] = {
  apiVersion: "storage.k8s.io/v1",
  kind: "VolumeAttributesClass",
  metadata: {},
  driverName: "example.com",
};

// An object of a custom kind is assignable to `KubernetesObject`.
declare const widget: Widget;
const anyObject: KubernetesObject = widget;
const anyReadOnly: DeepReadonly<KubernetesObject> = widget;

export { anyObject, anyReadOnly };
