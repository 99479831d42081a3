/** `Kinds` gives the versions of a conversion, and the types of their objects. */
import { defineConversion } from "../../src/features/conversion/define-conversion.ts";
import { same } from "./type-equality.ts";

declare module "@gatewright/kubernetes-types" {
  interface Kinds {
    "types.example.com/v1/gadgets": { apiVersion: "types.example.com/v1"; kind: "Gadget"; spec: { size: number } };
    "types.example.com/v2/gadgets": { apiVersion: "types.example.com/v2"; kind: "Gadget"; spec: { name: string } };
  }
}

const resource = "types.example.com/gadgets";
declare const fail: () => never;

// The input of a conversion can be incomplete, and its output must have the type of the target version.
defineConversion({
  resource,
  kind: "Gadget",
  hub: "v2",
  versions: {
    v1: {
      toHub({ spec }) {
        // @ts-expect-error: a server-side apply sends objects without spec
        void spec.size;
        // @ts-expect-error: a server-side apply sends null for a spec without fields
        if (spec !== undefined) void spec.size;
        if (spec) same<number | undefined>()(spec.size);
        return { spec: { name: "" } };
      },
      // @ts-expect-error: the result still has the hub's spec
      fromHub: (gadget) => ({ ...gadget }),
    },
  },
});

// A required field of the output can be undefined, but it can't be left out.
defineConversion({
  resource,
  kind: "Gadget",
  hub: "v2",
  versions: {
    v1: {
      toHub: ({ spec }) => ({ metadata: { annotations: { a: undefined } }, spec: spec && { name: undefined } }),
      // @ts-expect-error: size is missing
      fromHub: () => ({ spec: {} }),
    },
  },
});

// @ts-expect-error: v1 is missing
defineConversion({ resource, kind: "Gadget", hub: "v2", versions: {} });

// @ts-expect-error: there is no v3
defineConversion({ resource, kind: "Gadget", hub: "v3", versions: {} });

// @ts-expect-error: the kind of gadgets is Gadget
defineConversion({ resource, kind: "Widget", hub: "v2", versions: { v1: { toHub: fail, fromHub: fail } } });

// A resource that isn't in `Kinds` accepts any versions.
defineConversion({
  resource: "untyped.example.com/things",
  kind: "Thing",
  hub: "v2",
  versions: { v1: { toHub: (thing) => thing, fromHub: (thing) => ({ ...thing, data: 1 }) } },
});
