/** Options shared by several commands. */
import { DEFAULT_CONFIG } from "@gatewright/server/program";
import { InvalidArgumentError, Option } from "commander";

/** Creates `--config`. Before the command runs, `runGatewright` replaces the default with the file that it finds. */
export function configOption(): Option {
  return new Option("-c, --config <file>", "the configuration file").default("gatewright.yaml", DEFAULT_CONFIG);
}

/** Collects the values of a repeatable option. */
export const collect = (value: string, previous: readonly string[] = []): string[] => [...previous, value];

export function skipOption(): Option {
  return new Option("--skip <plugin>", "skip this plugin; may be repeated").argParser(collect);
}

/** The values of `--service`: each service's name, and a URL or the path of a mock. */
export type ServiceTargets = readonly (readonly [name: string, target: string])[];

export function serviceOption(): Option {
  return new Option(
    "--service <name=url|file>",
    "replace a service with a URL, which gets no credentials, or with a file whose default export is a mock; may be repeated",
  ).argParser((text, previous: ServiceTargets | undefined): ServiceTargets => {
    const [, name, target] = /^([^=:/]+)=(.+)$/.exec(text) ?? [];
    if (name !== undefined && target !== undefined) return [...(previous ?? []), [name, target]];
    throw new InvalidArgumentError("It must be NAME=URL or NAME=FILE, such as scanner=scanner.mock.ts.");
  });
}

export function failOnOption(): Option {
  return new Option("--fail-on <result>", "exit with code 1 if any object has this result or worse")
    .choices(["denied", "warning"])
    .default("denied");
}

export function excludeOption(): Option {
  return new Option(
    "--exclude <path>",
    "skip files, folders and URLs: old, k8s/*-test.yaml, github.com; may be repeated",
  ).argParser(collect);
}

/** Returns a parser for options whose value must be a whole number from `min` to `max`. */
export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (/^\d+$/.test(text) && number >= min && number <= max) return number;
    throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`);
  };
}
