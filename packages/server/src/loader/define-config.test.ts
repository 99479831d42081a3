import { execFileSync } from "node:child_process";
import { inspect } from "node:util";
import { type ConfigurationError, createServer, createWebhooks, definePlugin } from "@gatewright/core";
import noLatestTag from "@gatewright/policies/no-latest-tag";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Config, defineConfig, getDeclaration } from "./define-config.ts";

const webhooks = { "pods.example.com": { plugins: [noLatestTag()] } };

describe("defineConfig(config)", () => {
  const createFolder = useConfigFolders();

  it("returns options that createServer starts", async () => {
    const [folder, started] = [await createFolder({}), [] as string[]];
    const config = defineConfig({
      webhooks,
      port: 0,
      log: "silent",
      tls: { development: { folder } },
      shutdown: { gracePeriodSeconds: 0 },
      middleware: [(_ctx, next) => next()],
      async onStart({ endpoints }) {
        started.push(...endpoints.flatMap(({ plugins }) => plugins));
        return async () => {};
      },
    });
    expect(config.middleware).to.have.length(1);
    await (await createServer(config)).close();
    expect(started).to.deep.equal(["no-latest-tag"]);
  });

  const certManager = { issuerRef: { name: "ca" } };
  const files = { cert: "tls.crt", key: "tls.key" };
  const defaults: [config: Partial<Config>, options: string][] = [
    [{}, ""],
    [{ registration: false }, ""],
    [{ tls: { certManager } }, "tls"],
    [{ deployment: {} }, "cluster registration tls"],
    [{ deployment: {}, tls: { secret: {} } }, "cluster registration tls"],
    [{ deployment: {}, tls: { certManager } }, "cluster registration tls"],
    [{ deployment: {}, tls: { certManager }, cluster: {} }, "cluster registration tls"],
    [{ deployment: {}, registration: false }, "cluster tls"],
    [{ deployment: {}, registration: false, tls: { certManager } }, "tls"],
    [{ deployment: {}, registration: false, tls: { certManager }, events: true }, "cluster events tls"],
    [{ deployment: {}, registration: false, tls: { files } }, "tls"],
    [{ deployment: {}, tls: {} }, "tls"],
    [{ deployment: {}, tls: { development: {} }, cluster: {} }, "cluster tls"],
    [{ deployment: {}, tls: { files }, cluster: {} }, "cluster tls"],
  ];
  for (const [config, options] of defaults) {
    it(`returns the options [${options}] for ${JSON.stringify(config)}`, () => {
      const { webhooks: _, ...others } = defineConfig({ webhooks, ...config });
      expect(Object.keys(others).toSorted().join(" ")).to.equal(options);
    });
  }

  it("connects only with a Pod's service account by default, so that a laptop writes nothing", () => {
    for (const tls of [{ secret: {} }, { certManager }]) {
      const { file } = getDeclaration(defineConfig({ webhooks, deployment: {}, tls })) ?? {};
      expect(file?.cluster).to.deep.equal({ inCluster: true });
    }
  });

  const clusters: [config: object, cluster: object][] = [
    [{ cluster: {} }, { inCluster: true }],
    [{ cluster: { timeoutMs: 9 } }, { inCluster: true, timeoutMs: 9 }],
    [{ cluster: { kubeconfig: undefined, inCluster: undefined } }, { inCluster: true }],
    [{ cluster: { inCluster: false } }, { inCluster: false }],
    [{ cluster: { kubeconfig: "a" } }, { kubeconfig: "a" }],
    [{ cluster: { context: "a" } }, { context: "a" }],
    [{ cluster: {}, tls: { files } }, {}],
    [{ cluster: {}, tls: { certManager }, registration: false }, {}],
  ];
  for (const [config, cluster] of clusters) {
    it(`connects with ${inspect(cluster)} for deployment and ${inspect(config, { breakLength: Infinity })}`, () => {
      const { file } = getDeclaration(defineConfig({ webhooks, deployment: {}, ...config })) ?? {};
      expect(file?.cluster).to.deep.equal(cluster);
    });
  }

  const embedded: [config: Partial<Config>, blamed: Record<string, boolean>][] = [
    [{ deployment: {} }, { "/tls": true, "/registration": true }],
    [
      { deployment: {}, tls: { certManager } },
      { "/tls": false, "/registration": true },
    ],
    [
      { deployment: {}, tls: { files }, cluster: {}, registration: {} },
      { "/tls": false, "/registration": false },
    ],
    [
      { tls: { secret: {} }, cluster: {}, registration: {} },
      { "/tls": false, "/registration": false },
    ],
  ];
  for (const [config, blamed] of embedded) {
    it(`lets createWebhooks tell which options deployment sets in ${JSON.stringify(config)}`, async () => {
      const error = await createWebhooks(defineConfig({ webhooks, ...config })).catch((thrown: unknown) => thrown);
      const { issues } = error as ConfigurationError;
      const entries = issues.map(({ pointer, message }) => [pointer, message.includes("deployment")]);
      expect(Object.fromEntries(entries)).to.deep.equal(blamed);
    });
  }

  it("rejects registration: true, and names the valid values", () => {
    expect(() => defineConfig({ webhooks, deployment: {}, registration: true as never })).to.throw(
      /\/registration: .*\{\}.*false/,
    );
  });

  it("reports only the typo in a registration's settings", () => {
    const config = { webhooks, deployment: {}, registration: { nmae: "a" } };
    expect(() => defineConfig(config as never))
      .to.throw('unknown key "nmae"')
      .with.property("issues")
      .that.has.length(1);
  });

  it("is imported without commander, yaml and the Kubernetes client", () => {
    const script = `
      require("node:module").registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
      import("${import.meta.resolve("../../dist/index.js")}");`;
    const loaded = execFileSync(process.execPath, ["--eval", script], { encoding: "utf8" });
    expect(loaded).to.include("define-config.js");
    expect(loaded).not.to.match(/node_modules\/(?:commander|yaml|@kubernetes)\//);
  });

  const withPlugins = (...plugins: unknown[]) => ({ webhooks: { "a.example.com": { plugins } } });
  const factory = definePlugin({
    name: "a",
    validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
  });
  for (const [config, message] of [
    [{ webhooks, deployment: { nmae: "a" } }, '/deployment/nmae: unknown key "nmae"'],
    [{ webhooks, middleware: ["a"] }, "/middleware/0: must be a function"],
    [{ webhooks, registration: {} }, "/registration: needs a cluster"],
    [withPlugins(factory), "/plugins/0: must be a plugin: call the function"],
    [withPlugins({ plugin: "./a.ts" }), "/plugins/0: must be a plugin: import the plugin"],
    [withPlugins({ plugin: factory(), config: {} }), "/plugins/0/config: is only supported in YAML files"],
    [undefined, '"webhooks" is missing'],
  ] as const) {
    it(`throws ${message}`, () => {
      expect(() => defineConfig(config as never)).to.throw(message);
    });
  }
});
