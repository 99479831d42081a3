import type { ObjectReview, ReviewReport } from "@gatewright/simulator/manifests";
import { formatName, listProblems, type Problem } from "./list-problems.ts";

/**
 * Formats a review report as JUnit XML with a test case for each object. A denied object is a failure, and an unknown
 * result is an error. Warnings are in the output of the test case, and what isn't checked is skipped.
 */
export function formatJunit(report: Omit<ReviewReport, "notes">): string {
  const { objects, unchecked, skippedPlugins = [], errors } = report;
  const count = (result: ObjectReview["result"]) => objects.filter((object) => object.result === result).length;
  const total = objects.length + errors.length + unchecked.length + skippedPlugins.length;
  const counts = `tests="${total}" failures="${count("denied")}" errors="${count("unknown") + errors.length}"`;
  const fileErrors = errors.map((error) => {
    const problems = listProblems({ errors: [error] });
    return formatTestCase(error.place.file, error.place.file, "error", problems);
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="gatewright review" ${counts}>`,
    `  <testsuite name="gatewright review" ${counts}>`,
    ...fileErrors,
    ...objects.map((object) =>
      formatTestCase(
        object.place.file,
        formatName(object),
        object.result === "denied" ? "failure" : "error",
        listProblems({ objects: [object] }),
      ),
    ),
    ...unchecked.map(({ name, message, place }) => {
      const [file, title, reason] = [place.file, `objects of ${name}`, `not checked: ${message}`].map(escapeXml);
      return `    <testcase classname="${file}" name="${title}" file="${file}"><skipped message="${reason}"/></testcase>`;
    }),
    ...skippedPlugins.map(
      (plugin) =>
        `    <testcase classname="plugins" name="${escapeXml(plugin)}"><skipped message="--skip"/></testcase>`,
    ),
    "  </testsuite>",
    "</testsuites>",
    "",
  ].join("\n");
}

/** @param errorTag - the element for problems with the level `error` */
function formatTestCase(
  path: string,
  name: string,
  errorTag: "failure" | "error",
  problems: readonly Problem[],
): string {
  const errors = problems.filter(({ level }) => level === "error");
  const nonErrors = problems.filter(({ level }) => level !== "error");
  const file = escapeXml(path);
  return [
    `    <testcase classname="${file}" name="${escapeXml(name)}" file="${file}">`,
    ...(errors.length === 0
      ? []
      : [`<${errorTag} message="${escapeXml(errors[0]?.text ?? "")}">${formatLines(errors)}</${errorTag}>`]),
    ...(nonErrors.length === 0 ? [] : [`<system-out>${formatLines(nonErrors)}</system-out>`]),
    "</testcase>",
  ].join("");
}

function formatLines(problems: readonly Problem[]): string {
  const lines = problems.map(
    ({ plugin, text, place }) => `${place.file}:${place.line}:${place.column} ${plugin}: ${text}`,
  );
  return escapeXml(lines.join("\n"));
}

/** Matches the characters that XML 1.0 doesn't allow, even as entities. */
const FORBIDDEN_CHARACTERS = /[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "\n": "&#10;",
  "\r": "&#13;",
  "\t": "&#9;",
};

/**
 * Escapes text for an XML element or attribute, and removes characters that XML 1.0 forbids. Also escapes `##[`, so
 * that CI systems don't interpret the text as a logging command.
 */
function escapeXml(text: string): string {
  return text
    .replaceAll(FORBIDDEN_CHARACTERS, "")
    .replaceAll(/[&<>"\n\r\t]/g, (character) => ENTITIES[character] ?? "")
    .replaceAll(/(##\w*)\[/g, "$1&#91;");
}
