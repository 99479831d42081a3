/** A Standard Schema exposes its input type to the plugin's user, and its output type to the plugin. */
import * as v from "valibot";
import { z } from "zod";
import type { StandardConfigSchema } from "../../src/plugin/config/config-types.ts";
import { definePlugin } from "../../src/plugin/define-plugin.ts";
import { schemas } from "../standard-schemas.ts";

const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
const check = (config: { readonly max: number; readonly rules: readonly { readonly image: RegExp }[] }) => config;
const withZod = definePlugin({
  name: "a",
  config: schemas.zod,
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle(_request, { config }) {
      check(config);
      // @ts-expect-error: the type is not `any`
      config.max satisfies string;
      // @ts-expect-error: the configuration is frozen
      config.rules.pop();
    },
  },
});
const withValibot = definePlugin({ name: "a", config: schemas.Valibot, setup: ({ config }) => check(config) });
const withArkType = definePlugin({ name: "a", config: schemas.ArkType, setup: ({ config }) => check(config) });
const rules = [{ image: "a" }] as const;
for (const factory of [withZod, withValibot, withArkType]) factory({ rules });
// @ts-expect-error: `rules` is required
withZod();
// @ts-expect-error: the input is a text
withValibot({ rules: [{ image: /a/ }] });
// @ts-expect-error: the key is unknown
withArkType({ rules, mxa: 2 });
definePlugin({ name: "a", config: z.object({ max: z.number().default(1) }), validate })();

// @ts-expect-error: the schema has no JSON Schema
v.object({}) satisfies StandardConfigSchema;
