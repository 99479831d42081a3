/** A module that takes longer to evaluate than the watchdog allows a handler. */
import { setTimeout as delay } from "node:timers/promises";
import { compute } from "./cpu.ts";

async function initialize(): Promise<void> {
  await delay(1);
  compute(3_000);
}

if (import.meta.url.endsWith("topLevelAwait")) await initialize();
compute(3_000);
