import { readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { ConfigurationError, type PluginFactory, type ServerOptions } from "@gatewright/core";
import { getConfigError, pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import * as fc from "fast-check";
import { before, describe, it } from "mocha";
import { createAuthority } from "../../../core/test/test-authority.ts";
import { loadConfigFile } from "./load-config-file.ts";
import { parseConfig } from "./parse-config.ts";

const limits = pluginModule(
  "limits",
  `config: {
    type: "object",
    additionalProperties: false,
    properties: { max: { type: "integer", default: 3 }, mode: { enum: ["soft", "hard"] } },
    required: ["mode"],
  },`,
);

describe("loadConfigFile and parseConfig", () => {
  const makeFolder = useConfigFolders();
  let folder: string;

  before(async () => {
    folder = await makeFolder({
      "package.json": '{ "type": "module" }',
      "limits.js": limits,
      "plain.js": pluginModule("plain"),
      // Makes `on` a function that throws. The unused `scope` takes the original object, to keep the syntax valid.
      "throws.js": pluginModule("throws").replace("on: {", 'on: () => { throw Error("no") }, scope: undefined && {'),
      "invalid.yaml": "prt: 8443\nwebhooks: *none\n",
    });
  });

  const load = async (text: string) => (await parseConfig(text, join(folder, "gatewright.yaml"), undefined)).options;
  const rejection = (text: string) => getConfigError(load(text), folder);

  it("returns the options that code would pass to createServer", async () => {
    const { default: limitsPlugin } = (await import(pathToFileURL(join(folder, "limits.js")).href)) as {
      default: PluginFactory<{ type: "object"; additionalProperties: true }>;
    };
    const { default: plain } = (await import(pathToFileURL(join(folder, "plain.js")).href)) as {
      default: PluginFactory;
    };
    const { cert: ca } = await createAuthority("Clients");
    const options: ServerOptions = {
      host: "127.0.0.1",
      port: 8443,
      metrics: { port: 9090, host: "127.0.0.1" },
      log: "info",
      leaderElection: { namespace: "gatewright-system", identity: "gatewright-0" },
      tls: {
        files: {
          cert: join(folder, "tls/tls.crt"),
          key: "/etc/tls/tls.key",
          ca: join(folder, "ca.crt"),
        },
      },
      clientCertificates: { ca, names: ["kube-apiserver"] },
      maxRequestBytes: 7_340_032,
      shutdown: { gracePeriodSeconds: 0.5, drainSeconds: 30 },
      webhooks: {
        "pods.gatewright.dev": {
          failurePolicy: "Fail",
          timeoutSeconds: 10,
          plugins: [
            { plugin: limitsPlugin({ mode: "soft" }), enforcement: "warn", timeoutSeconds: 0.25 },
            { plugin: plain() },
          ],
        },
        "others.gatewright.dev": { plugins: [{ plugin: plain() }] },
      },
    };
    const file = `
host: 127.0.0.1
port: 8443
metrics: { port: 9090, host: 127.0.0.1 }
log: info
leaderElection: { namespace: gatewright-system, identity: gatewright-0 }
tls:
  files:
    cert: tls/tls.crt
    key: /etc/tls/tls.key
    ca: ./ca.crt
clientCertificates: { ca: ${JSON.stringify(ca)}, names: [kube-apiserver] }
maxRequestBytes: 7340032
shutdown: { gracePeriodSeconds: 0.5, drainSeconds: 30 }
webhooks:
  pods.gatewright.dev:
    failurePolicy: Fail
    timeoutSeconds: 10
    plugins:
      - { plugin: ./limits.js, enforcement: warn, timeoutSeconds: 0.25, config: { mode: soft } }
      - plugin: ./plain.js
  others.gatewright.dev:
    plugins: [{ plugin: ./plain.js }]
`;
    expect(await load(file)).to.deep.equal(options);
  });

  it("accepts the URL of a file, and reports errors with the given path", async () => {
    const url = pathToFileURL(join(folder, "invalid.yaml"));
    expect((await getConfigError(loadConfigFile(url), folder))[0]).to.match(/^invalid\.yaml:1:1: /);
    const path = relative(process.cwd(), join(folder, "invalid.yaml"));
    expect((await getConfigError(loadConfigFile(path), "/nowhere"))[0]).to.match(
      new RegExp(`^${path.replaceAll(".", "\\.")}:1:1: `),
    );
  });

  it("accepts a file with a byte order mark, and reports why a file cannot be read", async () => {
    const text = "port: 1 # größer\nwebhooks: { a.b.c: { plugins: [{ plugin: ./plain.js }] } }\n";
    const files = await makeFolder({
      "plain.js": pluginModule("plain"),
      "mark.yaml": `\uFEFF${text}`,
      "latin1.yaml": Buffer.from(text, "latin1"),
    });
    expect((await loadConfigFile(join(files, "mark.yaml"))).port).to.equal(1);
    const rejected = async (name: string) => (await getConfigError(loadConfigFile(join(files, name)), files))[0];
    expect(await rejected("none.yaml")).to.equal("none.yaml: the file does not exist [GW_CONFIG_UNREADABLE]");
    expect(await rejected("latin1.yaml")).to.equal(
      "latin1.yaml: is not UTF-8: save the file as UTF-8 [GW_CONFIG_UNREADABLE]",
    );
    expect(await rejected(".")).to.match(/cannot be read: EISDIR.* \[GW_CONFIG_UNREADABLE\]$/);
  });

  it("says how to install a package of ours that a configuration imports", async () => {
    const files = await makeFolder({ "a.config.mjs": 'import "@gatewright/absent";' });
    const [message] = await getConfigError(loadConfigFile(join(files, "a.config.mjs")), files);
    expect(message).to.match(/imports @gatewright\/absent, which is not installed in this project: .*npm .*absent/);
  });

  it("reports the minimum content for a file that is empty or not a map", async () => {
    expect(await rejection("# a comment\n")).to.deep.equal([
      "gatewright.yaml: is empty; the minimum is: webhooks: { pods.example.com: { plugins: [{ plugin: … }] } } [GW_CONFIG_INVALID]",
    ]);
    expect(await rejection("- webhooks")).to.deep.equal([
      "gatewright.yaml:1:1: must be a map with the key webhooks [GW_CONFIG_INVALID]",
    ]);
  });

  it("rejects a client CA that is not a certificate, or has a private key", async () => {
    const webhooks = "webhooks: { a.b.c: { plugins: [{ plugin: ./plain.js }] } }";
    const { cert } = await createAuthority("Clients");
    const wrong = [
      ["ca.crt", "must be a PEM-encoded CA certificate, without a private key"],
      [`${cert}-----BEGIN PRIVATE KEY-----`, "must be a PEM-encoded CA certificate"],
    ];
    for (const [ca, message] of wrong) {
      const text = `clientCertificates: { ca: ${JSON.stringify(ca)} }\n${webhooks}`;
      const [first] = await rejection(text);
      expect(first).to.include(`/clientCertificates/ca: ${message}`).and.not.include("BEGIN");
    }
  });

  it("reports both a plugin whose `on` function throws and another plugin's missing setting", async () => {
    const text = `webhooks:
  a.b.c:
    plugins:
      - plugin: ./limits.js
      - plugin: ./throws.js
`;
    expect(await rejection(text)).to.deep.equal([
      'gatewright.yaml:4:9: /webhooks/a.b.c/plugins/0/config: "mode" is missing [GW_CONFIG_INVALID]',
      'gatewright.yaml:5:9: /webhooks/a.b.c/plugins/1: plugin "throws": validate.on threw: Error: no [GW_PLUGIN_INVALID]',
    ]);
  });

  it("throws only ConfigurationError for randomly corrupted files", async () => {
    const text = await readFile(new URL("../../test/invalid.yaml", import.meta.url), "utf8");
    const pieces = ["\n", "  ", "- ", ": ", "{", "]", "*soft ", "&soft ", "'", "|\n", "\0", "<<: "];
    const edit = fc.tuple(
      fc.nat(text.length),
      fc.nat(20),
      fc.oneof(fc.constantFrom(...pieces), fc.string({ unit: "binary", maxLength: 3 })),
    );
    await fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 4 }), async (edits) => {
        let edited = text;
        for (const [at, cut, put] of edits) edited = edited.slice(0, at) + put + edited.slice(at + cut);
        await load(edited).catch((error: unknown) => {
          if (!(error instanceof ConfigurationError)) throw error;
        });
      }),
      { numRuns: 50 },
    );
  });

  it("rejects a file with a later version", async () => {
    const text = "apiVersion: gatewright.dev/v2\nwebhooks: { a.b.c: { plugins: [{ plugin: ./plain.js }] } }\n";
    const error = await load(text).catch((reason: Error) => reason);
    expect(error).to.have.property("message").that.includes("needs a newer Gatewright");
    expect(await load(text.replace("v2", "v1"))).to.have.property("webhooks");
  });
});
