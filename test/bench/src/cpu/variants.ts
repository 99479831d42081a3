import type { Operation } from "fast-json-patch";
import type { Certificate } from "../certificate.ts";
import { compileServer } from "../other-checkout.ts";
import { type ServerProcess, startServer } from "../server-process.ts";
import type { Scenario } from "./scenarios.ts";

interface StartOptions extends Certificate {
  readonly scenario: Scenario;
  readonly port: number;
  readonly hashSeed: number;
}

/** A server to compare. */
export interface Variant {
  readonly name: string;
  readonly warmUpReviews: number;
  /** Limits the rounds of a server that takes long to measure, and is too far behind for precision to matter. */
  readonly maxRounds?: number;
  /** Changes that the framework adds to every mutation. */
  readonly extraChanges?: readonly Operation[];
  /** Marks the baseline, whose constant response can't deny a Pod. */
  readonly allowsEverything?: boolean;
  start(options: StartOptions): Promise<ServerProcess>;
}

/**
 * V8 optimizes some functions only after many thousands of calls, and until then a server needs up to 50 % more CPU
 * time. With a fixed duration instead, a slower server would still be compiling.
 */
export const WARM_UP_REVIEWS = 20_000;

export function createBareVariant(): Variant {
  return { ...createNodeVariant("bare node:https", compileServer("servers/bare-server.ts")), allowsEverything: true };
}

export function createGatewrightVariant(
  name = "Gatewright",
  options: { checkout?: string; feature?: string } = {},
): Variant {
  return createNodeVariant(name, compileServer("servers/gatewright-server.ts", options.checkout), options.feature);
}

function createNodeVariant(name: string, script: string, feature = ""): Variant {
  return {
    name,
    warmUpReviews: WARM_UP_REVIEWS,
    start: ({ certFile, keyFile, port, scenario, hashSeed }) =>
      startServer(name, script, [certFile, keyFile, String(port), scenario.id, feature], port, hashSeed),
  };
}
