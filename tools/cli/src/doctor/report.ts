import type { Paint } from "../terminal/colors.ts";
import { oneLine } from "../terminal/escape.ts";
import { wrap } from "../terminal/wrap.ts";
import { type Finding, joinExamples, type Location, type Severity, severities } from "./finding.ts";
import type { OutageRow } from "./outage/outage-report.ts";
import type { Inspection } from "./run-checks.ts";

/** Result of `gatewright doctor`: the findings, and notes about objects that could not be checked. */
export interface Report extends Inspection {
  /** Hints, and sentences about what could not be checked. */
  readonly notes: readonly string[];
  /** Number of findings below `--severity`. */
  readonly hidden: number;
}

const SEVERITY_STYLES = { error: "error", warning: "warning", info: "faint" } as const;

const CHECKED = [
  "The settings of the webhooks and policies, and the related objects that were available, for known problems.",
  "What an outage blocks, with sample requests from Kubernetes' own components and from administrators.",
];

/**
 * Formats the result of `gatewright doctor` as text for people.
 *
 * @param columns - width of the terminal; without it, lines are not wrapped
 */
export function formatReport(report: Report, paint: Paint, columns?: number): string {
  const groups = Map.groupBy(report.findings, ({ severity, id }) => `${severity} ${id}`);
  return [
    ...[...groups.values()].map((findings) => formatFindings(findings, paint, columns)),
    formatOutage(report.outage, paint, columns),
    formatList("Checked", CHECKED, paint, columns),
    formatList("Not checked", report.notChecked, paint, columns),
    formatSummary(report, paint, columns),
  ].join("\n");
}

/** Formats all findings of a check: the location of each problem, the advice, and the explanation. */
function formatFindings(findings: readonly Finding[], paint: Paint, columns: number | undefined): string {
  const problems = [...Map.groupBy(findings, ({ fix }) => fix)].map(([fix, group]) => {
    const lines = group.map(
      ({ where, what }) => `  ${wrap(oneLine(`${formatLocation(where)}${what}.`), columns, "    ")}\n`,
    );
    return `${lines.join("")}    ${wrap(oneLine(fix), columns, "    ")}\n`;
  });
  const { severity, id, why, source } = findings[0] as Finding;
  return `${paint(SEVERITY_STYLES[severity], severity.padEnd(7))} ${paint("heading", id)}
${problems.join("")}  ${wrap(why, columns, "  ")}
  ${paint("faint", wrap(source, columns, "  "))}
`;
}

/** Formats the location of a finding: `gatekeeper.yaml:12:3: `. Empty for objects of a cluster. */
function formatLocation({ file, line, column }: Location): string {
  if (file === undefined) return "";
  return line === undefined ? `${file}: ` : `${file}:${line}:${column}: `;
}

function formatOutage(rows: readonly OutageRow[], paint: Paint, columns: number | undefined): string {
  if (rows.length === 0) return "";
  const verdicts = {
    yes: paint("good", "yes   "),
    unless: paint("warning", "unless"),
    maybe: paint("warning", "maybe "),
    no: paint("error", "no    "),
  };
  // Align continuation lines with the titles, which follow the verdicts.
  const indentation = " ".repeat(10);
  const lines = rows.map(({ works, title, blockedBy }) => {
    const reasons = blockedBy.map(({ by, requests, only }) => {
      // This continues the verdict `unless`: "… there are objects in namespaces with team in (a) for webhook …".
      const condition = only === undefined ? "" : `there are ${only} for `;
      const text = `${condition}${by}: ${joinExamples(requests)}`;
      return `\n${indentation}${wrap(text, columns, indentation)}`;
    });
    return `  ${verdicts[works]}  ${wrap(title, columns, indentation)}${reasons.join("")}`;
  });
  return `${paint("heading", "Does this still work if all webhook servers are down?")}\n${lines.join("\n")}\n`;
}

function formatList(title: string, items: readonly string[], paint: Paint, columns: number | undefined): string {
  const lines = items.map((item) => `  - ${wrap(oneLine(item), columns, "    ")}\n`);
  return `${paint("heading", title)}\n${lines.join("")}`;
}

function formatSummary(
  { checked, findings, notes, hidden }: Report,
  paint: Paint,
  columns: number | undefined,
): string {
  const notesText = notes
    .map((note) => `${paint("faint", "note")}  ${wrap(oneLine(note), columns, " ".repeat(6))}\n`)
    .join("");
  const counts = severities.flatMap((severity) => {
    const count = findings.filter((finding) => finding.severity === severity).length;
    return count === 0 ? [] : [`${count} ${pluralizeSeverity(severity, count)}`];
  });
  const summary = counts.length === 0 ? "nothing found by these checks" : counts.join(", ");
  const hiddenHint = hidden === 0 ? "" : ` (${hidden} more with --severity info)`;
  const { webhooks, policies } = checked;
  const webhookCount = `${webhooks} ${webhooks === 1 ? "webhook" : "webhooks"}`;
  const policyCount = `${policies} ${policies === 1 ? "policy" : "policies"}`;
  return `${notesText}${webhookCount}, ${policyCount}: ${summary}${hiddenHint}\n`;
}

function pluralizeSeverity(severity: Severity, count: number): string {
  return severity === "info" || count === 1 ? severity : `${severity}s`;
}
