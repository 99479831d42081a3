import { defineConfig } from "@gatewright/server";
import requireTeam from "./plugins/require-team.ts";

export default defineConfig({
  webhooks: {
    "policies.example.com": { plugins: [requireTeam()] },
  },
  // For gatewright status and Prometheus.
  metrics: { port: 9090 },
  // The installation's name, namespace and image. The server creates its certificate and registers its webhooks.
  deployment: {},
});
