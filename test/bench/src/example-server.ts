import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { createClients } from "./load.ts";
import { formatTable } from "./markdown.ts";
import { type OtherCheckout, REPOSITORY } from "./other-checkout.ts";
import { MUTATE_PATH, reviewSizes } from "./reviews.ts";
import { startProgram } from "./server-process.ts";
import { formatMedianAndRange } from "./statistics.ts";

const PORT = 19_458;

/** V8 grows the heap with the number of reviews, so all servers get the same number. */
const REVIEWS = 8_000;

/**
 * Measures the peak memory of the example server without a cluster. Returns a table in Markdown.
 *
 * @param cwd - the folder for the development certificate
 */
export async function benchExampleServer(
  other: OtherCheckout | undefined,
  cwd: string,
  rounds: number,
  log: (line: string) => void,
): Promise<string> {
  const variants = [
    { name: "example server", folder: REPOSITORY },
    ...(other === undefined ? [] : [{ name: `example server at ${other.name}`, folder: other.folder }]),
  ].map(({ name, folder }) => ({
    name,
    args: getArguments(folder),
    afterStartup: [] as number[],
    afterLoad: [] as number[],
  }));
  const options = { cwd, env: { ...process.env, PORT: String(PORT), INIT_CWD: cwd } };
  for (let round = 1; round <= rounds; round++) {
    log(`example server: round ${round} of ${rounds}`);
    for (const { name, args, afterStartup, afterLoad } of variants) {
      const server = await startProgram(name, [process.execPath, ...args], PORT, "Press Ctrl-C to stop.", options);
      try {
        afterStartup.push(server.peakMegabytes());
        using clients = createClients(`https://127.0.0.1:${PORT}${MUTATE_PATH}`);
        for (const { body } of reviewSizes) await clients.send(body, { reviews: REVIEWS });
        afterLoad.push(server.peakMegabytes());
      } finally {
        await server.stop();
      }
    }
  }
  return formatTable(
    "Peak memory of the example server without a cluster",
    ["Server", "MB after startup", `MB after ${REVIEWS} reviews of each size`],
    variants.map(({ name, afterStartup, afterLoad }) => [
      name,
      formatMedianAndRange(afterStartup, 0),
      formatMedianAndRange(afterLoad, 0),
    ]),
  );
}

function getArguments(checkout: string): string[] {
  const main = join(checkout, "examples/server/dist/main.js");
  // Pass --no-cluster only if it's supported. In older commits, the example never starts a cluster.
  const help = execFileSync(process.execPath, [main, "--help"], { encoding: "utf8" });
  return help.includes("--no-cluster") ? [main, "--no-cluster"] : [main];
}
