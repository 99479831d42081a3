// Runs one plugin in a separate process, because Node.js reads NODE_EXTRA_CA_CERTS only at startup.
import { createServer } from "@gatewright/core";

const { options, file, config } = JSON.parse(process.argv[2] ?? "");
const { default: plugin } = await import(file);
const server = await createServer({ ...options, webhooks: { "a.example.com": { plugins: [plugin(config)] } } });
process.once("disconnect", () => process.exit());
process.send?.({ url: server.url, endpoints: server.endpoints });
