/** Writes the playground to `dist/page`: `node tools/playground/build.ts`. The other packages must be built. */

import { createHash } from "node:crypto";
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readLicenses } from "@gatewright/ui/licenses";
import { withoutNode } from "@gatewright/ui/without-node";
import { type BuildOptions, build, type Plugin } from "esbuild";
import { readCatalog, readEntrySettings, readRecipes } from "./read-examples.ts";
import { type Entry, getExample, getModuleName } from "./src/catalog.ts";
import type { ReviewFunction } from "./src/messages.ts";
import { initialState } from "./src/state.ts";

const root = import.meta.dirname;

/** Substitutes two modules of the other packages for the browser. */
const browserModules: Plugin = {
  name: "browser-modules",
  setup({ onResolve }) {
    onResolve({ filter: /^node:net$/ }, ({ importer }) =>
      importer.endsWith("no-external-ips.js") ? { path: join(root, "src/sandbox/net.ts") } : undefined,
    );
    // Take the CEL evaluator from the libraries, which the page loads only when a review needs them.
    onResolve({ filter: /\/match-conditions\.js$/ }, ({ importer }) =>
      importer.endsWith("match-request.js") ? { path: join(root, "src/sandbox/late-libraries.ts") } : undefined,
    );
  },
};

/** Functions that return the source of a `bundled:NAME` module, by name. `src/bundled.d.ts` declares the modules. */
type Generators = Record<string, () => string | Promise<string>>;

const toModule = (value: unknown) => `export default ${JSON.stringify(value)}`;

function createGeneratedModulesPlugin(generators: Generators): Plugin {
  return {
    name: "bundled",
    setup({ onResolve, onLoad }) {
      const namespace = "bundled";
      onResolve({ filter: /^bundled:/ }, ({ path }) => ({ path: path.slice("bundled:".length), namespace }));
      onLoad({ filter: /./, namespace }, async ({ path }) => ({
        contents: (await generators[path]?.()) ?? "",
        resolveDir: root,
      }));
    },
  };
}

/** Runs esbuild, and tracks the input files of all bundles so that their licenses can be listed. */
class Bundler {
  readonly inputs = new Set<string>();

  /** Returns the bundle's source if `options.write` is false. */
  async bundle(options: BuildOptions, generators: Generators): Promise<string> {
    const { metafile, outputFiles } = await build({
      absWorkingDir: root,
      bundle: true,
      minify: true,
      target: "es2023",
      logLevel: "warning",
      plugins: [createGeneratedModulesPlugin(generators), browserModules, withoutNode],
      ...options,
      metafile: true,
      // This warning is about files for Node, which are read but not bundled.
      logOverride: { "empty-import-meta": "silent" },
    });
    for (const output of Object.values(metafile.outputs)) {
      for (const file of Object.keys(output.inputs)) this.inputs.add(join(root, file));
    }
    return outputFiles?.[0]?.text ?? "";
  }

  bundleSandboxScript(name: string, options: BuildOptions = {}, generators: Generators = {}): Promise<string> {
    return this.bundle(
      { entryPoints: [`src/sandbox/${name}.ts`], format: "iife", write: false, ...options },
      generators,
    );
  }
}

function createSandboxModules(catalog: readonly Entry[], bundler: Bundler): Generators {
  return {
    libraries: async () => toModule(await bundler.bundleSandboxScript("libraries", { globalName: "libraries" })),
    "entry-settings": async () => toModule(await readEntrySettings()),
    policies: () =>
      `${catalog.map(({ name }, index) => `import p${index} from "${getModuleName(name)}";`).join("")}
       export default { ${catalog.map(({ name }, index) => `"${name}": p${index}`).join()} }`,
  };
}

function createPageModules(catalog: readonly Entry[], review: ReviewFunction): Generators {
  return {
    "initial-response": async () => toModule(await review(initialState)),
    responses: async () => {
      const responses: Record<string, unknown> = {};
      for (const entry of catalog) {
        responses[entry.name] = await review({ ...initialState, ...getExample(entry, 0) });
      }
      return toModule(responses);
    },
    catalog: () =>
      toModule(catalog.map(({ name, state, examples }) => ({ name, state, examples: examples.slice(0, 1) }))),
    examples: () => toModule({ policies: catalog, recipes: readRecipes() }),
  };
}

/** Imports the sandbox's review into this process, so that the build can compute the first responses of the page. */
async function importReview(bundler: Bundler, sandboxModules: Generators): Promise<ReviewFunction> {
  const source = await bundler.bundleSandboxScript("review-in-node", { format: "esm" }, sandboxModules);
  const url = `data:text/javascript,${encodeURIComponent(`${source}//# sourceURL=review-in-node.js`)}`;
  const { default: review } = (await import(url)) as { default: ReviewFunction };
  return review;
}

/** Returns a function that runs the page's review in Node, without building the page. */
export async function buildReview(): Promise<ReviewFunction> {
  const bundler = new Bundler();
  return importReview(bundler, createSandboxModules(await readCatalog(), bundler));
}

/** Returns `sandbox.html` with its scripts inlined, and with the hash that its Content Security Policy allows. */
async function createSandboxHtml(bundler: Bundler, sandboxModules: Generators): Promise<string> {
  const script = await bundler.bundleSandboxScript("frame");
  const worker = await bundler.bundleSandboxScript("worker", {}, sandboxModules);
  return readFileSync(join(root, "src/sandbox/sandbox.html"), "utf8")
    .replace("HASH", createHash("sha256").update(script).digest("base64"))
    .replace(/SCRIPT|WORKER/g, (name) => (name === "SCRIPT" ? script : worker));
}

/**
 * Builds the page into a folder, replacing the folder's contents.
 *
 * @returns a function that runs the page's review in Node
 */
export async function buildPlayground(target: string): Promise<ReviewFunction> {
  const catalog = await readCatalog();
  const bundler = new Bundler();
  const sandboxModules = createSandboxModules(catalog, bundler);
  const review = await importReview(bundler, sandboxModules);

  rmSync(target, { recursive: true, force: true });
  const entryPoints = ["src/page/main.tsx", "src/page/main.css"];
  const pageModules = { ...sandboxModules, ...createPageModules(catalog, review) };
  await bundler.bundle({ entryPoints, outdir: target, splitting: true, format: "esm" }, pageModules);
  copyFileSync(join(root, "src/page/index.html"), join(target, "index.html"));
  copyFileSync(new URL(import.meta.resolve("@gatewright/ui/icon.svg")), join(target, "icon.svg"));

  writeFileSync(join(target, "sandbox.html"), await createSandboxHtml(bundler, sandboxModules));
  writeFileSync(join(target, "LICENSES.txt"), readLicenses([...bundler.inputs]));
  return review;
}

if (import.meta.main) await buildPlayground(join(root, "dist/page"));
