/**
 * A server whose plugin asks a service about each image. KIND is `json`, `cached`, `fetch` for the same plugin with
 * plain `fetch`, or `none` for one without a call. The name of the Pod selects the answer. A second webhook calls nothing.
 * Usage: node scanner-server.ts CERT KEY PORT KIND URL TOKEN_FILE
 */
import { readFileSync } from "node:fs";
import { setDefaultCACertificates } from "node:tls";
import { createServer, definePlugin, listNewImages } from "@gatewright/core";

const [cert, key, port, kind, url, tokenFile] = process.argv.slice(2) as [
  string,
  string,
  string,
  string,
  string,
  string,
];

const on = { "v1/pods": ["CREATE"] } as const;
const schema = { type: "object", required: ["critical"], properties: { critical: { type: "number" } } } as const;

const withServices = definePlugin({
  name: "scanner",
  services: ["scanner"],
  validate: {
    on,
    async handle(request, { services, deny }) {
      for (const { image } of listNewImages(request)) {
        const options = { query: { image }, schema, cacheSeconds: kind === "cached" ? 600 : 0 };
        const scan = await services.scanner.json(`/${request.name}`, options);
        if (scan.critical > 0) deny("failed the scan");
      }
    },
  },
});

// This plugin does less: it reads its token once, and has no limit on the answer, no metric and no retry.
const headers = { authorization: `Bearer ${readFileSync(tokenFile, "utf8")}` };
const withFetch = definePlugin({
  name: "scanner",
  validate: {
    on,
    async handle(request, { signal, deny }) {
      for (const { image } of listNewImages(request)) {
        if (kind === "none") continue;
        const response = await fetch(`${url}/${request.name}?image=${encodeURIComponent(image)}`, { headers, signal });
        const scan = (await response.json()) as { critical?: unknown };
        if (!response.ok || typeof scan.critical !== "number") throw new Error("the scanner gave no result");
        if (scan.critical > 0) deny("failed the scan");
      }
    },
  },
});

const other = definePlugin({ name: "other", validate: { on, handle() {} } });

if (kind === "fetch") setDefaultCACertificates([readFileSync(cert, "utf8")]);
const scanner =
  kind === "json" || kind === "cached"
    ? { plugin: withServices(), services: { scanner: { url, tokenFile, caFile: cert } } }
    : withFetch();
await createServer({
  host: "127.0.0.1",
  port: Number(port),
  watchdog: true,
  tls: { files: { cert, key } },
  webhooks: { "pods.gatewright.dev": { plugins: [scanner] }, "other.gatewright.dev": { plugins: [other()] } },
});
console.log("listening");
