import { defineConfig } from "@gatewright/server";
import injectSidecar from "./src/inject-sidecar.js";
import matchingNodes from "./src/matching-nodes.js";
import { requestLog } from "./src/request-log.js";
import requiredLabels from "./src/required-labels.js";

const container = {
  name: "log-shipper",
  image: "fluent/fluent-bit:4.0",
  // Requests default to the limits, so a Guaranteed Pod keeps its QoS class.
  resources: { limits: { cpu: "100m", memory: "64Mi" } },
  volumeMounts: [{ name: "logs", mountPath: "/logs" }],
};
const volume = { name: "logs", emptyDir: {} };

export default defineConfig({
  webhooks: {
    "policy.example.com": { plugins: [requiredLabels(), injectSidecar({ container, volume }), matchingNodes()] },
  },
  middleware: [requestLog],
  metrics: { port: 9090 },
  deployment: { name: "custom-webhook" },
});
