// The same configuration schema in each supported library.
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";

const toRegExp = (pattern: string) => new RegExp(pattern, "g");
export const isEven = (count: number) => count % 2 === 0;

export const schemas = {
  zod: z.object({
    max: z.number().refine(isEven, "must be even").default(4),
    rules: z.array(z.object({ image: z.string().transform(toRegExp), tag: z.string().optional() })),
    labels: z.record(z.string(), z.string()).default({}),
  }),
  Valibot: toStandardJsonSchema(
    v.object({
      max: v.optional(v.pipe(v.number(), v.check(isEven, "must be even")), 4),
      rules: v.array(v.object({ image: v.pipe(v.string(), v.transform(toRegExp)), tag: v.optional(v.string()) })),
      labels: v.optional(v.record(v.string(), v.string()), {}),
    }),
  ),
  ArkType: type({
    max: type("number")
      .narrow((count, context) => isEven(count) || context.mustBe("even"))
      .default(4),
    rules: type({ image: type("string").pipe(toRegExp), "tag?": "string" }).array(),
    labels: type({ "[string]": "string" }).default(() => ({})),
  }),
};
