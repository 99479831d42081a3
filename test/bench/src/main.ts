/** Compares Gatewright with a bare `node:https` server. `npm run bench -- --help` shows the options. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { benchApiServer } from "./api-server.ts";
import { makeCertificate } from "./certificate.ts";
import { benchExampleServer } from "./example-server.ts";
import { benchDirect, listVariants } from "./http-benchmark.ts";
import { buildCommit } from "./other-checkout.ts";
import { benchOverload } from "./stress/overload.ts";
import { cores } from "./server-process.ts";
import { soak } from "./stress/soak.ts";
import { benchStart } from "./start.ts";
import { benchWaitingPlugin } from "./stress/waiting-plugin.ts";
import { countPromises } from "./promises.ts";

const help = `npm run bench -- [--against COMMIT] [--rounds N] [--seconds N] [--quick] [--no-api-server] [--out FILE]

Runs our server and a bare one on the same core, with load from another core, and writes the ratios.
  --against COMMIT  also runs the server of this commit beside the others, such as origin/main;
                    the build stays in ~/.cache/gatewright/bench
  --rounds N        rounds that count; after every three, new processes are warmed up (default 6)
  --seconds N       seconds of load in each round (default 8)
  --quick           leaves out idle plugins, the inspector, overload and the API server
  --no-api-server   leaves out what needs a real kube-apiserver
  --out FILE        where to write (default test/bench/RESULTS.md)

npm run bench -- --soak [--reviews N]

Sends N reviews (default 1000000) to one server, while certificates are renewed, handlers are terminated and the API server
restarts. Fails if memory or open handles grow, or if a cache or a Lease stops.`;

const { values } = parseArgs({
  allowNegative: true,
  options: {
    help: { type: "boolean", default: false },
    soak: { type: "boolean", default: false },
    reviews: { type: "string", default: "1000000" },
    against: { type: "string" },
    rounds: { type: "string", default: "6" },
    seconds: { type: "string", default: "8" },
    quick: { type: "boolean", default: false },
    "api-server": { type: "boolean", default: true },
    out: { type: "string", default: fileURLToPath(new URL("../RESULTS.md", import.meta.url)) },
  },
});
if (values.help) {
  console.log(help);
} else if (values.soak) {
  await soak(Number(values.reviews));
} else {
  await bench(Number(values.rounds), Number(values.seconds));
}

async function bench(rounds: number, seconds: number): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "gatewright-bench-"));
  const log = (line: string) => console.error(line);
  try {
    const certificate = makeCertificate(folder);
    const other = values.against === undefined ? undefined : buildCommit(values.against);
    const variants = listVariants(other, values.quick);
    const sections = [
      await benchStart(other, certificate, rounds * 2, log),
      await benchDirect(variants, certificate, { rounds, seconds }, log),
      await benchWaitingPlugin(certificate, { rounds, seconds }, log),
      await countPromises(certificate),
      await benchExampleServer(other, folder, Math.ceil(rounds / 3), log),
    ];
    if (!values.quick) sections.push(await benchOverload(certificate, log));
    if (!values.quick && values["api-server"]) sections.push(await benchApiServer(certificate, rounds, log));
    writeFileSync(values.out, `${heading(rounds)}\n${sections.join("\n")}\n`);
    log(`written to ${values.out}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function heading(rounds: number): string {
  const pinning = cores === undefined ? "not pinned" : "server on core 0, load on core 1";
  const against = values.against === undefined ? "" : `--against ${values.against} `;
  const flags = `${against}--rounds ${rounds} --seconds ${values.seconds}${values.quick ? " --quick" : ""}`;
  return `# Results

Written by \`npm run bench -- ${flags}\` on ${new Date().toISOString().slice(0, 10)}: Node ${process.versions.node},
${cpus().length} cores (${pinning}), load by autocannon. All values are medians of ${rounds} rounds, with the lowest and highest in
brackets. A ratio compares two servers in the same round.
`;
}
