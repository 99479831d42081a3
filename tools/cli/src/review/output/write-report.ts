import { basename, dirname, relative, resolve } from "node:path";
import type { Place, ReviewReport } from "@gatewright/simulator/manifests";
import { InvalidArgumentError } from "commander";
import { writeFiles } from "../../files/write-files.ts";
import { createColors } from "../../terminal/colors.ts";
import { formatJson } from "../../terminal/escape.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { formatGithub } from "./format-github.ts";
import { formatJunit } from "./format-junit.ts";
import { formatSarif } from "./format-sarif.ts";
import { formatText } from "./format-text.ts";

type Format = "text" | "json" | "sarif" | "junit" | "github";

/** A parsed value of the option `--output`: the format of the report, and the file to write. */
export interface Output {
  readonly format: Format;
  /** @default standard output */
  readonly file: string | undefined;
}

const formatters: Readonly<Record<Format, (report: ReviewReport, terminal: Terminal) => string>> = {
  text: (report, terminal) => formatText(report, createColors(terminal)),
  json: formatJson,
  sarif: (report, terminal) => formatSarif(relativizePaths(report, terminal)),
  junit: (report, terminal) => formatJunit(relativizePaths(report, terminal)),
  github: (report, terminal) => formatGithub(relativizePaths(report, terminal)),
};

/** Parses a value of the option `--output`, such as `junit=report.xml`, and adds the result to the earlier values. */
export function parseOutput(value: string, earlier: readonly Output[] = []): Output[] {
  const [format = "", ...fileParts] = value.split("=");
  const file = fileParts.length === 0 ? undefined : fileParts.join("=");
  if (!Object.hasOwn(formatters, format) || file === "") {
    const names = Object.keys(formatters).join(", ");
    throw new InvalidArgumentError(`Expected FORMAT or FORMAT=FILE. The formats are ${names}.`);
  }
  if (file === undefined && earlier.some((output) => output.file === undefined)) {
    throw new InvalidArgumentError(
      `Only one format can go to standard output. Write the second one to a file: ${format}=FILE.`,
    );
  }
  return [...earlier, { format: format as Format, file }];
}

/**
 * Writes a review report in all formats that the user requested with the option `--output`.
 *
 * @throws CommandError if a file cannot be written
 */
export async function writeReport(terminal: Terminal, outputs: readonly Output[], report: ReviewReport): Promise<void> {
  await writeOutputs(terminal, outputs, (format) => formatters[format](report, terminal));
  const hasGithubOutput = outputs.some(({ format }) => format === "github");
  // Annotate by default in GitHub Actions. The runner also reads standard error, which leaves standard output intact.
  if (terminal.env["GITHUB_ACTIONS"] === "true" && !hasGithubOutput) {
    terminal.stderr.write(formatters.github(report, terminal));
  }
}

/** Writes the text of each requested format to its file, or to standard output. */
export async function writeOutputs(
  terminal: Terminal,
  outputs: readonly Output[],
  getText: (format: Format) => string,
): Promise<void> {
  const defaultOutput: Output = { format: "text", file: undefined };
  // Standard output gets the text report if no other format is written there.
  const hasStdout = outputs.some(({ file }) => file === undefined);
  for (const { format, file } of hasStdout ? outputs : [defaultOutput, ...outputs]) {
    const formatted = getText(format);
    if (file === undefined) terminal.stdout.write(formatted);
    else await writeFiles(terminal, dirname(file), new Map([[basename(file), formatted]]));
  }
}

/** Makes the paths in a review report relative to the root of the repository, because CI systems need such paths. */
function relativizePaths(report: ReviewReport, { cwd, env }: Terminal): ReviewReport {
  const root = env["GITHUB_WORKSPACE"] ?? env["CI_PROJECT_DIR"];
  if (root === undefined) return report;
  const relativize = (place: Place): Place => {
    const file = relative(root, resolve(cwd, place.file));
    // Standard input and files outside the repository have no such path.
    return place.file === "-" || file.startsWith("..") ? place : { ...place, file };
  };
  const objects = report.objects.map((object) => {
    const messages = object.messages.map((message) => ({ ...message, place: relativize(message.place) }));
    return { ...object, place: relativize(object.place), messages };
  });
  const errors = report.errors.map((error) => ({ ...error, place: relativize(error.place) }));
  const unchecked = report.unchecked.map((gap) => ({ ...gap, place: relativize(gap.place) }));
  return { ...report, objects, unchecked, errors };
}
