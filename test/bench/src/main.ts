/** Runs the benchmarks. `npm run bench -- --help` shows the options. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { dirname, join, parse, resolve } from "node:path";
import { parseArgs } from "node:util";
import { benchApiServer } from "./api-server.ts";
import { createCertificate } from "./certificate.ts";
import { benchEveryday, type EverydayResults } from "./cpu/everyday.ts";
import { benchCpu, benchFeatures } from "./cpu/sections.ts";
import { benchExampleServer } from "./example-server.ts";
import { buildCommit, REPOSITORY } from "./other-checkout.ts";
import { installPeers, installToolPeers } from "./peers/install.ts";
import { benchPeers, createControllerRuntimeVariant, drawComparison, type PeerResults } from "./peers/peers.ts";
import { benchPromises } from "./promises.ts";
import { benchRollout } from "./rollout.ts";
import { cores } from "./server-process.ts";
import { benchStartup } from "./start.ts";
import { benchOverload } from "./stress/overload.ts";
import { benchRecovery } from "./stress/recovery.ts";
import { soak } from "./stress/soak.ts";
import { benchWaitingPlugin } from "./stress/waiting-plugin.ts";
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
  waiting: "throughput of a plugin that awaits 20 ms",
  recovery: "throughput before and after one slow review",
  promises: "promises per review",
  example: "peak memory of the example server",
  overload: "load shedding and probes under overload",
  "api-server": "latency through a real kube-apiserver",
  tools: "CPU time and peak memory of --help, review, types, doctor and PluginTester; requires GNU time",
};

type Section = keyof typeof SECTIONS;

/** The results of the two sections that the chart shows. */
interface ChartResults {
  peers?: PeerResults;
  everyday?: EverydayResults;
}

const sectionHelp = Object.entries(SECTIONS).map(([name, description]) => `  ${name.padEnd(18)}${description}`);

const help = `npm run bench -- [--against COMMIT] [--peers] [--only SECTIONS] [--job REGEXP] [--rounds N] [--seconds N] [--out FILE]

Runs the servers on one core, with load from another. Builds are cached in ~/.cache/gatewright/bench.
  --against COMMIT  also measures the packages of this commit, in startup, cpu, everyday, rollout, recovery, example and tools
  --peers           adds the peers section, which requires Go. Together with the everyday section, it draws
                    test/bench/benchmark.svg (or an SVG next to --out). Adds conftest and json-schema-to-typescript to the
                    tools section, which requires micromamba. With --only tools, it does nothing else
  --only SECTIONS   runs only these sections, such as cpu,recovery (default: all except peers)
  --job REGEXP      runs only these jobs of the tools section, such as review-1000 or "help|types.*"
  --rounds N        measured rounds; new processes are warmed up after every three (default 6)
  --seconds N       approximate seconds of load in each round (default 4)
  --no-warm-up      skips the warm-up before measuring CPU time; only useful for testing the benchmark itself
  --out FILE        where to write (default test/bench/RESULTS.md, or .cache/benchmark.md with --only or --no-warm-up)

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
  // Only --soak measures this table, so keep the published one.
  const soakTable = outputFile === RESULTS_FILE ? /\n### Soak.*/s.exec(readFileSync(outputFile, "utf8"))?.[0] : "";
  const folder = mkdtempSync(join(tmpdir(), "gatewright-bench-"));
  try {
    const charted: ChartResults = {};
    const runners = createRunners(folder, rounds, seconds, charted);
    mkdirSync(dirname(outputFile), { recursive: true });
    let markdown = formatHeading(rounds);
    for (const section of selected) {
      markdown += `\n${await runners[section]()}`;
      // Write each section right away, so that a later failure doesn't lose it.
      writeFileSync(outputFile, markdown + (soakTable ?? ""));
    }
    log(`written to ${outputFile}`);
    if (values.peers && charted.peers && charted.everyday) {
      writeFileSync(getChartFile(), drawComparison(charted.peers, charted.everyday));
      log(`chart written to ${getChartFile()}`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function createRunners(
  folder: string,
  rounds: number,
  seconds: number,
  charted: ChartResults,
): Record<Section, () => Promise<string>> {
  const certificate = createCertificate(folder);
  const other = values.against === undefined ? undefined : buildCommit(values.against);
  const options = { certificate, rounds, seconds, warmUp: values["warm-up"], log };
  return {
    startup: () => benchStartup(other, certificate, rounds * 2, log),
    cpu: () => benchCpu(other, options),
    async peers() {
      charted.peers = await benchPeers(folder, options);
      return charted.peers.markdown;
    },
    async everyday() {
      charted.everyday = await benchEveryday(other, values.peers ? [createControllerRuntimeVariant()] : [], options);
      return charted.everyday.markdown;
    },
    features: () => benchFeatures(options),
    rollout: () => benchRollout(other, certificate, rounds, log),
    waiting: () => benchWaitingPlugin(certificate, { rounds, seconds }, log),
    recovery: () => benchRecovery(other, certificate, log),
    promises: () => benchPromises(certificate),
    // As in `cpu`, take one sample of peak memory for every three rounds.
    example: () => benchExampleServer(other, folder, Math.ceil(rounds / 3), log),
    overload: () => benchOverload(certificate, log),
    "api-server": () => benchApiServer(certificate, rounds, log),
    tools: () => benchTools(folder, { other, peers: values.peers, filter: values.job, rounds, log }),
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
  // A partial run must not replace the published results.
  const isComplete = values.only === undefined && values.job === undefined && values["warm-up"];
  return isComplete ? RESULTS_FILE : join(REPOSITORY, ".cache/benchmark.md");
}

function getChartFile(): string {
  const outputFile = getOutputFile();
  const { dir, name } = parse(outputFile);
  return outputFile === RESULTS_FILE ? join(REPOSITORY, "test/bench/benchmark.svg") : join(dir, `${name}.svg`);
}

function log(line: string): void {
  console.error(line);
}

function formatHeading(rounds: number): string {
  const pinning = cores === undefined ? "not pinned" : "server on core 0, load on core 1";
  const flags = [`--rounds ${rounds}`, `--seconds ${values.seconds}`];
  if (values.against !== undefined) flags.push(`--against ${values.against}`);
  if (values.peers) flags.push("--peers");
  if (values.only !== undefined) flags.push(`--only ${values.only}`);
  if (values.job !== undefined) flags.push(`--job "${values.job}"`);
  if (!values["warm-up"]) flags.push("--no-warm-up");
  return `# Benchmarks

Generated by \`npm run bench -- ${flags.join(" ")}\` on ${new Date().toISOString().slice(0, 10)}: Node ${process.versions.node},
${cpus().length} cores (${pinning}), load by autocannon. All values are medians of ${rounds} rounds, with the range in
parentheses. A ratio compares two servers in the same round. Next to CPU times, peak memory is the peak RSS of the same
processes, with one sample for every three rounds.
`;
}
