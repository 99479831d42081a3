/** The modules that `build.ts` generates. */

/** The ready policies, each with only its name and its first example. */
declare module "bundled:catalog" {
  const catalog: readonly import("./catalog.ts").Entry[];
  export default catalog;
}

declare module "bundled:initial-answer" {
  const answer: import("./messages.ts").Answer;
  export default answer;
}

/** The answer for the first example of each ready policy, by name. */
declare module "bundled:answers" {
  const answers: Record<string, import("./messages.ts").Answer>;
  export default answers;
}

declare module "bundled:examples" {
  const examples: Record<"policies" | "recipes", readonly import("./catalog.ts").Entry[]>;
  export default examples;
}

declare module "bundled:policies" {
  const policies: Record<string, (config?: object) => import("@gatewright/core").Plugin>;
  export default policies;
}

declare module "bundled:libraries" {
  const source: string;
  export default source;
}
