import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type MeasureOptions, measure, type Result } from "../cpu/measure.ts";
import { formatResults } from "../cpu/report.ts";
import { oneMutator, oneValidator } from "../cpu/scenarios.ts";
import { createGatewrightVariant, type Variant } from "../cpu/variants.ts";
import { reviewSizes } from "../reviews.ts";
import { startProgram } from "../server-process.ts";
import { median } from "../statistics.ts";
import { drawChart, type Panel } from "./chart.ts";
import { getPeerFolder } from "./install.ts";
import { startPeprStore } from "./pepr-store.ts";

const NOTE = `The other webhooks are in \`test/bench/peers\`. All servers use HTTP/1.1 over TLS and default garbage collector
settings, and none logs each request: Pepr runs with \`LOG_LEVEL=warn\` instead of its default, \`info\`.
controller-runtime uses a typed defaulter and validator, without a manager.
`;

/** Compares Gatewright with the installed peers, and writes the chart. Returns Markdown tables. */
export async function benchPeers(tempFolder: string, chartFile: string, options: MeasureOptions): Promise<string> {
  const kubeconfig = join(tempFolder, "pepr-kubeconfig");
  using _store = await startPeprStore(kubeconfig);
  const variants = [createGatewrightVariant(), createControllerRuntimeVariant(), createPeprVariant(kubeconfig)];
  const validate = await measure(oneValidator, variants, options);
  const mutate = await measure(oneMutator, variants, options);
  const names = variants.map(({ name }) => name);
  writeFileSync(chartFile, drawChart(names, [toPanels("Validate", validate), toPanels("Mutate", mutate)]));
  options.log(`chart written to ${chartFile}`);
  return [
    formatResults("Comparison with other frameworks: one validator", validate),
    formatResults("Comparison with other frameworks: one mutator", mutate),
    NOTE,
  ].join("\n");
}

export function createControllerRuntimeVariant(): Variant {
  const folder = getPeerFolder("controller-runtime");
  const version = /controller-runtime v(\S+)/.exec(readFileSync(join(folder, "go.mod"), "utf8"))?.[1];
  const name = `controller-runtime ${version}`;
  return {
    name,
    // Go has no JIT compiler, so only the heap needs to settle.
    warmUpReviews: 2_000,
    // Encoding a typed Pod always adds its status.
    extraChanges: [{ op: "add", path: "/status", value: {} }],
    start: ({ certFile, port }) =>
      startProgram(
        name,
        [join(folder, "webhook"), `-cert-dir=${dirname(certFile)}`, `-port=${port}`],
        port,
        "listening",
      ),
  };
}

function createPeprVariant(kubeconfig: string): Variant {
  const folder = getPeerFolder("pepr");
  const { dependencies } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const name = `Pepr ${dependencies.pepr}`;
  return {
    name,
    // Pepr's reviews take longer, so this is about as much CPU time as Gatewright's warm-up.
    warmUpReviews: 10_000,
    // Pepr records the result of each mutation in an annotation.
    extraChanges: [{ op: "add", path: "/metadata/annotations", value: { "bench.pepr.dev/pods": "succeeded" } }],
    start({ certFile, keyFile, port, hashSeed }) {
      const env = {
        ...process.env,
        KUBECONFIG: kubeconfig,
        LOG_LEVEL: "warn",
        NODE_ENV: "production",
        PEPR_API_PATH: "pods.gatewright.dev",
        SSL_CERT_PATH: certFile,
        SSL_KEY_PATH: keyFile,
      };
      const args = [`--hash-seed=${hashSeed}`, join(folder, "webhook.cjs"), String(port)];
      return startProgram(name, [process.execPath, ...args], port, "listening", { env });
    },
  };
}

function toPanels(phase: string, results: readonly Result[]): Panel[] {
  const cpuPanels = reviewSizes.map(({ name }) => ({
    title: `${phase} ${name}: CPU time`,
    values: results.map(({ microseconds }) => median(microseconds[name] ?? []) / 1_000),
    format: (value: number) => `${value.toFixed(value < 1 ? 2 : 1)} ms`,
  }));
  const memoryPanel = {
    title: `${phase}: peak memory`,
    values: results.map(({ megabytes }) => median(megabytes)),
    format: (value: number) => `${value.toFixed(0)} MB`,
  };
  return [...cpuPanels, memoryPanel];
}
