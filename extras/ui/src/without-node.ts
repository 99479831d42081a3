import { join } from "node:path";
import type { Plugin } from "esbuild";

/** Node-only modules that the other packages import. */
const NODE_ONLY = /^(?:node:|koa$|@koa\/|@kubernetes\/|@peculiar\/|pino$|@prometheus-io\/|reflect-metadata$)/;

/**
 * Lets esbuild drop the unused modules of the other packages, and with them their imports of Node.js. Fails the build
 * if such an import remains.
 */
export const withoutNode: Plugin = {
  name: "without-node",
  setup({ initialOptions, onResolve, onEnd }) {
    initialOptions.metafile = true;
    onResolve({ filter: NODE_ONLY }, () => ({ external: true, sideEffects: false }));
    onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir, kind }) => {
      if (resolveDir.includes("node_modules")) return undefined;
      // esbuild would write a chunk for a dynamic import even if the code around it is unused.
      return { path: join(resolveDir, path), sideEffects: false, external: kind === "dynamic-import" };
    });
    onEnd(({ metafile }) => {
      const imports = Object.values(metafile?.outputs ?? {}).flatMap((output) => output.imports);
      const remaining = imports.filter(({ external }) => external);
      return { errors: remaining.map(({ path }) => ({ text: `The page imports ${path}, which needs Node.js.` })) };
    });
  },
};
