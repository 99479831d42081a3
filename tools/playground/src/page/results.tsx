import { Diff, Findings, JsonPatch, MarkedYaml, ResultIcon, resultNames, shorten } from "@gatewright/ui";
import type { Issue, ObjectResult, SandboxResponse } from "../messages.ts";
import type { State } from "../state.ts";
import { DocsLink } from "./navigation.tsx";

/** Moves the cursor to a line of an editor. */
export type GoTo = (source: Issue["source"], line: number) => void;

const ISSUE_SUMMARIES = {
  manifest: "The manifest has an error",
  existing: "The existing objects have an error",
  code: "The plugin has an error",
  config: "The configuration has an error",
  review: "The review failed",
};

/** What a link to a line calls each editor, where that differs from the source. */
const EDITOR_NAMES: Partial<Record<Issue["source"], string>> = { code: "plugin", existing: "existing objects" };

const MAX_ISSUES = 20;

/** Counts warnings, and findings that are not enforced. */
const countWarnings = (objects: readonly ObjectResult[]) =>
  objects.flatMap(({ findings }) => findings).filter(({ kind, enforcement }) => kind === "warning" || enforcement)
    .length;

const getResultName = ({ result, uncheckedReason }: ObjectResult) =>
  uncheckedReason ? "Not checked" : resultNames[result];

/** Returns the result in a few words, such as `2 denied, 1 allowed`. */
export function summarize({ issues: [issue], objects }: SandboxResponse): string {
  if (issue !== undefined) return ISSUE_SUMMARIES[issue.source];
  const [first] = objects;
  if (first === undefined) return "The manifest is empty";
  const count = countWarnings(objects);
  const warnings = count === 0 ? "" : `, ${count} warning${count === 1 ? "" : "s"}`;
  if (objects.length === 1) return `${getResultName(first)}: ${shorten(first.title)}${warnings}`;
  const groups = Object.entries(Object.groupBy(objects, getResultName));
  return groups.map(([name, group]) => `${group?.length} ${name.toLowerCase()}`).join(", ") + warnings;
}

/**
 * Shows the icon of the worst result. "Not checked" appears only if no object was checked, or if the webhook excluded
 * an object that the user may expect a policy to cover.
 */
export function SummaryIcon({
  response: { issues, objects },
}: {
  response: Pick<SandboxResponse, "issues" | "objects">;
}) {
  const hasResult = (wanted: ObjectResult["result"]) => objects.some(({ result }) => result === wanted);
  if (hasResult("denied")) return <ResultIcon result="denied" />;
  if (hasResult("error") || issues.length > 0) return <ResultIcon result="error" />;
  if (countWarnings(objects) > 0) {
    return (
      <span class="icon error" role="img" aria-label="Warning">
        !
      </span>
    );
  }
  if (hasResult("changed")) return <ResultIcon result="changed" />;
  const isNothingChecked = objects.every(({ uncheckedReason }) => uncheckedReason);
  if (isNothingChecked || objects.some(({ isExcluded }) => isExcluded)) {
    return (
      <span class="icon unchecked" role="img" aria-label="Not checked">
        –
      </span>
    );
  }
  return <ResultIcon result="allowed" />;
}

/** Shows each error code in a text as a link to its page. */
const linkCodes = (text: string) =>
  text
    .split(/\b(GW_[A-Z_]+)/)
    .map((part, index) => (index % 2 === 1 ? <DocsLink page={`errors/${part}.html`}>{part}</DocsLink> : part));

/** Returns the CSS class for a line of kubectl's output, whose errors and warnings have fixed prefixes. */
const getLineClass = (line: string) => /^(?:Error|Warning)/i.exec(line)?.[0].toLowerCase();

function Logs({ response: { logs = [] } }: { response: SandboxResponse }) {
  return logs.length === 0 ? null : (
    <section>
      <h3>Log</h3>
      <pre class="terminal">{logs.join("\n")}</pre>
    </section>
  );
}

function IssueList({ issues, goTo }: { issues: readonly Issue[]; goTo: GoTo }) {
  return (
    <ul class="findings">
      {issues.slice(0, MAX_ISSUES).map(({ source, message, line }) => (
        <li class="error">
          <p class="message">{shorten(message)}</p>
          {line && (
            <button type="button" class="field" onClick={() => goTo(source, line)}>
              Line {line} of the {EDITOR_NAMES[source] ?? source}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

const EXISTING_NOTES = {
  UPDATE:
    "This object exists on the Cluster tab, so the request is an update of that copy. Fields that the manifest omits, such as labels, can keep their values from there.",
  DELETE:
    "This object exists on the Cluster tab, and that copy decides: a deletion reviews the stored object, and the manifest only names it.",
};

function Details({ object, goTo }: { object: ObjectResult; goTo: GoTo }) {
  const { findings, lines, diffs, existing } = object;
  const getFinding = (field: string) => findings.find((finding) => finding.field === field);
  const codeLine = findings.find((finding) => finding.codeLine)?.codeLine;
  const editField = (field: string) => {
    const { existingLine, manifestLine = 1 } = getFinding(field) ?? {};
    goTo(existingLine === undefined ? "manifest" : "existing", existingLine ?? manifestLine);
  };
  return (
    <>
      {existing && (
        <p class="notice existing">
          {EXISTING_NOTES[existing.operation]}
          <button type="button" onClick={() => goTo("existing", existing.line)}>
            Show the copy
          </button>
        </p>
      )}
      {object.uncheckedReason && <p>{shorten(object.uncheckedReason)}</p>}
      {object.exemption && <p>{shorten(object.exemption)}</p>}
      <Findings findings={findings.filter(({ field }) => !field)} />
      {codeLine && (
        <button type="button" onClick={() => goTo("code", codeLine)}>
          Go to line {codeLine} of the plugin
        </button>
      )}
      {lines.length > 0 && (
        <MarkedYaml
          lines={lines}
          findings={findings}
          findLineIndex={(field) => getFinding(field)?.lineIndex ?? 0}
          onEdit={editField}
        />
      )}
      {diffs.map(({ title, hunks, patch }) => (
        <>
          <h3>{title}</h3>
          <Diff hunks={hunks} />
          <h3>{title} as a JSON Patch</h3>
          <JsonPatch patch={patch} />
        </>
      ))}
    </>
  );
}

/** The output of kubectl, and the findings and changes for each object. */
export function Results({ response, state, goTo }: { response: SandboxResponse; state: State; goTo: GoTo }) {
  const { issues, objects, notes } = response;
  if (issues.length > 0) {
    return (
      <>
        <IssueList issues={issues} goTo={goTo} />
        <Logs response={response} />
      </>
    );
  }
  if (objects.length === 0) return <p>Paste a Pod, a Deployment or other objects into the manifest.</p>;
  return (
    <>
      <pre class="terminal">
        <div class="command">$ kubectl {state.command} -f manifest.yaml</div>
        {objects
          .flatMap(({ output }) => output)
          .map((line) => (
            <div class={getLineClass(line)}>{linkCodes(shorten(line))}</div>
          ))}
      </pre>
      {objects.map((object) => (
        <section>
          {objects.length > 1 && (
            <h3 class="object">
              <SummaryIcon response={{ issues, objects: [object] }} /> {shorten(object.title)}
            </h3>
          )}
          <Details object={object} goTo={goTo} />
        </section>
      ))}
      <Logs response={response} />
      <section class="limits">
        <h3>Playground limitations</h3>
        <ul>
          {notes.map((note) => (
            <li>{shorten(note)}</li>
          ))}
          <li>Your cluster also checks schemas, permissions and quotas, and can have other webhooks.</li>
        </ul>
      </section>
    </>
  );
}
