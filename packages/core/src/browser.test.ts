import { globSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { createContext, runInContext } from "node:vm";
import { expect } from "chai";
import { build } from "esbuild";
import { describe, it } from "mocha";
import { podRequest } from "../test/reviews.ts";

/** Reviews a Pod with a built-in policy, as a page in a browser would do. */
const PAGE = `
  import { createReviewers, loadWebhooks } from "@gatewright/core";
  import allowedRegistries from "@gatewright/policies/allowed-registries";
  const plugins = [allowedRegistries({ registries: ["registry.example.com"] })];
  globalThis.review = async (request) => {
    const webhooks = await loadWebhooks({ "try.example.com": { plugins } });
    const { denials } = await createReviewers(webhooks).get("/validate/try.example.com").review(request);
    return JSON.stringify(denials);
  };`;

describe("the browser entry point", () => {
  it("exports all functions that the built-in policies import", async () => {
    const policies = fileURLToPath(new URL("../../../extras/policies", import.meta.url));
    const entryPoints = globSync(`${policies}/src/*/*.ts`, { exclude: ["**/*.test.ts"] });
    const options = { bundle: true, platform: "browser", write: false, outdir: policies } as const;
    // Only the policy no-external-ips needs a module of Node.
    const { errors } = await build({ ...options, entryPoints, external: ["node:net"] });
    expect(errors).to.be.empty;
  });

  it("bundles to less than 250 kB, and reviews a request without Node.js modules or globals", async () => {
    const resolveDir = fileURLToPath(new URL("../../../extras/policies", import.meta.url));
    const { outputFiles } = await build({
      stdin: { contents: PAGE, resolveDir },
      bundle: true,
      platform: "browser",
      write: false,
      minify: true,
    });
    const code = outputFiles[0]?.text ?? "";
    expect(code).to.have.length.below(250_000);
    const page = createContext({
      performance,
      setTimeout,
      clearTimeout,
      structuredClone,
      AbortController,
    });
    runInContext(code, page);
    const review = page["review"] as (request: unknown) => Promise<string>;
    expect(JSON.parse(await review(podRequest()))).to.deep.equal([
      {
        plugin: "allowed-registries",
        field: "spec.containers[0].image",
        message: "docker.io/library/nginx is not allowed: use an image from registry.example.com",
      },
    ]);
  });
});
