import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { getPeerFolder } from "../peers/install.ts";
import { writeDoctorInput } from "./doctor-input.ts";
import type { Measurement } from "./measure-process.ts";
import { writeConfig, writePod, writeReviewInput } from "./review-input.ts";
import { writeTesterSuite } from "./tester-suite.ts";
import { writeTypesInput } from "./types-input.ts";

export interface Run {
  readonly command: readonly string[];
  /** Returns whether the process did the whole job. One that fails early would look fast. */
  isComplete(measurement: Measurement): boolean;
}

export interface PreparedJob {
  /** Returns the run of a built checkout. */
  toRun(checkout: string): Run | Promise<Run>;
  readonly peer?: Run & { readonly name: string };
}

export interface Job {
  readonly name: string;
  /** How often each tool runs in a round. Single runs of a short job vary by more than a tenth. @default 1 */
  readonly runsPerRound?: number;
  /** Writes the input into an empty folder, in which the commands then run. */
  prepare(folder: string): PreparedJob;
}

export const JOBS: readonly Job[] = [
  { name: "help", prepare: prepareHelp },
  { name: "review-pod", runsPerRound: 5, prepare: preparePodReview },
  { name: "manifests", runsPerRound: 5, prepare: prepareManifests },
  ...createJobs("review", [10, 1000, 10_000], prepareReview),
  ...createJobs("types", [1, 10, 100], prepareTypes),
  ...createJobs("doctor", [20, 200], prepareDoctor),
  ...createJobs("tester", [40, 400], prepareTester),
];

function createJobs(name: string, sizes: number[], prepare: (folder: string, size: number) => PreparedJob): Job[] {
  return sizes.map((size) => ({ name: `${name}-${size}`, prepare: (folder) => prepare(folder, size) }));
}

export function toCommand(checkout: string, ...args: string[]): string[] {
  return [process.execPath, join(checkout, "tools/cli/dist/main.js"), ...args];
}

function prepareHelp(): PreparedJob {
  return {
    toRun: (checkout) => ({ command: toCommand(checkout, "--help"), isComplete: ({ exitCode }) => exitCode === 0 }),
  };
}

function preparePodReview(folder: string): PreparedJob {
  writeConfig(folder);
  writePod(folder);
  return {
    toRun: (checkout) => ({
      command: toCommand(checkout, "review", "pod.yaml"),
      isComplete: ({ stdout }) => stdout.includes("1 object: 1 denied"),
    }),
  };
}

function prepareManifests(folder: string): PreparedJob {
  writeConfig(folder);
  return {
    toRun: (checkout) => ({
      command: toCommand(checkout, "manifests"),
      isComplete: ({ exitCode, stdout }) => exitCode === 0 && stdout.includes("kind: Deployment"),
    }),
  };
}

function prepareReview(folder: string, count: number): PreparedJob {
  const violations = writeReviewInput(folder, count);
  const conftest = getPeerFolder("conftest");
  return {
    toRun: (checkout) => ({
      command: toCommand(checkout, "review", "manifests"),
      isComplete: ({ stdout }) => stdout.includes(`${count} objects: ${violations} denied`),
    }),
    peer: {
      name: "conftest",
      command: [join(conftest, "env/bin/conftest"), "test", "--policy", join(conftest, "policy.rego"), "manifests"],
      isComplete: ({ stdout }) => new Set(stdout.match(/\w+\/[\w-]+(?=: )/g)).size === violations,
    },
  };
}

function prepareTypes(folder: string, count: number): PreparedJob {
  writeTypesInput(join(folder, "crds"), count);
  const isComplete = ({ stdout }: Measurement) => stdout.match(/^export interface Widget\d+V1 /gm)?.length === count;
  const script = join(getPeerFolder("json-schema-to-typescript"), "generate.mjs");
  return {
    toRun: (checkout) => ({ command: toCommand(checkout, "types", "crds"), isComplete }),
    peer: { name: "json-schema-to-typescript", command: [process.execPath, script, "crds"], isComplete },
  };
}

function prepareDoctor(folder: string, webhooks: number): PreparedJob {
  return {
    toRun: async (checkout) => ({
      command: toCommand(checkout, ...(await writeDoctorInput(folder, webhooks))),
      isComplete: ({ stdout }) => stdout.includes(`${webhooks} webhooks`),
    }),
  };
}

function prepareTester(folder: string, cases: number): PreparedJob {
  return {
    // Each checkout needs its own folder, because the suite imports that checkout's packages.
    toRun: async (checkout) => ({
      command: [process.execPath, ...(await writeTesterSuite(await mkdtemp(join(folder, "suite-")), cases, checkout))],
      isComplete: ({ exitCode }) => exitCode === 0,
    }),
  };
}
