import catalog from "bundled:catalog";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { Entry } from "../catalog.ts";
import type { SandboxResponse } from "../messages.ts";
import type { State } from "../state.ts";
import { saveDraft, stashDraft } from "./draft.ts";
import type { Tab } from "./navigation.tsx";
import { loadExamples, type OpenedLink } from "./open-link.ts";
import type { GoTo } from "./results.tsx";
import type { Sandbox } from "./sandbox.ts";

/** Debounces saving, because Safari throws if a page changes its URL more than 100 times in 30 seconds. */
const SAVE_AFTER_MS = 350;

export interface SessionOptions {
  opened: OpenedLink;
  sandbox: Sandbox;
  isEmbedded: boolean;
}

export type Session = ReturnType<typeof useSession>;

/** Reviews the state in the sandbox whenever it changes. */
function useReview({ opened, sandbox }: SessionOptions, state: State, runsCode: boolean) {
  const [response, setResponse] = useState(opened.response);
  const [reviewedState, setReviewedState] = useState<State>();
  const [plugin, setPlugin] = useState<SandboxResponse["plugin"]>();
  useLayoutEffect(() => {
    sandbox.review({ ...state, runsCode }, (next) => {
      setResponse(next);
      setReviewedState(state);
      // Keep the plugin's form on screen while its code has an error.
      if (next.plugin !== undefined || !runsCode) setPlugin(next.plugin);
    });
  }, [state, runsCode]);
  return { response, plugin, isReviewing: reviewedState !== state, hasWorker: reviewedState !== undefined };
}

/** Loads the full list of examples once the worker is running, so that the download doesn't delay its startup. */
function useEntries(hasWorker: boolean) {
  const [entries, setEntries] = useState({ policies: catalog, recipes: [] as readonly Entry[] });
  useEffect(() => {
    if (hasWorker) void loadExamples().then(setEntries);
  }, [hasWorker]);
  return entries;
}

function useAutosave({ opened, isEmbedded }: SessionOptions, state: State, isUntrusted: boolean): void {
  useLayoutEffect(() => {
    if (isEmbedded) return undefined;
    const isEdited = state !== opened.state;
    const { hash } = location;
    // Don't overwrite a link that the user has opened in the meantime.
    const save = () => isEdited && hash === location.hash && saveDraft(state, isUntrusted);
    const timer = setTimeout(save, SAVE_AFTER_MS);
    const stash = () => stashDraft(isEdited ? { state, isUntrusted } : null);
    addEventListener("pagehide", stash);
    return () => {
      clearTimeout(timer);
      removeEventListener("pagehide", stash);
    };
  }, [state, isUntrusted]);
}

/** Holds the user's input and its review, and returns them with the actions that change them. */
export function useSession(options: SessionOptions) {
  const { opened, sandbox } = options;
  const [state, setState] = useState(opened.state);
  // Whether the code came from a link, and mustn't run until the user agrees.
  const [isUntrusted, setIsUntrusted] = useState(opened.isUntrusted);
  // The key of the selected example. Empty once the user has changed it.
  const [example, setExample] = useState(opened.example ?? "");
  const [tab, setTab] = useState<Tab>(state.runsCode ? "code" : "manifest");
  // The editor and the line that get the cursor.
  const [target, setTarget] = useState<{ source: string; line: number }>();
  const [codeEditorKey, setCodeEditorKey] = useState(0);
  const runsCode = state.runsCode && !isUntrusted;
  const review = useReview(options, state, runsCode);
  const entries = useEntries(review.hasWorker);
  useAutosave(options, state, isUntrusted);

  const change = (changes: Partial<State>) => {
    setState((old) => ({ ...old, ...changes }));
    setExample("");
  };
  const openExample = (key: string, changes: Partial<State>) => {
    const replacesCode = changes.code !== undefined;
    // Discard whatever the previous plugin has changed or started in the worker.
    if (runsCode) sandbox.reset();
    // Save the user's work in the current history entry first, so that Back restores it.
    saveDraft(state, isUntrusted);
    history.pushState(null, "");
    saveDraft({ ...state, ...changes }, isUntrusted && !replacesCode);
    change(changes);
    setExample(key);
    setTarget(undefined);
    if (isUntrusted && replacesCode) {
      setIsUntrusted(false);
      // Remount the editor to clear its history. Otherwise, undo would restore the untrusted code and run it.
      setCodeEditorKey(codeEditorKey + 1);
    }
    setTab(replacesCode ? "code" : "manifest");
  };
  const goTo: GoTo = (source, line) => {
    setTab(source as Tab);
    setTarget({ source, line });
  };
  const trustCode = () => {
    setIsUntrusted(false);
    change({ runsCode: true });
    goTo("code", 1);
  };

  return {
    ...review,
    state,
    isUntrusted,
    runsCode,
    entries,
    example,
    tab,
    target,
    codeEditorKey,
    setTab,
    change,
    openExample,
    goTo,
    trustCode,
  };
}
