import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { RecordedPlugin, RecordedRead, RecordedReview } from "../src/recorded-review.ts";
import type { ReplayResult } from "../src/api.ts";
import { describeObject } from "./model.ts";
import { ExplainReview, Replay } from "./replay.tsx";
import { Findings, formatClock, formatTime, ResultIcon, resultNames, shorten } from "@gatewright/ui";
import { toTestCases } from "./test-case.ts";
import { applyPatch } from "@gatewright/ui/yaml";
import { DiffView, YamlView } from "./yaml-view.tsx";

/** The time of each plugin as a part of the webhook's timeout. */
function Times({ review }: { review: RecordedReview }) {
  const { plugins, timeoutMs } = review;
  return (
    <section class="times">
      <h3>Duration per plugin, within the timeout of {formatTime(timeoutMs)}</h3>
      <dl>
        {plugins.map(({ name, milliseconds }) => (
          <>
            <dt>{name}</dt>
            <dd>
              <span class="bar">
                <span style={{ width: `${Math.min(100, (milliseconds / timeoutMs) * 100)}%` }} />
              </span>
              {formatTime(milliseconds)}
            </dd>
          </>
        ))}
      </dl>
    </section>
  );
}

/** The changes by the user and by the plugins. */
function Changes({ review }: { review: RecordedReview }) {
  const { request, patch } = review;
  const { object, oldObject } = request;
  const changed = useMemo(() => applyPatch(object, patch), [object, patch]);
  const isUpdate = object !== null && oldObject !== null;
  if (patch.length === 0 && !isUpdate) return <p class="none">The plugins changed nothing.</p>;
  return (
    <>
      {patch.length > 0 && (
        <>
          <h3>Changed by the plugins</h3>
          <DiffView before={object} after={changed} />
        </>
      )}
      {isUpdate && (
        <>
          <h3>Changed by {request.userInfo.username}</h3>
          <DiffView before={oldObject} after={object} />
        </>
      )}
    </>
  );
}

/** A call that has read from the cluster. The result can be large, and is rendered when it opens. */
function Read({ method, args, result }: RecordedRead) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>
        {method} {args.map((arg) => JSON.stringify(arg)).join(" ")}
      </summary>
      {isOpen && <YamlView value={result} />}
    </details>
  );
}

function PluginLog({ name, log, reads }: RecordedPlugin) {
  return (
    <>
      {log.map(({ level, message, fields }) => (
        <tr class={level}>
          <td>{level}</td>
          <td>{name}</td>
          <td>
            {shorten(message)} <code>{fields && shorten(JSON.stringify(fields))}</code>
          </td>
        </tr>
      ))}
      {reads.map((read) => (
        <tr class="debug">
          <td>read</td>
          <td>{name}</td>
          <td>
            <Read {...read} />
          </td>
        </tr>
      ))}
    </>
  );
}

function Log({ plugins }: { plugins: readonly RecordedPlugin[] }) {
  if (plugins.every(({ log, reads }) => log.length + reads.length === 0)) {
    return <p class="none">The plugins logged nothing, and read nothing from the cluster.</p>;
  }
  return (
    <table class="log">
      <thead class="hidden">
        <tr>
          <th>Level</th>
          <th>Plugin</th>
          <th>Message</th>
        </tr>
      </thead>
      <tbody>
        {plugins.map((plugin) => (
          <PluginLog {...plugin} />
        ))}
      </tbody>
    </table>
  );
}

/** Starts a download of the review, in the format that `gatewright review` reads. Returns the file's name. */
function downloadReview(review: RecordedReview): string {
  const { object, oldObject } = review.request;
  const name = (object ?? oldObject)?.metadata?.name ?? "review";
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([`${JSON.stringify(review)}\n`]));
  link.download = `${name.replaceAll(/[^\w.-]/g, "-")}.jsonl`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
  return link.download;
}

const tabNames = {
  object: "Object",
  changes: "Changes",
  review: "AdmissionReview",
  log: "Log",
  replay: "Edit and replay",
  explain: "Why not called?",
} as const;

type Tab = keyof typeof tabNames;

interface ReviewDetailsProps {
  review: RecordedReview;
  announce: (text: string) => void;
}

/** One review: the request, its result, and the plugins that decided it. */
export function ReviewDetails({ review, announce }: ReviewDetailsProps) {
  const [tab, setTab] = useState<Tab>("object");
  const [target, setTarget] = useState<{ field: string }>();
  const [replayed, setReplayed] = useState<ReplayResult>();
  const { request, findings, result } = review;
  const object = request.object ?? request.oldObject;
  const admissionReview = useMemo(
    () => ({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request }),
    [request],
  );
  const tabs = useRef<HTMLDivElement>(null);
  useEffect(() => setTarget(undefined), [review]);

  const onTabKey = (event: KeyboardEvent) => {
    const names = Object.keys(tabNames) as Tab[];
    const step = { ArrowRight: 1, ArrowLeft: names.length - 1 }[event.key];
    if (step === undefined) return;
    const next = names[(names.indexOf(tab) + step) % names.length] as Tab;
    setTab(next);
    tabs.current?.querySelector<HTMLElement>(`#tab-${next}`)?.focus();
  };
  const isEdited = tab === "replay" && replayed !== undefined;
  // The replay was a dry run, but the test need not be one.
  const copied = isEdited
    ? { ...replayed.after, request: { ...replayed.after.request, dryRun: request.dryRun ?? false } }
    : review;
  const copyTest = () =>
    navigator.clipboard.writeText(toTestCases(copied)).then(
      () => announce(`The test case${isEdited ? " of the edited request" : ""} was copied`),
      () => announce("The browser does not allow this page to copy"),
    );

  return (
    <>
      <header>
        <h2>
          <ResultIcon result={result} />
          <span>
            {request.operation} {describeObject(request)}
          </span>
        </h2>
        <div class="actions">
          <button type="button" onClick={() => void copyTest()}>
            Copy as test
          </button>
          <button type="button" onClick={() => announce(`The review was downloaded as ${downloadReview(review)}`)}>
            Copy as file
          </button>
        </div>
        <dl class="facts">
          <dt>Result</dt>
          <dd>
            {resultNames[result]} in {formatTime(review.milliseconds)}
            {request.dryRun && ", dry run"}
          </dd>
          <dt>User</dt>
          <dd>
            {request.userInfo.username} <small>{request.userInfo.groups?.join(", ")}</small>
          </dd>
          <dt>Webhook</dt>
          <dd>
            <code>{review.path}</code> at {formatClock(review.time)}
          </dd>
        </dl>
      </header>
      <Findings
        findings={findings}
        onField={(field) => {
          setTab("object");
          setTarget({ field });
        }}
      />
      {review.isShortened && (
        <p class="problem">
          The review was too large to record, so only the object names were kept. A replay would give a different
          result.
        </p>
      )}
      <Times review={review} />
      <div ref={tabs} class="tabs" role="tablist" aria-label="Review" onKeyDown={onTabKey}>
        {(Object.entries(tabNames) as [Tab, string][]).map(([id, name]) => (
          <button
            type="button"
            role="tab"
            id={`tab-${id}`}
            aria-selected={tab === id}
            aria-controls="panel"
            tabIndex={tab === id ? 0 : -1}
            onClick={() => setTab(id)}
          >
            {name}
          </button>
        ))}
      </div>
      <div id="panel" role="tabpanel" aria-labelledby={`tab-${tab}`}>
        {tab === "object" && <YamlView value={object} findings={findings} target={target} />}
        {tab === "changes" && <Changes review={review} />}
        {tab === "review" && <YamlView value={admissionReview} />}
        {tab === "log" && <Log plugins={review.plugins} />}
        {tab === "replay" && <Replay review={review} result={replayed} onResult={setReplayed} />}
        {tab === "explain" && <ExplainReview request={request} />}
      </div>
    </>
  );
}
