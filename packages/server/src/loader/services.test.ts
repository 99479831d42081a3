import { join, resolve } from "node:path";
import { definePlugin, type PluginEntry, type ServerOptions } from "@gatewright/core";
import { getConfigError, pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { defineConfig } from "./define-config.ts";
import { loadConfigFile } from "./load-config-file.ts";

const url = "https://scanner.security.svc";
const scanner = { url, tokenFile: "token", caFile: "/etc/ca.crt", certFile: "./tls/a.crt", keyFile: "../a.key" };

const resolveIn = (folder: string) => ({
  ...scanner,
  tokenFile: join(folder, "token"),
  certFile: join(folder, "tls/a.crt"),
  keyFile: join(folder, "../a.key"),
});
const getServices = ({ webhooks }: ServerOptions) =>
  (webhooks["a.example.com"]?.plugins[0] as PluginEntry | undefined)?.services;

describe("services in a configuration", () => {
  const createFolder = useConfigFolders();
  const toYaml = (services: string) => `webhooks:
  a.example.com:
    plugins:
      - plugin: ./scan.mjs
        services: ${services}`;
  const toModule = (services: object) => `import { defineConfig } from "${import.meta.resolve("./define-config.ts")}";
import scan from "./scan.mjs";
const plugins = [{ plugin: scan(), services: ${JSON.stringify(services)} }];
export default defineConfig({ webhooks: { "a.example.com": { plugins } } });`;

  async function load(name: string, text: string) {
    const folder = await createFolder({ [name]: text, "scan.mjs": pluginModule("scan", 'services: ["scanner"],') });
    return { folder, loading: loadConfigFile(join(folder, name)) };
  }

  for (const [name, text] of Object.entries({
    "gatewright.yaml": toYaml(JSON.stringify({ scanner })),
    "gatewright.config.mjs": toModule({ scanner }),
  })) {
    it(`resolves relative paths from the directory of ${name}`, async () => {
      const { folder, loading } = await load(name, text);
      expect(getServices(await loading)).to.deep.equal({ scanner: resolveIn(folder) });
    });
  }

  it("resolves them from the working directory in a program, and keeps mocks", () => {
    const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
    const plugin = definePlugin({ name: "scan", services: ["scanner", "ledger"], validate })();
    const ledger = () => null;
    const config = defineConfig({
      webhooks: { "a.example.com": { plugins: [{ plugin, services: { scanner, ledger } }] } },
    });
    expect(getServices(config)).to.deep.equal({ scanner: resolveIn(resolve()), ledger });
  });

  const entry = "/webhooks/a.example.com/plugins/0";
  for (const [services, expected] of Object.entries({
    "{}": `4:9: ${entry}: plugin "scan" calls the service "scanner"`,
    "[]": `5:9: ${entry}/services: must be object`,
    "": `5:9: ${entry}/services: has no value`,
    "{ scanner: }": `5:21: ${entry}/services/scanner: `,
    [`{ scanner: "${url}" }`]: `5:21: ${entry}/services/scanner: must be { url:`,
    "{ scanner: { url: scanner } }": `5:32: ${entry}/services/scanner/url: must be an http or https URL`,
    [`{ scanner: { tokenFile: "", url: "${url}" } }`]: `5:32: ${entry}/services/scanner/tokenFile: `,
    [`{ scanner: { token: a, url: "${url}" } }`]: `5:32: ${entry}/services/scanner/token: unknown key`,
    [`{ scaner: { url: "${url}" } }`]: `5:21: ${entry}/services/scaner: plugin "scan" declares no service`,
  })) {
    it(`reports "services: ${services}" with its file, line and pointer`, async () => {
      const { folder, loading } = await load("gatewright.yaml", toYaml(services));
      expect((await getConfigError(loading, folder)).join("\n")).to.include(`gatewright.yaml:${expected}`);
    });
  }

  it("reports malformed settings in a module with its file and pointer", async () => {
    const { folder, loading } = await load("gatewright.config.mjs", toModule({ scanner: { url, tokenFile: 1 } }));
    const error = (await getConfigError(loading, folder)).join("\n");
    expect(error).to.include(`gatewright.config.mjs: ${entry}/services/scanner/tokenFile: must be string`);
  });
});
