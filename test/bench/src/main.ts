/** Runs the benchmarks. `npm run bench -- --help` shows the options. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { dirname, join, parse, resolve } from "node:path";
import { parseArgs } from "node:util";
import { benchApiServer } from "./api-server.ts";
import { createCertificate } from "./certificate.ts";
import { benchEveryday } from "./cpu/everyday.ts";
import { benchCpu, benchFeatures } from "./cpu/sections.ts";
import { benchExampleServer } from "./example-server.ts";
import { buildCommit, REPOSITORY } from "./other-checkout.ts";
import { drawComparison } from "./peers/comparison-chart.ts";
import { installPeers, installToolPeers } from "./peers/install.ts";
import { benchPeers, createControllerRuntimeVariant } from "./peers/peers.ts";
import { benchPromises } from "./promises.ts";
import { appendToSections, replaceSections } from "./results-file.ts";
import { benchRollout } from "./rollout.ts";
import { cores } from "./server-process.ts";
import { benchHangingService } from "./services/hanging-service.ts";
import { benchServiceCalls } from "./services/service-calls.ts";
import { benchStartup } from "./start.ts";
import { benchOverload } from "./stress/overload.ts";
import { benchRecovery } from "./stress/recovery.ts";
import { soak } from "./stress/soak.ts";
import { benchWaitingPlugin } from "./stress/waiting-plugin.ts";
import { benchLifecycle } from "./tools/lifecycle.ts";
import { benchTools } from "./tools/tools.ts";
import { benchWorstCases } from "./worst-cases/worst-cases.ts";

const RESULTS_FILE = join(REPOSITORY, "test/bench/RESULTS.md");

const SECTIONS = {
  startup: "startup time",
  cpu: "CPU time and peak memory of one validator, one mutator and five mutators",
  peers: "one validator and one mutator, compared with controller-runtime and Pepr",
  everyday: "CPU time at ten reviews a second, from a cold start; with --peers, also of controller-runtime",
  features: "the cost of the watchdog, idle plugins and the inspector",
  rollout: "CPU time of a write with 200 plugins, while another version's webhooks are registered",
  waiting: "throughput of a plugin that awaits 20 ms, with 100 and 300 clients",
  services: "CPU time of a call to a service, compared with plain fetch",
  "hanging-service": "memory, and the latency of another plugin, while a service hangs for a minute",
  recovery: "throughput before and after one slow review",
  promises: "promises per review",
  example: "peak memory of the example server",
  overload: "load shedding and probes under overload",
  "api-server": "latency through a real kube-apiserver",
  tools: "CPU time and peak memory of --help, review, manifests, types, doctor and PluginTester; requires GNU time",
  lifecycle: "CPU time, wall time and API calls of deploy --dry-run and uninstall; requires GNU time",
};

type Section = keyof typeof SECTIONS;

const sectionHelp = Object.entries(SECTIONS).map(([name, description]) => `  ${name.padEnd(18)}${description}`);

const help = `npm run bench -- [--against COMMIT] [--peers] [--only SECTIONS] [--job REGEXP] [--rounds N] [--seconds N] [--out FILE]

Runs the servers on one core, with load from another. Builds are cached in ~/.cache/gatewright/bench.
  --against COMMIT  also measures the packages of this commit, in startup, cpu, everyday, features, rollout, recovery,
                    example and tools
  --peers           adds the peers section, which requires Go. Adds conftest and json-schema-to-typescript to the tools
                    section, which requires micromamba. With --only tools, it does nothing else
  --only SECTIONS   runs only these sections, such as cpu,recovery (default: all except peers)
  --job REGEXP      runs only these jobs of the tools section, such as review-1000 or "help|types.*", or of the cpu
                    section: validate, mutate or five-mutators, or of the lifecycle section, such as uninstall-50
  --rounds N        measured rounds; with fewer than 5, an interval has less than 90 % confidence (default 6)
  --seconds N       approximate seconds of load for each server in each round (default 4)
  --no-warm-up      skips the warm-up before measuring CPU time; only useful for testing the benchmark itself
  --out FILE        the file whose tables are replaced (default test/bench/RESULTS.md, or .cache/benchmark.md with --only,
                    --job or --no-warm-up). Other tables are kept. If it has those of peers and everyday, the chart is
                    redrawn: test/bench/benchmark.svg, or an SVG next to FILE

Sections:
${sectionHelp.join("\n")}

npm run bench -- --soak [--reviews N]

Sends N reviews (default 1000000) to one server, while certificates are renewed, handlers are terminated and the API server
restarts. Fails if memory or open handles grow, or if a cache or a Lease stops.

npm run bench -- --worst-cases [--memory LIMIT] [--filter REGEXP] [--count N] [--case NAME] [--list]

Pads every field that a shipped plugin reads. Screens all cases at a hundredth of their size, and sends the most expensive
ones at full size, alone and several at once. Fails if the server doesn't respond, exits or exceeds its memory limit.
  --memory LIMIT    the container's memory limit, such as 768Mi (default: that of the manifests)
  --filter REGEXP   considers only the cases whose names match
  --count N         how many cases run alone at full size (default 80)
  --case NAME       runs only this case from a report, at full size; can be repeated
  --list            prints the names of the cases, and the plugins that read each field`;

const { values } = parseArgs({
  allowNegative: true,
  options: {
    help: { type: "boolean", default: false },
    soak: { type: "boolean", default: false },
    reviews: { type: "string", default: "1000000" },
    "worst-cases": { type: "boolean", default: false },
    memory: { type: "string" },
    filter: { type: "string" },
    count: { type: "string", default: "80" },
    case: { type: "string", multiple: true },
    list: { type: "boolean", default: false },
    against: { type: "string" },
    rounds: { type: "string", default: "6" },
    seconds: { type: "string", default: "4" },
    peers: { type: "boolean", default: false },
    only: { type: "string" },
    job: { type: "string" },
    "warm-up": { type: "boolean", default: true },
    out: { type: "string" },
  },
});
if (values.help) {
  console.log(help);
} else if (values.soak) {
  await soak(Number(values.reviews));
} else if (values["worst-cases"]) {
  const { memory, filter, case: names, list } = values;
  await benchWorstCases({ memory, filter, names, list, count: Number(values.count) }, log);
} else {
  await bench(Number(values.rounds), Number(values.seconds));
}

async function bench(rounds: number, seconds: number): Promise<void> {
  const selected = selectSections();
  // A failed installation should stop the run before it overwrites any results.
  if (selected.includes("peers")) installPeers(log);
  if (selected.includes("tools") && values.peers) installToolPeers(log);
  const outputFile = getOutputFile();
  const folder = mkdtempSync(join(tmpdir(), "gatewright-bench-"));
  try {
    const runners = createRunners(folder, rounds, seconds);
    for (const section of selected) {
      const markdown = appendToSections(await runners[section](), describeRun(section));
      console.log(markdown);
      // Write each section right away, so that a later failure doesn't lose it.
      writeResults(outputFile, markdown);
    }
    log(`written to ${outputFile}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function writeResults(file: string, markdown: string): void {
  const document = replaceSections(existsSync(file) ? readFileSync(file, "utf8") : "# Benchmarks\n", markdown);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, document);
  const chart = drawComparison(document);
  if (chart !== undefined) writeFileSync(getChartFile(file), chart);
}

function createRunners(folder: string, rounds: number, seconds: number): Record<Section, () => Promise<string>> {
  const certificate = createCertificate(folder);
  const other = values.against === undefined ? undefined : buildCommit(values.against);
  const options = { certificate, rounds, seconds, warmUp: values["warm-up"], log };
  return {
    startup: () => benchStartup(other, certificate, rounds * 2, log),
    cpu: () => benchCpu(other, values.job, options),
    peers: () => benchPeers(folder, options),
    everyday: () => benchEveryday(other, values.peers ? [createControllerRuntimeVariant()] : [], options),
    features: () => benchFeatures(other, options),
    rollout: () => benchRollout(other, certificate, rounds, log),
    waiting: () => benchWaitingPlugin(options),
    services: () => benchServiceCalls(options),
    "hanging-service": () => benchHangingService(certificate, log),
    recovery: () => benchRecovery(other, certificate, log),
    promises: () => benchPromises(certificate),
    // Peak memory varies less than CPU time, so fewer rounds are enough.
    example: () => benchExampleServer(other, folder, Math.ceil(rounds / 3), log),
    overload: () => benchOverload(certificate, log),
    "api-server": () => benchApiServer(certificate, rounds, log),
    tools: () => benchTools(folder, { other, peers: values.peers, filter: values.job, rounds, log }),
    // Each round of an uninstall first creates thousands of objects.
    lifecycle: () => benchLifecycle(folder, { filter: values.job, rounds: Math.ceil(rounds / 2), log }),
  };
}

function selectSections(): Section[] {
  const sections = Object.keys(SECTIONS) as Section[];
  const names: string[] = values.only?.split(",") ?? sections.filter((name) => name !== "peers");
  if (values.peers && values.only !== "tools") names.push("peers");
  const unknown = names.find((name) => !Object.hasOwn(SECTIONS, name));
  if (unknown !== undefined) throw new Error(`Unknown section "${unknown}". Choose from: ${sections.join(", ")}.`);
  return sections.filter((name) => names.includes(name));
}

function getOutputFile(): string {
  if (values.out !== undefined) return resolve(values.out);
  // A partial run is usually an experiment, so it only replaces published results on request.
  const isComplete = values.only === undefined && values.job === undefined && values["warm-up"];
  return isComplete ? RESULTS_FILE : join(REPOSITORY, ".cache/benchmark.md");
}

function getChartFile(outputFile: string): string {
  const { dir, name } = parse(outputFile);
  return outputFile === RESULTS_FILE ? join(REPOSITORY, "test/bench/benchmark.svg") : join(dir, `${name}.svg`);
}

function log(line: string): void {
  console.error(line);
}

/** Returns a sentence with the command that repeats a section, the date and the machine. */
function describeRun(section: Section): string {
  const pinning = cores === undefined ? "not pinned" : "server on core 0, load on core 1";
  const flags = [`--only ${section}`, `--rounds ${values.rounds}`, `--seconds ${values.seconds}`];
  if (values.against !== undefined) flags.push(`--against ${values.against}`);
  if (values.peers && (section === "everyday" || section === "tools")) flags.push("--peers");
  if (values.job !== undefined && ["cpu", "tools", "lifecycle"].includes(section)) flags.push(`--job "${values.job}"`);
  if (!values["warm-up"]) flags.push("--no-warm-up");
  return `Measured on ${new Date().toISOString().slice(0, 10)} with \`npm run bench -- ${flags.join(" ")}\`:
Node ${process.versions.node}, ${cpus().length} cores (${pinning}).`;
}
