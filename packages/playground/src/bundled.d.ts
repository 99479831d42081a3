/** The modules that `build.ts` generates. */

declare module "bundled:catalog" {
  const catalog: readonly import("./catalog.ts").Entry[];
  export default catalog;
}

declare module "bundled:recipes" {
  const recipes: readonly import("./catalog.ts").Entry[];
  export default recipes;
}

declare module "bundled:policies" {
  const policies: Record<string, (config?: object) => import("@gatewright/core").Plugin>;
  export default policies;
}

declare module "bundled:worker" {
  const source: string;
  export default source;
}

declare module "bundled:compiler" {
  const source: string;
  export default source;
}
