import { styleText } from "node:util";
import { formatDenial } from "@gatewright/core/review";
import { listChangingPlugins, type RecordedReview } from "@gatewright/inspector";
import { oneLine } from "../terminal/escape.ts";

const SYMBOLS = {
  allowed: { text: "✓", colour: "green" },
  changed: { text: "~", colour: "yellow" },
  denied: { text: "✕", colour: "red" },
  error: { text: "!", colour: "magenta" },
} as const;

/** Maximum number of patch operations that are printed for a review. */
const MAX_CHANGES = 3;

/** Formats a review as lines for the terminal: the request, and the findings, changes and log lines of the plugins. */
export function formatReview(review: RecordedReview, colours: boolean): string {
  const style = (format: Parameters<typeof styleText>[0], part: string) =>
    colours ? styleText(format, part, { validateStream: false }) : part;
  const { text, colour } = SYMBOLS[review.result];
  const summary = `${style(colour, text)} ${oneLine(formatRequest(review))}`;
  const time = style("dim", `${Math.max(1, Math.round(review.milliseconds))} ms`);
  const [firstDetail = "", ...otherDetails] = listDetails(review).map(oneLine);
  const line = [summary, firstDetail, time].filter(Boolean).join("   ");
  return [line, ...otherDetails.map((detail) => `    ${detail}`), ""].join("\n");
}

function formatRequest({ request }: RecordedReview): string {
  const { operation, resource, subResource, namespace, name, userInfo } = request;
  const { generateName } = request.object?.metadata ?? {};
  // Check the type, because mutating webhooks receive objects that the API server hasn't validated yet.
  const prefix = typeof generateName === "string" ? generateName : "";
  // Show a request without a name as a pattern, such as `web-*` for a generated name.
  const objectName = [namespace, name || `${prefix}*`].filter(Boolean).join("/");
  const resourceName = [resource.resource, subResource].filter(Boolean).join("/");
  return `${operation} ${resourceName} ${objectName} by ${userInfo.username}`;
}

function listDetails(review: RecordedReview): string[] {
  const { findings, patch, plugins } = review;
  const details = findings.map((finding) =>
    // Unenforced findings skip `formatDenial`, because their message already includes the field.
    finding.enforcement === undefined
      ? `${finding.plugin}: ${formatDenial(finding)}`
      : `${finding.plugin} (not enforced): ${finding.message}`,
  );
  if (patch.length > 0) {
    const changes = patch.slice(0, MAX_CHANGES).map(({ op, path }) => `${op} ${path}`);
    if (patch.length > MAX_CHANGES) changes.push("…");
    details.push(`${listChangingPlugins(review).join(", ")}: ${changes.join(", ")}`);
  }
  const logLines = plugins.flatMap(({ name, log }) => log.map(({ level, message }) => `${name} ${level}: ${message}`));
  return [...details, ...logLines];
}
