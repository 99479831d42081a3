import type { ObjectReview, Place, ReviewMessage, ReviewReport } from "@gatewright/simulator/manifests";
import type { Paint, Style } from "../../terminal/colors.ts";
import { oneLine } from "../../terminal/escape.ts";
import { formatName } from "./list-problems.ts";

const MARKS: Readonly<Record<ReviewMessage["kind"], readonly [mark: string, style: Style]>> = {
  denial: ["✕", "error"],
  warning: ["!", "warning"],
  change: ["~", "heading"],
  unknown: ["?", "error"],
};

/** Maximum number of notes in a text report. Further notes are only counted: `and 3 more notes`. */
const MAX_NOTES = 5;

/** Formats a review report as text for people: a line for each message, and a summary. */
export function formatText(report: ReviewReport, paint: Paint): string {
  const { objects, unchecked, skippedPlugins = [], errors } = report;
  const lines = formatObjects(objects, paint);
  for (const { name, message, place, level } of unchecked) {
    const mark = level === "warning" ? paint("warning", "!") : paint("faint", "note");
    lines.push(`${mark} ${formatPlace(place)}  ${paint("heading", oneLine(name))}  not checked: ${oneLine(message)}`);
  }
  const formatNote = (text: string) => `${paint("faint", "note")}  ${text}`;
  for (const { place, message } of errors) {
    lines.push(`${paint("error", "?")} ${formatPlace(place)}  ${oneLine(message)}`);
  }
  if (errors.length > 0) lines.push(formatNote("to skip files that you don't apply, use --exclude PATH"));
  for (const plugin of skippedPlugins) lines.push(formatNote(`${plugin} was skipped (--skip)`));
  for (const notes of [describeSkippedWebhooks(objects), report.notes]) {
    for (const note of notes.slice(0, MAX_NOTES)) lines.push(formatNote(oneLine(note)));
    if (notes.length > MAX_NOTES) lines.push(`      and ${notes.length - MAX_NOTES} more notes`);
  }
  return [...lines, formatSummary(report, paint), ""].join("\n");
}

function formatObjects(objects: readonly ObjectReview[], paint: Paint): string[] {
  const lines: string[] = [];
  // Collapse identical `unknown` messages, because one missing resource can cause the same message for every object.
  const unknownLines = new Map<string, { line: string; duplicates: number }>();
  for (const object of objects) {
    for (const message of object.messages) {
      const line = formatMessage(object, message, paint);
      if (message.kind !== "unknown") {
        lines.push(line);
        continue;
      }
      const key = `${message.plugin} ${message.message}`;
      const existing = unknownLines.get(key);
      if (existing === undefined) unknownLines.set(key, { line, duplicates: 0 });
      else existing.duplicates++;
    }
    for (const line of object.diff ?? []) {
      lines.push(`    ${paint(line.startsWith("-") ? "error" : "good", oneLine(line))}`);
    }
  }
  for (const { line, duplicates } of unknownLines.values()) {
    lines.push(duplicates === 0 ? line : `${line} (and ${duplicates} more)`);
  }
  return lines;
}

/** Returns one note for all objects that a webhook skips for the same reason. */
function describeSkippedWebhooks(objects: readonly ObjectReview[]): string[] {
  const skips = objects.flatMap((object) => (object.skippedWebhooks ?? []).map((skip) => ({ ...skip, object })));
  const groups = Map.groupBy(skips, ({ webhook, reason }) => `${webhook} ${reason}`);
  return [...groups.values()].flatMap(([first, ...otherSkips]) => {
    if (first === undefined) return [];
    const more = otherSkips.length > 0 ? ` and ${otherSkips.length} more` : "";
    return `webhook ${first.webhook} was skipped for ${formatName(first.object)}${more}: ${first.reason}`;
  });
}

function formatPlace({ file, line, column }: Place): string {
  return `${oneLine(file)}:${line}:${column}`;
}

function formatMessage(
  object: ObjectReview,
  { kind, plugin, enforcement, message, place, service }: ReviewMessage,
  paint: Paint,
): string {
  const isEnforced = enforcement === "enforce";
  const [mark, style] = isEnforced || service !== undefined ? MARKS[kind] : MARKS.warning;
  const pluginLabel = isEnforced ? plugin : `${plugin} (enforcement: ${enforcement})`;
  const objectLabel = paint("heading", oneLine(formatName(object)));
  const heading = `${paint(style, mark)} ${formatPlace(place)}  ${objectLabel}  ${pluginLabel}`;
  // These messages start with a verb, such as "changes", so they continue the line after the plugin's name.
  if (kind === "change" || kind === "unknown") return `${heading} ${oneLine(message)}`;
  const prefix = !isEnforced && kind === "denial" ? "would deny: " : "";
  return `${heading}\n    ${prefix}${oneLine(message)}`;
}

function formatSummary({ objects, unchecked, errors }: ReviewReport, paint: Paint): string {
  const errorCount = errors.length;
  if (objects.length + errorCount === 0) return "0 objects: nothing was reviewed";
  const count = (result: ObjectReview["result"]) => objects.filter((object) => object.result === result).length;
  const warningCount = objects.flatMap(({ messages }) => messages).filter(isWarning).length;
  const withChangedPods = objects.filter(({ messages }) =>
    messages.some(({ kind, ofPods, enforcement }) => kind === "change" && ofPods && enforcement === "enforce"),
  ).length;
  const chartCount = unchecked.filter(({ level }) => level === "note").length;
  const counts = [
    [count("denied"), "denied", "error"],
    [count("changed"), "changed", "heading"],
    [count("unknown"), "unknown", "error"],
    [withChangedPods, "with changed Pods", "heading"],
    [errorCount, errorCount === 1 ? "error" : "errors", "error"],
    [warningCount, warningCount === 1 ? "warning" : "warnings", "warning"],
    [unchecked.length - chartCount, "with unchecked contents", "warning"],
    [chartCount, chartCount === 1 ? "chart not checked" : "charts not checked", "faint"],
  ] as const;
  const parts = counts
    .filter(([number]) => number > 0)
    .map(([number, label, style]) => paint(style, `${number} ${label}`));
  const total = `${objects.length} ${objects.length === 1 ? "object" : "objects"}`;
  return `${total}: ${parts.length === 0 ? "all allowed" : parts.join(", ")}`;
}

/** Returns whether `kubectl apply` would show a plugin's message to the user as a warning. */
export function isWarning({ kind, enforcement, service }: ReviewMessage): boolean {
  if (service !== undefined) return false;
  return enforcement === "warn" || (kind === "warning" && enforcement === "enforce");
}
