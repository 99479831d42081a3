/** A plugin's `config` schema gives the types of its factory's argument and of `context.config`. */
import type { ConfigInput, ConfigOf } from "../../src/plugin/config/config-types.ts";
import { definePlugin } from "../../src/plugin/define-plugin.ts";
import { holds, type Same, same } from "./type-equality.ts";

const schema = {
  type: "object",
  additionalProperties: false,
  required: ["mode", "uid"],
  properties: {
    mode: { enum: ["strict", "lenient"] },
    uid: { type: "integer", default: 1234 },
    names: { type: "array", items: { type: "string" }, default: [] },
    limit: { type: ["number", "null"] },
    exact: { const: "yes" },
    either: { anyOf: [{ type: "string" }, { type: "boolean" }] },
    anything: {},
    labels: { type: "object", additionalProperties: { type: "string" } },
    nested: {
      type: "object",
      additionalProperties: false,
      required: ["on"],
      properties: { on: { type: "boolean" }, off: { type: "boolean", default: false } },
    },
  },
} as const;

interface KeysWithoutDefault {
  readonly limit?: number | null;
  readonly exact?: "yes";
  readonly either?: string | boolean;
  readonly anything?: unknown;
  readonly labels?: { readonly [key: string]: string };
}

/** Converts an intersection to one object type, because they differ even if they have the same members. */
type Members<T> = { [K in keyof T]: T[K] };

const hook = {
  on: { "v1/pods": ["CREATE"] },
  handle() {},
} as const;

// Keys with a default are required in `context.config`.
type Output = {
  readonly mode: "strict" | "lenient";
  readonly uid: number;
  readonly names: readonly string[];
  readonly nested?: { readonly on: boolean; readonly off: boolean };
};
holds<Same<Members<ConfigOf<typeof schema>>, Members<Output & KeysWithoutDefault>>>();
holds<Same<ConfigOf<undefined>, undefined>>();
// @ts-expect-error: the type has more keys
holds<Same<ConfigOf<typeof schema>, { readonly mode: string }>>();

// They are optional for the plugin's user.
type Input = {
  readonly mode: "strict" | "lenient";
  readonly uid?: number;
  readonly names?: readonly string[];
  readonly nested?: { readonly on: boolean; readonly off?: boolean };
};
holds<Same<Members<ConfigInput<typeof schema>>, Members<Input & KeysWithoutDefault>>>();

const withRequiredKey = definePlugin({
  name: "with-required-key",
  config: schema,
  setup: ({ config }) => ({ names: new Set(config.names) }),
  validate: {
    ...hook,
    handle(_request, { config, state }) {
      same<"strict" | "lenient">()(config.mode);
      same<{ names: Set<string> }>()(state);
    },
  },
});
withRequiredKey({ mode: "strict" });
// @ts-expect-error: the configuration has a required key
withRequiredKey();
// @ts-expect-error: no such mode
withRequiredKey({ mode: "loose" });
// @ts-expect-error: no such key
withRequiredKey({ mode: "strict", names: [], extra: 1 });

const optional = definePlugin({
  name: "optional",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { level: { type: "integer", default: 1 } },
  },
  validate: hook,
});
optional();
optional({ level: 2 });

definePlugin({
  name: "mistyped",
  // @ts-expect-error: no such type
  config: { type: "object", additionalProperties: false, properties: { a: { type: "strng" } } },
  validate: hook,
});

const without = definePlugin({ name: "without", validate: hook });
without();
// @ts-expect-error: this plugin takes no configuration
without({});
