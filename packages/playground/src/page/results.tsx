import { Diff, MarkedYaml } from "../../../inspector/page/marked-yaml.tsx";
import {
  Findings,
  ResultIcon,
  resultNames,
  shorten,
} from "../../../inspector/page/review-parts.tsx";
import type { Answer, Mistake, ObjectResult } from "../messages.ts";
import type { State } from "../state.ts";

/** Moves the cursor to a line of an editor. */
export type GoTo = (source: Mistake["source"], line: number) => void;

const SOURCES = {
  manifest: "The manifest has a mistake",
  existing: "The existing objects have a mistake",
  code: "The plugin has a mistake",
  config: "The configuration has a mistake",
  review: "The review has failed",
};

/** Returns the result in a few words, such as `2 denied, 1 allowed`. */
export function summarize({ mistakes: [mistake], objects }: Answer): string {
  if (mistake !== undefined) return SOURCES[mistake.source];
  const [first] = objects;
  if (first === undefined) return "The manifest is empty";
  if (objects.length === 1) return `${resultNames[first.result]}: ${shorten(first.title)}`;
  const groups = Object.entries(Object.groupBy(objects, ({ result }) => result));
  return groups.map(([result, all]) => `${all.length} ${result}`).join(", ");
}

/** Returns the worst result of all objects. */
export function getWorst({ mistakes, objects }: Answer): ObjectResult["result"] {
  if (mistakes.length > 0) return "error";
  const order = ["denied", "error", "changed"] as const;
  return order.find((one) => objects.some(({ result }) => result === one)) ?? "allowed";
}

function Details({ object, goTo }: { object: ObjectResult; goTo: GoTo }) {
  const { findings, lines, diffs } = object;
  const find = (field: string) => findings.find((one) => one.field === field);
  const codeLine = findings.find((one) => one.codeLine)?.codeLine;
  return (
    <>
      <Findings findings={findings.filter(({ field }) => !field)} />
      {codeLine && (
        <button type="button" onClick={() => goTo("code", codeLine)}>
          Go to line {codeLine} of the plugin
        </button>
      )}
      {lines.length > 0 && (
        <MarkedYaml
          {...{ lines, findings }}
          lineOf={(field) => find(field)?.lineIndex ?? 0}
          onEdit={(field) => goTo("manifest", find(field)?.manifestLine ?? 1)}
        />
      )}
      {diffs.map(({ title, hunks }) => (
        <>
          <h3>{title}</h3>
          <Diff hunks={hunks} />
        </>
      ))}
    </>
  );
}

/** The output of kubectl, and the findings and changes for each object. */
export function Results({ answer, state, goTo }: { answer: Answer; state: State; goTo: GoTo }) {
  const { mistakes, objects, notes } = answer;
  if (mistakes.length > 0) {
    return (
      <ul class="findings">
        {mistakes.slice(0, 20).map(({ source, message, line }) => (
          <li class="error">
            <p class="message">{shorten(message)}</p>
            {line && (
              <button type="button" class="field" onClick={() => goTo(source, line)}>
                Line {line} of the{" "}
                {{ code: "plugin", existing: "existing objects" }[source as string] ?? source}
              </button>
            )}
          </li>
        ))}
      </ul>
    );
  }
  if (objects.length === 0)
    return <p>Paste a Pod, a Deployment or other objects into the manifest.</p>;
  return (
    <>
      <pre class="terminal">
        <div class="command">$ kubectl {state.command} -f manifest.yaml</div>
        {objects
          .flatMap(({ output }) => output)
          .map((line) => (
            <div class={/^(?:Error|Warning)/i.exec(line)?.[0].toLowerCase()}>{shorten(line)}</div>
          ))}
      </pre>
      {objects.map((object) => (
        <section>
          {objects.length > 1 && (
            <h3 class="object">
              <ResultIcon result={object.result} /> {shorten(object.title)}
            </h3>
          )}
          <Details {...{ object, goTo }} />
        </section>
      ))}
      <section class="limits">
        <h3>What this page cannot know</h3>
        <ul>
          {notes.map((note) => (
            <li>{shorten(note)}</li>
          ))}
          <li>
            Your cluster also checks schemas, permissions and quotas, and can have other webhooks.
          </li>
        </ul>
      </section>
    </>
  );
}
