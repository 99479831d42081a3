import { useEffect, useMemo, useState } from "preact/hooks";
import type { Issue, SandboxResponse } from "../messages.ts";
import { initialState } from "../state.ts";
import { getLink } from "./draft.ts";
import type { Mark } from "./editor.ts";
import { EnforcementSelect } from "./enforcement/enforcement-select.tsx";
import type { ExportProject } from "./export-project.tsx";
import { ConfigForm, Policies, RequestForm } from "./forms.tsx";
import { DocsLink, Examples, TABS, type Tab, TabPanel, Tabs } from "./navigation.tsx";
import type { OpenedLink } from "./open-link.ts";
import { Results, SummaryIcon, summarize } from "./results.tsx";
import { type Session, type SessionOptions, useSession } from "./session.ts";
import { TextEditor } from "./text-editor.tsx";

/** Loads the code of the Export tab when it opens. */
function LazyExportProject(props: Parameters<typeof ExportProject>[0]) {
  const [loaded, setLoaded] = useState<{ ExportProject: typeof ExportProject }>();
  useEffect(() => void import("./export-project.tsx").then(setLoaded), []);
  return loaded ? <loaded.ExportProject {...props} /> : null;
}

/** Returns the lines to highlight in one editor, for issues and for findings. */
function listMarks(response: SandboxResponse | undefined, source: Issue["source"]): Mark[] {
  const { issues = [], objects = [] } = response ?? {};
  const findingMarks = objects
    .flatMap(({ findings }) => findings)
    .map(({ manifestLine, existingLine, codeLine, kind, enforcement }) => ({
      line: { manifest: manifestLine, existing: existingLine, code: codeLine }[source as string],
      isWarning: kind === "warning" || enforcement !== undefined,
    }));
  const marks = [...issues.filter((issue) => issue.source === source), ...findingMarks];
  return marks.filter((mark) => Number.isInteger(mark.line)) as Mark[];
}

interface SourceEditorProps {
  session: Session;
  source: "manifest" | "existing" | "code";
  label: string;
}

function SourceEditor({ session, source, label }: SourceEditorProps) {
  const { state, response, hasWorker, target, change } = session;
  const marks = useMemo(() => listMarks(response, source), [response, source]);
  return (
    <TextEditor
      label={label}
      text={state[source]}
      marks={marks}
      mayLoad={hasWorker}
      language={source === "code" ? "typescript" : "yaml"}
      target={target?.source === source ? target : undefined}
      onChange={(text) => change({ [source]: text, ...(source === "code" && { runsCode: true }) })}
    />
  );
}

function PluginTab({ session }: { session: Session }) {
  const { state, isUntrusted, runsCode, plugin, codeEditorKey, change, trustCode } = session;
  return (
    <>
      {isUntrusted ? (
        <div class="notice">
          <p>
            This plugin came from a shared link and hasn't run yet. Read it before you run it. It cannot use the
            network.
          </p>
          <button type="button" class="primary" onClick={trustCode}>
            Run this plugin
          </button>
        </div>
      ) : (
        <label class="switch">
          <input type="checkbox" checked={runsCode} onChange={() => change({ runsCode: !runsCode })} />
          Run this plugin as I type <small>The page does not check types.</small>
        </label>
      )}
      <SourceEditor key={codeEditorKey} session={session} source="code" label="Plugin in TypeScript" />
      <small>
        <DocsLink page="docs/reference/plugins.html">Plugin API</DocsLink>
      </small>
      <ConfigForm schema={plugin?.schema} texts={state.config} onChange={(config) => change({ config })} />
    </>
  );
}

function ExportTab({ session }: { session: Session }) {
  const { state, runsCode, review, tab, goTo } = session;
  return (
    <>
      {!runsCode && state.code !== initialState.code && (
        <p class="notice">
          The project does not contain the plugin. To include the plugin, run it first.
          <button type="button" onClick={() => goTo("code", 1)}>
            Show the plugin
          </button>
        </p>
      )}
      {tab === "export" && <LazyExportProject review={review} link={getLink(state)} />}
    </>
  );
}

function Output({ session, opened }: { session: Session; opened: OpenedLink }) {
  const { state, isEdited, isUntrusted, runsCode, plugin, response, isReviewing, change, goTo } = session;
  const activePlugins = Object.keys(state.policies);
  if (runsCode) activePlugins.push(plugin?.name ?? "your plugin");
  return (
    <section class="output" aria-label="Result" aria-busy={isReviewing} tabIndex={0}>
      <header>
        <h2>
          {response && <SummaryIcon response={response} />}
          <span role="status">{response ? summarize(response) : "Reviewing…"}</span>
        </h2>
        <small>{activePlugins.length === 0 ? "No policy is selected." : `Policies: ${activePlugins.join(", ")}`}</small>
        <EnforcementSelect settings={state.webhook} onChange={(webhook) => change({ webhook })} />
      </header>
      {opened.problem && !isEdited && <p class="notice">{opened.problem}</p>}
      {isUntrusted && state.runsCode && <p class="notice">This result doesn't include the plugin from the link.</p>}
      {response && <Results response={response} state={state} goTo={goTo} />}
    </section>
  );
}

export function App(options: SessionOptions) {
  const { opened, isEmbedded } = options;
  const session = useSession(options);
  const { state, lastOptions, isEdited, entries, example, tab, setTab, change, openExample, discardEdits } = session;
  const tabs = (Object.keys(TABS) as Tab[]).filter((name) => !isEmbedded || name !== "export");
  const privacyNote = "Runs in your browser. Nothing is sent anywhere.";

  return (
    <div class={isEmbedded ? "playground embedded" : "playground"}>
      {!isEmbedded && (
        <header class="top">
          <h1>
            <a href="../">Gatewright</a> playground
          </h1>
          <p class="status connected">{privacyNote}</p>
          <Examples entries={Object.values(entries).flat()} selected={example} onSelect={openExample} />
        </header>
      )}
      <main>
        {isEmbedded && <h1 class="hidden">Gatewright playground</h1>}
        <section class="input" aria-label="Input">
          <Tabs tabs={tabs} selected={tab} onSelect={setTab} />
          <TabPanel tab="manifest" selected={tab}>
            <SourceEditor session={session} source="manifest" label="Manifest as YAML" />
          </TabPanel>
          <TabPanel tab="code" selected={tab}>
            <PluginTab session={session} />
          </TabPanel>
          <TabPanel tab="config" selected={tab}>
            <Policies state={state} change={change} catalog={entries.policies} lastOptions={lastOptions} />
          </TabPanel>
          <TabPanel tab="existing" selected={tab}>
            <RequestForm state={state} change={change} />
            <p>
              Existing objects{" "}
              <small>Plugins can read these objects. Applying one of them again counts as an update.</small>
            </p>
            <SourceEditor session={session} source="existing" label="Existing objects as YAML" />
          </TabPanel>
          <TabPanel tab="export" selected={tab}>
            <ExportTab session={session} />
          </TabPanel>
        </section>
        <Output session={session} opened={opened} />
      </main>
      {isEmbedded && (
        <footer>
          <small>{privacyNote}</small>
          <button type="button" disabled={!isEdited} onClick={discardEdits}>
            Reset the example
          </button>
          <a href={isEdited ? getLink(state) : location.pathname + location.hash} target="_blank">
            Open the full playground
          </a>
        </footer>
      )}
    </div>
  );
}
