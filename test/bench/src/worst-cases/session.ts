/** Prepares what both the full run and the sample in `test:all` need. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseQuantity } from "@gatewright/core";
import { createCertificate } from "../certificate.ts";
import { REPOSITORY } from "../other-checkout.ts";
import { type Case, createCases } from "./cases.ts";
import { findFields } from "./find-fields.ts";
import { Runner } from "./runner.ts";

export interface Session {
  readonly cases: ReadonlyMap<string, Case>;
  readonly runner: Runner;
  /** The memory limit and the heap, as text. */
  readonly memory: string;
  close(): Promise<void>;
}

interface Resources {
  readonly limits: { readonly memory: string };
}

/** @param memoryLimit - a quantity such as `768Mi` (default: the limit of the generated manifests) */
export async function openSession(memoryLimit?: string): Promise<Session> {
  // The CLI exports only its command.
  const { MEASURED_RESOURCES, getHeapMebibytes } = (await import(
    join(REPOSITORY, "tools/cli/src/manifests/resources.ts")
  )) as { MEASURED_RESOURCES: Resources; getHeapMebibytes: (resources: Resources) => number };
  const memory = memoryLimit ?? MEASURED_RESOURCES.limits.memory;
  const limitBytes = parseQuantity(memory);
  if (limitBytes === undefined) throw new Error(`"${memory}" is not a memory limit, such as 768Mi.`);
  const heapMebibytes = getHeapMebibytes({ limits: { memory } });

  // This is both a collector that accepts all traces, and a registry without images.
  const server = createServer((request, response) => {
    request.resume().on("end", () => response.writeHead(request.url === "/v1/traces" ? 200 : 404).end());
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const receiver = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const cases = createCases(await findFields(receiver));
  const folder = mkdtempSync(join(tmpdir(), "gatewright-worst-cases-"));
  const runner = new Runner({ certificate: createCertificate(folder), receiver, heapMebibytes }, limitBytes / 2 ** 20);
  return {
    cases,
    runner,
    memory: `a memory limit of ${memory} and a heap of ${heapMebibytes} MiB`,
    async close() {
      await runner.stop();
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    },
  };
}
