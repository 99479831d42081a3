/** Writes the playground to `dist/page`: `node tools/playground/build.ts`. The other packages must be built. */
import { createHash } from "node:crypto";
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type BuildOptions, build, type Plugin } from "esbuild";
import { readLicenses } from "@gatewright/ui/licenses";
import { readCatalog, readRecipes } from "./read-examples.ts";
import { getExample, getModule } from "./src/catalog.ts";
import type { Review } from "./src/messages.ts";
import { initialState } from "./src/state.ts";

const root = import.meta.dirname;

/** Libraries that the sources of the other packages import for their work in Node. */
const FOR_NODE = /^(?:node:|koa$|@koa\/|@kubernetes\/|@peculiar\/|pino$|prom-client$|reflect-metadata$)/;

/** Bundles only the used files of the other packages, although their entries also export code for Node. */
const withoutNode: Plugin = {
  name: "without-node",
  setup({ onResolve }) {
    onResolve({ filter: /^node:net$/ }, ({ importer }) =>
      importer.endsWith("no-external-ips.js") ? { path: join(root, "src/sandbox/net.ts") } : undefined,
    );
    onResolve({ filter: /\/match-conditions\.js$/ }, ({ importer }) =>
      importer.endsWith("match-request.js") ? { path: join(root, "src/sandbox/late-libraries.ts") } : undefined,
    );
    onResolve({ filter: FOR_NODE }, () => ({ external: true, sideEffects: false }));
    onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir }) =>
      resolveDir.includes("node_modules") ? undefined : { path: join(resolveDir, path), sideEffects: false },
    );
  },
};

/**
 * Writes the page into a folder, and deletes the folder's old files.
 *
 * @returns the review of the page, as a function for Node
 */
export async function buildPlayground(target: string): Promise<Review> {
  const catalog = await readCatalog();
  const inputs = new Set<string>();
  const toModule = (value: unknown) => `export default ${JSON.stringify(value)}`;
  const generators: Record<string, () => string | Promise<string>> = {
    "initial-response": async () => toModule(await review(initialState)),
    responses: async () => {
      const responses: Record<string, unknown> = {};
      for (const entry of catalog) {
        responses[entry.name] = await review({ ...initialState, ...getExample(entry, 0) });
      }
      return toModule(responses);
    },
    catalog: () =>
      toModule(
        catalog.map(({ name, state, examples }) => ({
          name,
          state,
          examples: examples.slice(0, 1),
        })),
      ),
    examples: () => toModule({ policies: catalog, recipes: readRecipes() }),
    libraries: async () => toModule(await bundleScript("libraries", { globalName: "libraries" })),
    policies: () =>
      `${catalog.map(({ name }, index) => `import p${index} from "${getModule(name)}";`).join("")}
       export default { ${catalog.map(({ name }, index) => `"${name}": p${index}`).join()} }`,
  };
  const generated: Plugin = {
    name: "bundled",
    setup({ onResolve, onLoad }) {
      const namespace = "bundled";
      onResolve({ filter: /^bundled:/ }, ({ path }) => ({ path: path.slice(8), namespace }));
      onLoad({ filter: /./, namespace }, async ({ path }) => {
        return { contents: (await generators[path]?.()) ?? "", resolveDir: root };
      });
    },
  };

  async function bundle(options: BuildOptions) {
    const { metafile, outputFiles } = await build({
      absWorkingDir: root,
      bundle: true,
      minify: true,
      target: "es2023",
      logLevel: "warning",
      plugins: [generated, withoutNode],
      ...options,
      metafile: true,
      // This warning is about files for Node, which are read but not bundled.
      logOverride: { "empty-import-meta": "silent" },
    });
    for (const output of Object.values(metafile.outputs)) {
      const missing = output.imports.find(({ external }) => external);
      if (missing) throw new Error(`The playground imports ${missing.path}, which needs Node.`);
      for (const file of Object.keys(output.inputs)) inputs.add(join(root, file));
    }
    return outputFiles?.[0]?.text ?? "";
  }
  const bundleScript = (name: string, options: BuildOptions = {}) =>
    bundle({ entryPoints: [`src/sandbox/${name}.ts`], format: "iife", write: false, ...options });

  const source = await bundleScript("review-in-node", { format: "esm" });
  const url = `data:text/javascript,${encodeURIComponent(`${source}//# sourceURL=review-in-node.js`)}`;
  const { default: review } = (await import(url)) as { default: Review };

  rmSync(target, { recursive: true, force: true });
  const entryPoints = ["src/page/main.tsx", "src/page/main.css"];
  await bundle({ entryPoints, outdir: target, splitting: true, format: "esm" });
  copyFileSync(join(root, "src/page/index.html"), join(target, "index.html"));
  copyFileSync(new URL(import.meta.resolve("@gatewright/ui/icon.svg")), join(target, "icon.svg"));

  const [script, worker] = [await bundleScript("frame"), await bundleScript("worker")];
  const sandbox = readFileSync(join(root, "src/sandbox/sandbox.html"), "utf8")
    .replace("HASH", createHash("sha256").update(script).digest("base64"))
    .replace(/SCRIPT|WORKER/g, (name) => (name === "SCRIPT" ? script : worker));
  writeFileSync(join(target, "sandbox.html"), sandbox);
  writeFileSync(join(target, "LICENSES.txt"), readLicenses([...inputs]));
  return review;
}

if (import.meta.main) await buildPlayground(join(root, "dist/page"));
