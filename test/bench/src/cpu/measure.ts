import type { Certificate } from "../certificate.ts";
import { type Clients, createClients } from "../load.ts";
import { moveToLoadCore, type ServerProcess } from "../server-process.ts";
import { checkServer } from "./check-server.ts";
import type { Scenario } from "./scenarios.ts";
import type { Variant } from "./variants.ts";

export interface MeasureOptions {
  readonly certificate: Certificate;
  /** How many processes of each server are measured. */
  readonly rounds: number;
  /** The seconds of measured load for each process, divided among the loads. */
  readonly seconds: number;
  readonly warmUp: boolean;
  readonly log: (line: string) => void;
}

export interface Load {
  readonly name: string;
  readonly body: string;
  readonly clients: number;
  /** How long one server gets the load before it's the next one's turn. */
  readonly turnSeconds: number;
}

export interface Turn {
  readonly reviews: number;
  readonly seconds: number;
  readonly serverCpuSeconds: number;
  readonly loadCpuSeconds: number;
}

export interface Result {
  readonly variant: Variant;
  /** The turns of each round, keyed by the name of the load. */
  readonly turns: Record<string, Turn[][]>;
  /** Peak RSS in each round. */
  readonly megabytes: number[];
}

/** A running server of one variant. */
interface Target {
  readonly server: ServerProcess;
  readonly url: string;
  readonly result: Result;
}

export const FIRST_PORT = 19_443;

/** The share of additional turns that is discarded, while the heap and the JIT compiler adapt to a new load. */
const SETTLING_SHARE = 0.25;

/**
 * Measures servers under full load. Each round starts new processes, because two processes of one program differ in
 * speed. Within a round, the servers take short turns, because a machine's speed keeps changing.
 */
export async function measure(
  scenario: Scenario,
  variants: readonly Variant[],
  loads: readonly Load[],
  options: MeasureOptions,
): Promise<Result[]> {
  const { certificate, rounds, log } = options;
  const results = variants.map((variant): Result => ({ variant, turns: {}, megabytes: [] }));
  using _core = moveToLoadCore();
  for (let round = 1; round <= rounds; round++) {
    const participants = results.filter(({ variant }) => round <= (variant.maxRounds ?? rounds));
    log(
      `${scenario.title}, round ${round} of ${rounds}: ${participants.map(({ variant }) => variant.name).join(", ")}`,
    );
    // Start them together, because V8 shrinks the heap of a process that waits for the others.
    const starting = participants.map(({ variant }, index) =>
      variant.start({ ...certificate, scenario, port: FIRST_PORT + index, hashSeed: round }),
    );
    try {
      const targets = (await Promise.all(starting)).map((server, index) => ({
        server,
        url: `https://127.0.0.1:${server.port}/${scenario.phase}/pods.gatewright.dev?timeout=10s`,
        result: participants[index] as Result,
      }));
      for (const { url, result } of targets) await checkServer(url, result.variant, scenario);
      if (options.warmUp) await Promise.all(targets.map((target) => warmUp(target, loads[0] as Load)));
      for (const load of loads) await takeTurns(targets, load, options.seconds / loads.length);
      for (const { result, server } of targets) result.megabytes.push(server.peakMegabytes());
    } finally {
      await Promise.allSettled(starting.map(async (server) => (await server).stop()));
    }
  }
  return results;
}

async function warmUp({ url, result }: Target, load: Load): Promise<void> {
  using clients = createClients(url, load.clients);
  await clients.send(load.body, { reviews: result.variant.warmUpReviews });
}

/** Sends each server the load for this many seconds, and adds a round of turns to its result. */
async function takeTurns(targets: readonly Target[], load: Load, seconds: number): Promise<void> {
  using connected = new DisposableStack();
  const players = targets.map((target) => ({
    ...target,
    clients: connected.use(createClients(target.url, load.clients)),
    turns: [] as Turn[],
  }));
  const measuredTurns = Math.ceil(seconds / load.turnSeconds);
  for (let turn = 0; turn < measuredTurns * (1 + SETTLING_SHARE); turn++) {
    // Alternate the order, so that no server always follows the same one.
    for (const { server, clients, turns } of turn % 2 === 0 ? players : players.toReversed()) {
      turns.push(await measureTurn(server, clients, load));
    }
  }
  for (const { result, turns } of players) (result.turns[load.name] ??= []).push(turns.slice(-measuredTurns));
}

async function measureTurn(server: ServerProcess, clients: Clients, { body, turnSeconds }: Load): Promise<Turn> {
  const serverCpuBefore = server.cpuSeconds();
  const loadCpuBefore = process.cpuUsage();
  const startedAt = performance.now();
  const reviews = await clients.send(body, { seconds: turnSeconds });
  const seconds = (performance.now() - startedAt) / 1_000;
  const { user, system } = process.cpuUsage(loadCpuBefore);
  const serverCpuSeconds = server.cpuSeconds() - serverCpuBefore;
  return { reviews, seconds, serverCpuSeconds, loadCpuSeconds: (user + system) / 1e6 };
}

/** Returns one value for each turn of each round. */
export function getSamples({ turns }: Result, load: Load, getValue: (turn: Turn) => number): number[][] {
  return (turns[load.name] ?? []).map((round) => round.map(getValue));
}
