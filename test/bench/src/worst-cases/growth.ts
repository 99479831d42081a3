import type { Result } from "./runner.ts";

/** The most that a cost may grow if the request is ten times as large. */
export const MAX_GROWTH = 20;

// Smaller costs are mostly noise, and memory that the process already had.
const MIN_CPU_MS = 20;
const MIN_MEBIBYTES = 20;

/** Returns the factors by which CPU time and memory grow between two runs of a case. */
export function getGrowth(small: Result, large: Result): { cpu: number; memory: number } {
  return {
    cpu: large.cpuMs / Math.max(small.cpuMs, MIN_CPU_MS),
    memory: large.addedMebibytes / Math.max(small.addedMebibytes, MIN_MEBIBYTES),
  };
}
