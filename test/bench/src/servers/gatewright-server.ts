/**
 * A Gatewright server as a user runs it, with run-as-nonroot. EXTRA is a number of plugins whose rules match no Pod,
 * `inspector` or `no-watchdog`.
 * Usage: node gatewright-server.ts CERT KEY PORT EXTRA
 */
import { createServer, definePlugin, type ServerOptions } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";

const [certFile, keyFile, port, extra] = process.argv.slice(2) as [string, string, string, string];

const hasInspector = extra === "inspector";
const idlePlugins = Array.from({ length: Number(extra) || 0 }, (_, index) =>
  definePlugin({
    name: `idle-${index}`,
    mutate: {
      on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
      handle({ object }) {
        object.metadata = { ...object.metadata, annotations: { idle: String(index) } };
      },
    },
  })(),
);

const options: ServerOptions = {
  host: "127.0.0.1",
  port: Number(port),
  watchdog: extra !== "no-watchdog",
  tls: { files: { cert: certFile, key: keyFile } },
  webhooks: { "pods.gatewright.dev": { plugins: [runAsNonRoot(), ...idlePlugins] } },
};
if (hasInspector) {
  // A server without the inspector does not load this package.
  const { withInspector } = await import("@gatewright/inspector");
  await createServer(withInspector(options, 0));
} else {
  await createServer(options);
}
console.log("listening");
