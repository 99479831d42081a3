import type { Certificate } from "../certificate.ts";
import { type Clients, createClients, type LoadLimit } from "../load.ts";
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
  /** Each server's share of one turn. */
  readonly turnSeconds: number;
  /**
   * Loads all servers at once, so that the kernel switches between them every few milliseconds. That's best for CPU
   * time, because a virtual machine's speed can change by a quarter within 0.1 s. Throughput needs a whole core.
   */
  readonly isConcurrent: boolean;
}

export interface Turn {
  readonly reviews: number;
  readonly seconds: number;
  readonly serverCpuSeconds: number;
  /** The CPU time of the load generator, for all servers that get their load at once. */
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

interface ConnectedTarget extends Target {
  readonly clients: Clients;
}

export const FIRST_PORT = 19_443;

/** The servers warm up in lockstep, because V8 shrinks the heap of a process that waits long for the others. */
const WARM_UP_STEPS = 20;

/** The share of additional turns that is discarded, while the heap and the JIT compiler adapt to a new load. */
const SETTLING_SHARE = 0.25;

/**
 * Measures servers under full load. Each round starts new processes, because two processes of one program differ in
 * speed. A round has many short turns, so that a median can leave out bursts of the JIT compiler.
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
    // Start them together, so that none is idle for longer than the others.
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
      for (const load of loads) {
        using stack = new DisposableStack();
        const connected = targets.map((target) => ({
          ...target,
          clients: stack.use(createClients(target.url, load.clients)),
        }));
        if (options.warmUp && load === loads[0]) await warmUp(connected, load);
        await measureLoad(connected, load, options.seconds / loads.length);
      }
      for (const { result, server } of targets) result.megabytes.push(server.peakMegabytes());
    } finally {
      await Promise.allSettled(starting.map(async (server) => (await server).stop()));
    }
  }
  return results;
}

async function warmUp(targets: readonly ConnectedTarget[], { body }: Load): Promise<void> {
  for (let step = 0; step < WARM_UP_STEPS; step++) {
    await Promise.all(
      targets.map(({ clients, result }) =>
        clients.send(body, { reviews: result.variant.warmUpReviews / WARM_UP_STEPS }),
      ),
    );
  }
}

/** Sends each server the load for this many seconds, and adds a round of turns to its result. */
async function measureLoad(targets: readonly ConnectedTarget[], load: Load, seconds: number): Promise<void> {
  const turns = new Map(targets.map((target) => [target, [] as Turn[]]));
  const groups = load.isConcurrent ? [targets] : targets.map((target) => [target]);
  const measuredTurns = Math.ceil(seconds / load.turnSeconds);
  for (let turn = 0; turn < measuredTurns * (1 + SETTLING_SHARE); turn++) {
    for (const group of groups) {
      const limit = { seconds: load.turnSeconds * group.length };
      await Promise.all(
        group.map(async (target) => turns.get(target)?.push(await measureTurn(target, load.body, limit))),
      );
    }
  }
  for (const [{ result }, round] of turns) (result.turns[load.name] ??= []).push(round.slice(-measuredTurns));
}

async function measureTurn({ server, clients }: ConnectedTarget, body: string, limit: LoadLimit): Promise<Turn> {
  const serverCpuBefore = server.cpuSeconds();
  const loadCpuBefore = process.cpuUsage();
  const startedAt = performance.now();
  const reviews = await clients.send(body, limit);
  const seconds = (performance.now() - startedAt) / 1_000;
  const { user, system } = process.cpuUsage(loadCpuBefore);
  const serverCpuSeconds = server.cpuSeconds() - serverCpuBefore;
  return { reviews, seconds, serverCpuSeconds, loadCpuSeconds: (user + system) / 1e6 };
}

/** Returns one value for each turn of each round. */
export function getSamples({ turns }: Result, load: Load, getValue: (turn: Turn) => number): number[][] {
  return (turns[load.name] ?? []).map((round) => round.map(getValue));
}
