import { Findings, formatDuration, formatTimeOfDay, JsonPatch, ResultIcon, resultNames, shorten } from "@gatewright/ui";
import { applyPatch } from "@gatewright/ui/yaml";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type {
  RecordedPlugin,
  RecordedRead,
  RecordedReview,
  ShorteningReason,
} from "../../src/protocol/recorded-review.ts";
import { describeObject } from "../state/model.ts";
import { copyTestCases } from "../test-case/copy-test.ts";
import { ExplainReview } from "./explain.tsx";
import { Replay, useReplay } from "./replay.tsx";
import { DiffView, YamlView } from "./yaml-view.tsx";

/** Shows each plugin's duration as a fraction of the webhook's timeout. */
function PluginDurations({ review }: { review: RecordedReview }) {
  const { plugins, timeoutMs } = review;
  return (
    <section class="times">
      <h3>Duration per plugin, within the timeout of {formatDuration(timeoutMs)}</h3>
      <dl>
        {plugins.map(({ name, milliseconds }) => (
          <>
            <dt>{name}</dt>
            <dd>
              <span class="bar">
                <span style={{ width: `${Math.min(100, (milliseconds / timeoutMs) * 100)}%` }} />
              </span>
              {formatDuration(milliseconds)}
            </dd>
          </>
        ))}
      </dl>
    </section>
  );
}

/** Shows the changes by the plugins and, for an update, those by the user. */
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
          <h3>JSON Patch</h3>
          <JsonPatch patch={patch} />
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

/** Shows a cluster read. The result can be large, so it's rendered only when expanded. */
function ClusterRead({ method, args, result }: RecordedRead) {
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
            <ClusterRead {...read} />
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

/** Gives the browser time to start a download before its URL is revoked. */
const REVOKE_DELAY_MS = 1_000;

const toAdmissionReview = (request: RecordedReview["request"]) => ({
  apiVersion: "admission.k8s.io/v1",
  kind: "AdmissionReview",
  request,
});

/** Starts a download of an AdmissionReview, which `gatewright review` can read. Returns the file's name. */
function downloadReview(request: RecordedReview["request"]): string {
  const { object, oldObject } = request;
  const name = (object ?? oldObject)?.metadata?.name ?? "review";
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([`${JSON.stringify(toAdmissionReview(request))}\n`]));
  link.download = `${name.replaceAll(/[^\w.-]/g, "-")}.json`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_DELAY_MS);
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

function TabList({ selected, onSelect }: { selected: Tab; onSelect: (tab: Tab) => void }) {
  const list = useRef<HTMLDivElement>(null);
  const tabs = Object.keys(tabNames) as Tab[];
  const onKeyDown = (event: KeyboardEvent) => {
    // Go left by stepping right around the whole list, because `%` doesn't wrap a negative index.
    const step = { ArrowRight: 1, ArrowLeft: tabs.length - 1 }[event.key];
    if (step === undefined) return;
    const next = tabs[(tabs.indexOf(selected) + step) % tabs.length] as Tab;
    onSelect(next);
    list.current?.querySelector<HTMLElement>(`#tab-${next}`)?.focus();
  };
  return (
    <div ref={list} class="tabs" role="tablist" aria-label="Review" onKeyDown={onKeyDown}>
      {tabs.map((tab) => (
        <button
          type="button"
          role="tab"
          id={`tab-${tab}`}
          aria-selected={tab === selected}
          aria-controls="panel"
          tabIndex={tab === selected ? 0 : -1}
          onClick={() => onSelect(tab)}
        >
          {tabNames[tab]}
        </button>
      ))}
    </div>
  );
}

function Summary({ review }: { review: RecordedReview }) {
  const { request, result } = review;
  return (
    <dl class="facts">
      <dt>Result</dt>
      <dd>
        {resultNames[result]} in {formatDuration(review.milliseconds)}
        {request.dryRun && ", dry run"}
        {(result === "allowed" || result === "changed") && (
          <small class="verdict-note">
            This is the webhook's verdict. The API server may still have rejected the request, for example because of a
            quota or another webhook.
          </small>
        )}
      </dd>
      <dt>User</dt>
      <dd>
        {request.userInfo.username} <small>{request.userInfo.groups?.join(", ")}</small>
      </dd>
      <dt>Webhook</dt>
      <dd>
        {review.phase} <code title={review.path}>{review.webhook}</code> at {formatTimeOfDay(review.time)}
      </dd>
    </dl>
  );
}

const shorteningReasons: Readonly<Record<ShorteningReason, string>> = {
  size: "The review was too large to record",
  complexity: "The review was too large or too complex to remove its secrets",
  load: "Recording this review in full would have slowed the busy server down",
};

interface ReviewDetailsProps {
  review: RecordedReview;
  /** Says which other webhook denied the request, if one did. */
  requestDenial: string | undefined;
  /** Whether to start on the tab "Edit and replay". */
  opensDraft: boolean;
  announce: (text: string) => void;
}

/** Shows one review: the request, its result, and the plugins that decided it. */
export function ReviewDetails({ review, requestDenial, opensDraft, announce }: ReviewDetailsProps) {
  const [tab, setTab] = useState<Tab>(opensDraft ? "replay" : "object");
  // An object rather than a string, so that a second click on the same field scrolls to it again.
  const [scrollTarget, setScrollTarget] = useState<{ field: string }>();
  // Held here, so that its result survives a switch to another tab.
  const replay = useReplay(review);
  const [missingCases, setMissingCases] = useState<readonly string[]>([]);
  const { request, findings, result } = review;
  const object = request.object ?? request.oldObject;
  const admissionReview = useMemo(() => toAdmissionReview(request), [request]);
  useEffect(() => setScrollTarget(undefined), [review]);

  // The copies contain what's on screen, which is the draft only on its tab.
  const isEdited = tab === "replay" && replay.form.isEdited;
  const copyTest = async () => {
    const { isCopied, reasons } = await copyTestCases(isEdited ? replay.submit() : review);
    setMissingCases(reasons);
    announce(isCopied ? `The test case${isEdited ? " of the edited request" : ""} was copied` : "Nothing was copied");
  };
  const copyFile = async () => {
    const shown = isEdited ? await replay.getRequest() : request;
    const subject = isEdited ? "The edited request" : "The review";
    announce(shown ? `${subject} was downloaded as ${downloadReview(shown)}` : "Nothing was downloaded");
  };

  return (
    <>
      {requestDenial && <p class="problem">{requestDenial}. This is another call for that request.</p>}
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
          <button type="button" onClick={() => void copyFile()}>
            Copy as file
          </button>
        </div>
        <Summary review={review} />
      </header>
      {missingCases.length > 0 && (
        <p class="problem" role="alert">
          {missingCases.join("\n")}
        </p>
      )}
      <Findings
        findings={findings}
        onField={(field) => {
          setTab("object");
          setScrollTarget({ field });
        }}
      />
      {review.shortenedFor && (
        <p class="problem">
          {shorteningReasons[review.shortenedFor]}, so only the object names were kept. A replay would give a different
          result.
        </p>
      )}
      <PluginDurations review={review} />
      <TabList selected={tab} onSelect={setTab} />
      <div id="panel" role="tabpanel" aria-labelledby={`tab-${tab}`}>
        {tab === "object" && <YamlView value={object} findings={findings} target={scrollTarget} />}
        {tab === "changes" && <Changes review={review} />}
        {tab === "review" && <YamlView value={admissionReview} />}
        {tab === "log" && <Log plugins={review.plugins} />}
        {tab === "replay" && <Replay review={review} replay={replay} />}
        {tab === "explain" && <ExplainReview request={request} />}
      </div>
    </>
  );
}
