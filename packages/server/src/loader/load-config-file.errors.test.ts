import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { getConfigError, pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { loadConfigFile } from "./load-config-file.ts";

const limits = pluginModule(
  "limits",
  `config: {
    type: "object",
    additionalProperties: false,
    properties: { max: { type: "integer", default: 3 }, mode: { enum: ["soft", "hard"] } },
    required: ["mode"],
  },`,
);

const keys =
  "known keys: apiVersion, kind, host, port, metrics, log, tls, clientCertificates, leaderElection, events, maxRequestBytes, watchdog, shutdown, cluster, registration, inspector, tracing, deployment, conversions, webhooks [GW_CONFIG_INVALID]";

const messages = [
  `2:1: /prt: unknown key "prt" (did you mean "port"?); ${keys}`,
  "3:1: /port: must be a port number from 0 to 65535 [GW_CONFIG_INVALID]",
  "4:1: /host: has no value; it must be string [GW_CONFIG_INVALID]",
  '5:1: /log: must be one of "debug", "info", "warn", "error", "silent" (did you mean "info"?) [GW_CONFIG_INVALID]',
  '6:1: /metrics: "port" is missing [GW_CONFIG_INVALID]',
  '6:12: /metrics/prt: unknown key "prt" (did you mean "port"?); known keys: port, host [GW_CONFIG_INVALID]',
  "7:1: /tls: must have only one of files, secret, certManager and development [GW_CONFIG_INVALID]",
  '8:3: /tls/files: "key" is missing [GW_CONFIG_INVALID]',
  "9:26: /tls/development/hosts/0: must be a DNS name or an IP address [GW_CONFIG_INVALID]",
  "11:3: /shutdown/gracePeriodSeconds: must be a number of seconds from 0 to 3600 [GW_CONFIG_INVALID]",
  '12:3: /shutdown/drainSecond: unknown key "drainSecond" (did you mean "drainSeconds"?); known keys: gracePeriodSeconds, drainSeconds [GW_CONFIG_INVALID]',
  "13:1: /maxRequestBytes: has no value; it must be integer [GW_CONFIG_INVALID]",
  "15:3: /webhooks/pods: a webhook's name must be a domain name with at least three parts: pods.example.com [GW_CONFIG_INVALID]",
  '16:5: /webhooks/pods/failurePolicy: must be one of "Fail", "Ignore" (did you mean "Fail"?) [GW_CONFIG_INVALID]',
  "17:5: /webhooks/pods/timeoutSeconds: must be a whole number of seconds from 1 to 30 [GW_CONFIG_INVALID]",
  '20:9: /webhooks/pods/plugins/0/config: "mode" is missing [GW_CONFIG_INVALID]',
  '20:19: /webhooks/pods/plugins/0/config/maxx: unknown key "maxx" (did you mean "max"?); known keys: max, mode [GW_CONFIG_INVALID]',
  "20:28: /webhooks/pods/plugins/0/config/max: must be integer, not string [GW_CONFIG_INVALID]",
  '21:9: /webhooks/pods/plugins/0/enforcment: unknown key "enforcment" (did you mean "enforcement"?); known keys: plugin, enforcement, podTemplates, timeoutSeconds, services, exceptions, config [GW_CONFIG_INVALID]',
  '22:9: /webhooks/pods/plugins/1: must be a map: plugin: "@gatewright/plugin-run-as-nonroot" [GW_CONFIG_INVALID]',
  "23:9: /webhooks/pods/plugins/2/plugin: the file limit.js does not exist [GW_PLUGIN_NOT_FOUND]",
  '24:9: /webhooks/pods/plugins/3/plugin: the package "@example/plugin-qota" is not installed for .: if @example/plugin-qota is your own project, run the server in its directory or its image; if it is a published package that you trust, run npm install @example/plugin-qota [GW_PLUGIN_NOT_FOUND]',
  '25:3: /webhooks/none.example.com: "plugins" is missing [GW_CONFIG_INVALID]',
  '27:5: /webhooks/empty.example.com/plugins: must list at least one plugin: - plugin: "@gatewright/plugin-run-as-nonroot" [GW_CONFIG_INVALID]',
  "28:3: /webhooks/null.example.com: has no value; it must be object [GW_CONFIG_INVALID]",
  '32:9: /webhooks/more.example.com/plugins/0: "plugin" is missing [GW_CONFIG_INVALID]',
  "34:9: /webhooks/more.example.com/plugins/1/timeoutSeconds: must be a number of seconds above 0 [GW_CONFIG_INVALID]",
  '35:25: /webhooks/more.example.com/plugins/1/config/mode: must be one of "soft", "hard" (did you mean "soft"?) [GW_CONFIG_INVALID]',
  '35:25: /webhooks/more.example.com/plugins/2/config/mode: must be one of "soft", "hard" (did you mean "soft"?) [GW_CONFIG_INVALID]',
  '42:9: /webhooks/twice.example.com/plugins/1: "plugin" is missing [GW_CONFIG_INVALID]',
  '43:9: /webhooks/twice.example.com/plugins/2: this webhook already has a plugin named "limits": list the second one in another webhook [GW_CONFIG_INVALID]',
];

describe("configuration file validation", () => {
  const makeFolder = useConfigFolders();

  it("reports all errors at once, each with line, column and pointer", async () => {
    const folder = await makeFolder({
      "package.json": '{ "type": "module" }',
      "limits.js": limits,
    });
    const file = join(folder, "invalid.yaml");
    await copyFile(new URL("../../test/invalid.yaml", import.meta.url), file);
    const rejected = await getConfigError(loadConfigFile(file), folder);
    expect(rejected).to.deep.equal(messages.map((message) => `invalid.yaml:${message}`));
  });

  it("reports the lines of errors from a Standard Schema", async () => {
    const schema =
      "z.object({ max: z.number('must be a count').meta({ examples: [3] }), mode: z.string('is needed') })";
    const folder = await makeFolder({
      "package.json": '{ "type": "module" }',
      "limits.js": `import { z } from "${import.meta.resolve("zod")}";\n${pluginModule("limits", `config: ${schema}`)}`,
      "a.yaml": `webhooks:
  pods.example.com:
    plugins:
      - plugin: ./limits.js
        config:
          max: many
          mdoe: hard`,
    });
    const at = "/webhooks/pods.example.com/plugins/0/config";
    expect(await getConfigError(loadConfigFile(join(folder, "a.yaml")), folder)).to.deep.equal([
      `a.yaml:5:9: ${at}/mode: is needed [GW_CONFIG_INVALID]`,
      `a.yaml:6:11: ${at}/max: must be a count; for example max: 3 [GW_CONFIG_INVALID]`,
      `a.yaml:7:11: ${at}/mdoe: unknown key "mdoe" (did you mean "mode"?); known keys: max, mode [GW_CONFIG_INVALID]`,
    ]);
  });

  it("reports invalid entries in a plugin's exceptions", async () => {
    const exceptions = `[{ namespace: Legacy, until: 2027-01-31 }, { reason: x, namespace: a, until: soon }]`;
    const folder = await makeFolder({
      "package.json": '{ "type": "module" }',
      "limits.js": limits,
      "a.yaml": `webhooks:
  pods.example.com:
    plugins:
      - plugin: ./limits.js
        config: { mode: hard }
        exceptions: ${exceptions}`,
    });
    const at = "/webhooks/pods.example.com/plugins/0/exceptions";
    expect(await getConfigError(loadConfigFile(join(folder, "a.yaml")), folder)).to.deep.equal([
      `a.yaml:6:22: ${at}/0: "reason" is missing [GW_CONFIG_INVALID]`,
      `a.yaml:6:24: ${at}/0/namespace: must be the name of a namespace, in which a * matches any characters: legacy-* [GW_CONFIG_INVALID]`,
      `a.yaml:6:91: ${at}/1/until: must be a date: 2027-01-31 [GW_CONFIG_INVALID]`,
    ]);
  });

  it("includes an example from the plugin's schema", async () => {
    const folder = await makeFolder({
      "lists.js": pluginModule(
        "lists",
        `config: {
          type: "object",
          additionalProperties: false,
          required: ["names"],
          examples: [{ names: ["a"] }],
          properties: {
            names: { type: "array", items: { type: "string" }, examples: [["a", "b: c"]] },
            amount: { anyOf: [{ type: "string" }, { type: "number" }], examples: ["500m"] },
            plain: { type: "string" },
          },
        },`,
      ),
      "gatewright.yaml": [
        "webhooks:",
        "  a.example.com: { plugins: [{ plugin: ./lists.js }] }",
        "  b.example.com:",
        "    plugins:",
        "      - plugin: ./lists.js",
        "        config: { names: [1], amount: [], plain: 1, nmes: [] }",
      ].join("\n"),
    });
    const rejected = await getConfigError(loadConfigFile(join(folder, "gatewright.yaml")), folder);
    const at = "/webhooks/b.example.com/plugins/0/config";
    expect(rejected.map((line) => line.replace(/^\S+ /, "").replace(/ \[GW\S+$/, ""))).to.deep.equal([
      '/webhooks/a.example.com/plugins/0/config: "names" is missing; for example config: {"names":["a"]}',
      `${at}/names/0: must be string, not number: put it in quotes; for example names: ["a","b: c"]`,
      `${at}/amount: must be string, not array`,
      `${at}/amount: must be number, not array; for example amount: "500m"`,
      `${at}/plain: must be string, not number: put it in quotes`,
      `${at}/nmes: unknown key "nmes" (did you mean "names"?); known keys: names, amount, plain`,
    ]);
  });
});
