/**
 * A server with 200 validators, divided among WEBHOOKS webhooks. At a path with a record's ID, it takes its own record
 * for another version's, and so compares the two as in a rollout.
 * Usage: node rollout-server.ts CERT KEY PORT WEBHOOKS
 */
import { createServer, definePlugin } from "@gatewright/core";

const PLUGINS = 200;

const [certFile, keyFile, port, webhookCount] = process.argv.slice(2) as [string, string, string, string];

const plugins = Array.from({ length: PLUGINS }, (_, index) =>
  definePlugin({
    name: `rule-${index}`,
    validate: {
      on: { "v1/pods": ["CREATE"] },
      handle({ object }, { deny }) {
        if (object.metadata.labels?.[`forbidden-${index}`]) deny("the label is forbidden");
      },
    },
  })(),
);
const groups = Map.groupBy(plugins, (_, index) => `rules-${index % Number(webhookCount)}.gatewright.dev`);

await createServer({
  host: "127.0.0.1",
  port: Number(port),
  tls: { files: { cert: certFile, key: keyFile } },
  webhooks: Object.fromEntries([...groups].map(([name, group]) => [name, { plugins: group }])),
  async registration({ getRecord }) {
    const record = getRecord("validate");
    return {
      findRecord: async () => record,
      unready: () => [],
      isRollingOut: async () => false,
      checkValidity: async () => [],
      trusted: async () => true,
      async close() {},
    };
  },
});
console.log("listening");
