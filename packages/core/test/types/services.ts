/** A plugin gets exactly the services that it declares, and their answers have the types of their schemas. */
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";
import { definePlugin, type ReviewContext, type ValidateHook } from "../../src/plugin/define-plugin.ts";
import type { Service } from "../../src/plugin/service-types.ts";
import { same } from "./type-equality.ts";

const on = { "v1/pods": ["CREATE"] } as const;

definePlugin({
  name: "scan",
  services: ["scanner", "ledger"],
  mutate: [{ on, handle: (_, { services }) => same<Service>()(services.ledger) }],
  validate: {
    on,
    async handle(_, { services }) {
      const { json } = services.scanner;
      same<unknown>()(await json("/"));
      same<{ critical: number }>()(await json("/", { schema: z.object({ critical: z.number() }) }));
      same<number>()(await json("/", { schema: z.string().transform(Number) }));
      same<{ critical: number }>()(await json("/", { schema: v.object({ critical: v.number() }) }));
      same<{ critical: number }>()(await json("/", { schema: type({ critical: "number" }) }));
      same<readonly string[]>()(await json("/", { schema: { type: "array", items: { type: "string" } } }));
      const forSdk: typeof fetch = services.scanner.fetch;
      await forSdk("/");
      // @ts-expect-error: the plugin doesn't declare this service
      void services.billing;
    },
  },
  reconcile: { everySeconds: 60, handle: (_, { services }) => same<Service>()(services.ledger) },
});

definePlugin({
  name: "no-services",
  // @ts-expect-error: the plugin declares no services
  validate: { on, handle: (_, context) => void context.services },
});

definePlugin({
  name: "never-runs",
  // @ts-expect-error: it needs resource or everySeconds
  reconcile: { handle() {} },
});

// A hand-built context needs no services.
declare const context: Omit<ReviewContext, "services">;
declare const hook: ValidateHook<typeof on>;
void hook.handle({} as never, context);
