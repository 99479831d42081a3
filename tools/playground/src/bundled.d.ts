/** The modules that `build.ts` generates. */

/** The built-in policies, each with only its name, its shared state and its first example. */
declare module "bundled:catalog" {
  const catalog: readonly import("./catalog.ts").Entry[];
  export default catalog;
}

/** The response for `initialState`. */
declare module "bundled:initial-response" {
  const response: import("./messages.ts").SandboxResponse;
  export default response;
}

/** The response for the first example of each built-in policy, by name. */
declare module "bundled:responses" {
  const responses: Record<string, import("./messages.ts").SandboxResponse>;
  export default responses;
}

/** The built-in policies and the recipes, with all their examples. */
declare module "bundled:examples" {
  const examples: Record<"policies" | "recipes", readonly import("./catalog.ts").Entry[]>;
  export default examples;
}

/** The plugin factories of the built-in policies, by name. */
declare module "bundled:policies" {
  const policies: Record<string, (config?: object) => import("@gatewright/core").Plugin>;
  export default policies;
}

/** The settings that a policy's page has on its entry in `plugins`, by the name of the policy. */
declare module "bundled:entry-settings" {
  const settings: Record<string, Pick<import("@gatewright/core").PluginEntry, "podTemplates"> | undefined>;
  export default settings;
}

/** The bundled source of `sandbox/libraries.ts`. */
declare module "bundled:libraries" {
  const source: string;
  export default source;
}
