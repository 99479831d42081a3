import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compareCpu } from "../cpu/compare.ts";
import type { MeasureOptions } from "../cpu/measure.ts";
import { oneMutator, oneValidator } from "../cpu/scenarios.ts";
import type { Variant } from "../cpu/variants.ts";
import { startProgram } from "../server-process.ts";
import { getPeerFolder } from "./install.ts";
import { startPeprStore } from "./pepr-store.ts";

export const VALIDATOR_TITLE = "Comparison with other frameworks: one validator";
export const MUTATOR_TITLE = "Comparison with other frameworks: one mutator";

const PEPR_ROUNDS = 2;

const NOTE = `The other webhooks are in \`test/bench/peers\`. All servers use HTTP/1.1 over TLS and default garbage collector
settings. Gatewright logs each mutation, and the others log nothing: Pepr runs with \`LOG_LEVEL=warn\` instead of \`info\`.
controller-runtime uses a typed defaulter and validator, without a manager. Pepr only runs in the first ${PEPR_ROUNDS} rounds.
`;

/** Compares Gatewright with the installed peers, under full load. Returns Markdown tables. */
export async function benchPeers(tempFolder: string, options: MeasureOptions): Promise<string> {
  const kubeconfig = join(tempFolder, "pepr-kubeconfig");
  using _store = await startPeprStore(kubeconfig);
  const peers = [createControllerRuntimeVariant(), createPeprVariant(kubeconfig)];
  return [
    await compareCpu(VALIDATOR_TITLE, oneValidator, peers, options),
    await compareCpu(MUTATOR_TITLE, oneMutator, peers, options),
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
    // Pepr's reviews take longer, so this is already more CPU time than Gatewright's warm-up.
    warmUpReviews: 10_000,
    maxRounds: PEPR_ROUNDS,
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
