import { styleText } from "node:util";
import { formatDenial } from "@gatewright/core/review";
import type { RecordedReview } from "@gatewright/inspector";
import { oneLine } from "../terminal/output.ts";

const SYMBOLS = {
  allowed: { text: "✓", colour: "green" },
  changed: { text: "~", colour: "yellow" },
  denied: { text: "✕", colour: "red" },
  error: { text: "!", colour: "magenta" },
} as const;

/** Formats a review as lines for the terminal: the request, and the findings, changes and log lines of the plugins. */
export function formatReview(review: RecordedReview, colours: boolean): string {
  const { result, request, findings, patch, plugins, milliseconds } = review;
  const { text, colour } = SYMBOLS[result];
  const style = (format: Parameters<typeof styleText>[0], part: string) =>
    colours ? styleText(format, part, { validateStream: false }) : part;
  const { operation, resource, subResource, namespace, name, userInfo } = request;
  const { generateName } = request.object?.metadata ?? {};
  // The API server does not check the object before it calls mutating webhooks.
  const generated = typeof generateName === "string" ? generateName : "";
  const named = [namespace, name || `${generated}*`].filter(Boolean).join("/");
  const resourceName = [resource.resource, subResource].filter(Boolean).join("/");
  const details = findings.map((finding) =>
    // The message of a plugin that is not enforced already has the field.
    finding.enforcement === undefined
      ? `${finding.plugin}: ${formatDenial(finding)}`
      : `${finding.plugin} (not enforced): ${finding.message}`,
  );
  if (patch.length > 0) {
    const changes = patch.map(({ op, path }) => `${op} ${path}`);
    details.push([...changes.slice(0, 3), ...(changes.length > 3 ? ["…"] : [])].join(", "));
  }
  const log = plugins.flatMap(({ name: plugin, log: lines }) =>
    lines.map(({ level, message }) => `${plugin} ${level}: ${message}`),
  );
  const time = style("dim", `${Math.max(1, Math.round(milliseconds))} ms`);
  const head = `${operation} ${resourceName} ${named} by ${userInfo.username}`;
  const [first = "", ...more] = [...details, ...log].map(oneLine);
  const line = [`${style(colour, text)} ${oneLine(head)}`, first, time].filter(Boolean).join("   ");
  return [line, ...more.map((detail) => `    ${detail}`), ""].join("\n");
}
