/**
 * An empty Koa application with TLS.
 * Usage: node koa-server.ts CERT KEY PORT
 */
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import Koa from "koa";

const [certFile, keyFile, port] = process.argv.slice(2) as [string, string, string];

const handle = new Koa().callback();
const server = createServer(
  { cert: readFileSync(certFile), key: readFileSync(keyFile) },
  (request, response) => void handle(request, response),
);
server.listen(Number(port), "127.0.0.1", () => console.log("listening"));
