import catalog from "bundled:catalog";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Entry } from "../catalog.ts";
import type { SandboxResponse, Issue } from "../messages.ts";
import { initialState, type State } from "../state.ts";
import type { Mark } from "./editor.ts";
import { ConfigForm, Policies, RequestForm } from "./forms.tsx";
import { DocsLink, Examples, type Tab, TABS, Tabs } from "./navigation.tsx";
import { getLink, loadExamples, type Opened, saveDraft } from "./open-link.ts";
import { type GoTo, Results, SummaryIcon, summarize } from "./results.tsx";
import type { Sandbox } from "./sandbox.ts";
import type { TakeAway } from "./take-away.tsx";
import { TextEditor } from "./text-editor.tsx";

/** Safari throws an error if a page changes its address more than 100 times in 30 seconds. */
const SAVE_AFTER_MS = 350;

/** Loads the last tab when it opens. */
function LateTakeAway(props: Parameters<typeof TakeAway>[0]) {
  const [loaded, setLoaded] = useState<{ TakeAway: typeof TakeAway }>();
  useEffect(() => void import("./take-away.tsx").then(setLoaded), []);
  return loaded ? <loaded.TakeAway {...props} /> : null;
}

function listMarks(response: SandboxResponse | undefined, source: Issue["source"]): Mark[] {
  const { issues = [], objects = [] } = response ?? {};
  const ofFindings = objects
    .flatMap(({ findings }) => findings)
    .map(({ manifestLine, codeLine, kind, enforcement }) => ({
      line: { manifest: manifestLine, code: codeLine }[source as string],
      isWarning: kind === "warning" || enforcement !== undefined,
    }));
  const all = [...issues.filter((issue) => issue.source === source), ...ofFindings];
  return all.filter((mark) => Number.isInteger(mark.line)) as Mark[];
}

interface AppProps {
  opened: Opened;
  sandbox: Sandbox;
  isEmbedded: boolean;
}

export function App({ opened, sandbox, isEmbedded }: AppProps) {
  const [state, setState] = useState(opened.state);
  const [isForeign, setIsForeign] = useState(opened.isForeign);
  const [example, setExample] = useState(opened.example ?? "");
  const [tab, setTab] = useState<Tab>(state.runsCode ? "code" : "manifest");
  const [target, setTarget] = useState<{ source: string; line: number }>();
  const [response, setResponse] = useState(opened.response);
  const [reviewed, setReviewed] = useState<State>();
  const [codeKey, setCodeKey] = useState(0);
  const [plugin, setPlugin] = useState<SandboxResponse["plugin"]>();
  const [entries, setEntries] = useState({ policies: catalog, recipes: [] as readonly Entry[] });
  // The large files wait for the worker, so that they do not delay its start.
  const hasWorker = reviewed !== undefined;
  const runsCode = state.runsCode && !isForeign;

  useLayoutEffect(() => {
    sandbox.review({ ...state, runsCode }, (next) => {
      setResponse(next);
      setReviewed(state);
      // The form of the plugin stays while its code has an issue.
      if (next.plugin !== undefined || !runsCode) setPlugin(next.plugin);
    });
  }, [state, runsCode]);
  useEffect(() => {
    if (hasWorker) void loadExamples().then(setEntries);
  }, [hasWorker]);
  useLayoutEffect(() => {
    if (isEmbedded || state === opened.state) return undefined;
    const { hash } = location;
    // With another fragment, the user has opened another link meanwhile.
    const save = () => hash === location.hash && saveDraft(state, isForeign);
    const timer = setTimeout(save, SAVE_AFTER_MS);
    return () => clearTimeout(timer);
  }, [state, isForeign]);

  const change = (changes: Partial<State>) => {
    setState((old) => ({ ...old, ...changes }));
    setExample("");
  };
  const openExample = (key: string, changes: Partial<State>) => {
    if (runsCode) sandbox.reset();
    // The user's work stays in the previous history entry.
    saveDraft(state, isForeign);
    history.pushState(null, "");
    saveDraft({ ...state, ...changes }, isForeign && changes.code === undefined);
    change(changes);
    setExample(key);
    setTarget(undefined);
    if (isForeign && changes.code !== undefined) {
      setIsForeign(false);
      // In the old editor, "undo" would restore the stranger's code, and run it.
      setCodeKey(codeKey + 1);
    }
    setTab(changes.code === undefined ? "manifest" : "code");
  };
  const goTo: GoTo = (source, line) => {
    setTab(source as Tab);
    setTarget({ source, line });
  };
  const marks = useMemo(() => {
    const list = (source: Issue["source"]) => listMarks(response, source);
    return { manifest: list("manifest"), existing: list("existing"), code: list("code") };
  }, [response]);
  const editor = (source: keyof typeof marks, label: string) => (
    <TextEditor
      key={source === "code" ? codeKey : source}
      label={label}
      text={state[source]}
      marks={marks[source]}
      mayLoad={hasWorker}
      language={source === "code" ? "typescript" : "yaml"}
      target={target?.source === source ? target : undefined}
      onChange={(text) => change({ [source]: text, ...(source === "code" && { runsCode: true }) })}
    />
  );
  const panel = (name: Tab) =>
    ({
      role: "tabpanel",
      id: `panel-${name}`,
      "aria-labelledby": `tab-${name}`,
      hidden: tab !== name,
    }) as const;
  const active = [...Object.keys(state.policies), ...(runsCode ? [plugin?.name ?? "your plugin"] : [])];
  const examples = <Examples entries={Object.values(entries).flat()} selected={example} onSelect={openExample} />;
  const tabs = (Object.keys(TABS) as Tab[]).filter((name) => !isEmbedded || name !== "take");
  const privacy = "Runs in your browser. Nothing is sent anywhere.";

  return (
    <div class={isEmbedded ? "playground embedded" : "playground"}>
      {!isEmbedded && (
        <header class="top">
          <h1>
            <a href="../">Gatewright</a> playground
          </h1>
          <p class="status connected">{privacy}</p>
          {examples}
        </header>
      )}
      <main>
        {isEmbedded && <h1 class="hidden">Gatewright playground</h1>}
        <section class="input" aria-label="Input">
          <Tabs tabs={tabs} selected={tab} onSelect={setTab} />
          <div {...panel("manifest")}>{editor("manifest", "Manifest as YAML")}</div>
          <div {...panel("code")}>
            {isForeign ? (
              <div class="notice">
                <p>
                  This plugin came from a shared link and hasn't run yet. Read it before you run it. It cannot use the
                  network.
                </p>
                <button
                  type="button"
                  class="primary"
                  onClick={() => {
                    setIsForeign(false);
                    change({ runsCode: true });
                    goTo("code", 1);
                  }}
                >
                  Run this plugin
                </button>
              </div>
            ) : (
              <label class="switch">
                <input type="checkbox" checked={runsCode} onChange={() => change({ runsCode: !runsCode })} />
                Run this plugin as I type <small>The page does not check types.</small>
              </label>
            )}
            {editor("code", "Plugin in TypeScript")}
            <small>
              <DocsLink page="docs/reference/plugins.html">Plugin API</DocsLink>
            </small>
            <ConfigForm schema={plugin?.schema} texts={state.config} onChange={(config) => change({ config })} />
          </div>
          <div {...panel("config")}>
            <Policies state={state} change={change} catalog={entries.policies} />
          </div>
          <div {...panel("existing")}>
            <RequestForm state={state} change={change} />
            <p>
              Existing objects{" "}
              <small>Plugins can read these objects. Applying one of them again counts as an update.</small>
            </p>
            {editor("existing", "Existing objects as YAML")}
          </div>
          <div {...panel("take")}>
            {!runsCode && state.code !== initialState.code && (
              <p class="notice">
                The project does not contain the plugin. To include the plugin, run it first.
                <button type="button" onClick={() => goTo("code", 1)}>
                  Show the plugin
                </button>
              </p>
            )}
            {tab === "take" && response && <LateTakeAway state={state} response={response} link={getLink(state)} />}
          </div>
        </section>
        <section class="output" aria-label="Result" aria-busy={reviewed !== state} tabIndex={0}>
          <header>
            <h2>
              {response && <SummaryIcon response={response} />}
              <span role="status">{response ? summarize(response) : "Reviewing…"}</span>
            </h2>
            <small>{active.length === 0 ? "No policy is selected." : `Policies: ${active.join(", ")}`}</small>
          </header>
          {opened.problem && state === opened.state && <p class="notice">{opened.problem}</p>}
          {isForeign && state.runsCode && <p class="notice">This result doesn't include the plugin from the link.</p>}
          {response && <Results response={response} state={state} goTo={goTo} />}
        </section>
      </main>
      {isEmbedded && (
        <footer>
          <small>{privacy}</small>
          <a href={state === opened.state ? location.pathname + location.hash : getLink(state)} target="_blank">
            Open the full playground
          </a>
        </footer>
      )}
    </div>
  );
}
