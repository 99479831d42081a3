/** A page for each error code and each alert, because a person on call searches for these names. */
import { posix } from "node:path";
import { parseAllDocuments } from "yaml";
import { getTitle, type Page, runGatewright, toBlock } from "./page.ts";

interface Alert {
  alert: string;
  expr: string;
  for: string;
  labels: { severity: string };
  annotations: { summary: string };
}

/** What the documentation says about one error code or alert. */
interface Entry {
  name: string;
  source: string;
  text: string;
}

const FIRST_STEPS = `In a cluster, first run \`gatewright status\`, and read [the log](operations.md#logs).
If the webhooks block urgent work, [remove them](uninstalling.md#disabling-the-webhooks-in-an-emergency).`;

/** Errors of a running server that can block requests. */
const BLOCKING_ERRORS = /^GW_PLUGIN_(?:ERROR|TIMEOUT)$/;

/** Finds the sections and table rows of the documentation whose name matches a regular expression. */
function findEntries(documents: Page[], namePattern: string): Entry[] {
  // A heading such as `### GW_CLUSTER`, and the text up to the next heading or the end of the file.
  const section = new RegExp(`^#{2,} \`?(${namePattern})\`?\\n([^]*?)(?=^#{2,} |(?![^]))`, "gm");
  // A table row whose first cell is the name, in backticks.
  const row = new RegExp(`^\\| \`(${namePattern})\` \\|(.*)\\|$`, "gm");
  return documents
    .filter(({ source }) => source.startsWith("docs/"))
    .flatMap((page) =>
      [...page.markdown.matchAll(section), ...page.markdown.matchAll(row)].map(([, name = "", text = ""]) => {
        const file = posix.basename(page.source);
        // The text moves to another page, so its links to anchors need the name of the original file.
        const linked = text.trim().replaceAll("](#", `](${file}#`);
        // Add the final period that table cells omit.
        const sentences = linked.replace(/(?<![.:]|```)$/, ".");
        return {
          name,
          source: page.source,
          text: `${sentences}\n\nSee also: [${getTitle(page)}](${file}).`,
        };
      }),
    );
}

export function createErrorPages(documents: Page[]): Page[] {
  return findEntries(documents, "GW_[A-Z_]+").map(({ name, source, text }) => ({
    route: `errors/${name}`,
    source,
    markdown: `# ${name}\n\n${text}\n\n${BLOCKING_ERRORS.test(name) ? FIRST_STEPS : ""}`,
  }));
}

function readAlerts(): Alert[] {
  const manifests = runGatewright("manifests", "--config", "tools/site/src/alerts.gatewright.yaml");
  return parseAllDocuments(manifests)
    .map((document) => document.toJS())
    .find(({ kind }) => kind === "PrometheusRule").spec.groups[0].rules;
}

/** @throws Error if the documentation does not say what to do for an alert */
export function createAlertPages(documents: Page[]): Page[] {
  return readAlerts().map(({ alert, expr, for: duration, labels, annotations }) => {
    const [entry] = findEntries(documents, alert);
    if (entry === undefined) {
      throw new Error(`The alert ${alert} is not documented. Add a section or table row to docs/.`);
    }
    const markdown = [
      `# ${alert}`,
      // Show a template variable such as `{{ $labels.plugin }}` as `<plugin>`.
      annotations.summary.replaceAll(/\{\{ \$labels\.(\w+) \}\}/g, "`<$1>`"),
      `## What to do\n\n${FIRST_STEPS}\n\n${entry.text}`,
      "## Alerting rule",
      `The alert has the severity \`${labels.severity}\`. It fires when this query has a result for ${duration}:`,
      toBlock("text", expr),
    ].join("\n\n");
    return { route: `alerts/${alert}`, source: entry.source, markdown };
  });
}
