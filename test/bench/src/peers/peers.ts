import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { EverydayResults } from "../cpu/everyday.ts";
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
settings. Gatewright logs each mutation, and the others log nothing: Pepr runs with \`LOG_LEVEL=warn\` instead of \`info\`.
controller-runtime uses a typed defaulter and validator, without a manager.
`;

export interface PeerResults {
  readonly markdown: string;
  readonly validate: readonly Result[];
  readonly mutate: readonly Result[];
}

/** Compares Gatewright with the installed peers, under full load. */
export async function benchPeers(tempFolder: string, options: MeasureOptions): Promise<PeerResults> {
  const kubeconfig = join(tempFolder, "pepr-kubeconfig");
  using _store = await startPeprStore(kubeconfig);
  const variants = [createGatewrightVariant(), createControllerRuntimeVariant(), createPeprVariant(kubeconfig)];
  const validate = await measure(oneValidator, variants, options);
  const mutate = await measure(oneMutator, variants, options);
  const markdown = [
    formatResults("Comparison with other frameworks: one validator", validate),
    formatResults("Comparison with other frameworks: one mutator", mutate),
    NOTE,
  ].join("\n");
  return { markdown, validate, mutate };
}

/** Draws the README's chart as SVG. Both results must be from the same run. */
export function drawComparison({ validate, mutate }: PeerResults, everyday: EverydayResults): string {
  const names = validate.map(({ variant }) => variant.name);
  const everydayPanels = ["Validate", "Mutate"].map((phase) => ({
    title: `${phase} 4 KB: CPU time`,
    values: names
      .map((name) => everyday.getMilliseconds(phase, name))
      .map((samples) => (samples.length === 0 ? undefined : median(samples))),
    format: formatMilliseconds,
  }));
  return drawChart(names, [
    { load: "Ten reviews a second", panels: everydayPanels },
    { load: "Full load", panels: toPanels("Validate", validate) },
    { load: "Full load", panels: toPanels("Mutate", mutate) },
  ]);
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
    format: formatMilliseconds,
  }));
  const memoryPanel = {
    title: `${phase}: peak memory`,
    values: results.map(({ megabytes }) => median(megabytes)),
    format: (value: number) => `${value.toFixed(0)} MB`,
  };
  return [...cpuPanels, memoryPanel];
}

function formatMilliseconds(value: number): string {
  return `${value.toFixed(value < 1 ? 2 : 1)} ms`;
}
