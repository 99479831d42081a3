import { defineConfig } from "@gatewright/server";
import sidecar from "./sidecar.ts";

export default defineConfig({
  webhooks: {
    "sidecar.example.com": {
      objectSelector: { matchLabels: { "example.com/ship-logs": "true" } },
      plugins: [sidecar()],
    },
  },
  metrics: { port: 9090 },
  deployment: {}, // keep the name if your project has one
});
