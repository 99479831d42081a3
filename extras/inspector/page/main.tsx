import { render } from "preact";
import { useEffect, useMemo, useReducer, useRef, useState } from "preact/hooks";
import type { InspectorState } from "../src/protocol/api.ts";
import { ExplainObject } from "./details/explain.tsx";
import { ReviewDetails } from "./details/review-details.tsx";
import { DraftLinks } from "./drafts/draft-links.tsx";
import { drafts } from "./drafts/use-form.ts";
import { ReviewList } from "./list/review-list.tsx";
import { type ConnectionStatus, followEvents, saveToken } from "./state/connection.ts";
import { applyEvents, emptyModel } from "./state/model.ts";
import { findRequestDenials } from "./state/request-denials.ts";

/** The part of the page that the user is in. A narrow screen shows only this part. */
type View = "list" | "details" | "explain";

const statusTexts: Readonly<Record<ConnectionStatus, string>> = {
  connecting: "Connecting",
  connected: "Connected",
  lost: "Connection lost. Reconnecting. If the server has printed another address, open the new URL.",
  unauthorized:
    "The token is not valid, and changes with each restart. Open the URL that the server printed at startup.",
};

function EmptyState({ plugins }: { plugins: readonly string[] }) {
  return (
    <div class="empty">
      <h2>No requests yet</h2>
      <p>
        Send a request to the API server, in another terminal. The first line is only for <code>gatewright dev</code>:
      </p>
      <pre tabIndex={0}>
        {`export KUBECONFIG=.gatewright/kubeconfig

kubectl create namespace team-a
kubectl run web --image=nginx --namespace=team-a`}
      </pre>
      <p>
        This page shows requests that a plugin reviews. The server runs{" "}
        {plugins.length === 0 ? "no plugins" : `the plugins ${plugins.join(", ")}`}. If a request does not appear, open{" "}
        <b>Why not called?</b>
      </p>
    </div>
  );
}

function SelectionHint() {
  return (
    <div class="hint">
      <p>Select a review to see who asked for what, and what each plugin did.</p>
      <p>
        <kbd>↑</kbd> <kbd>↓</kbd> select a review, <kbd>Enter</kbd> and <kbd>Esc</kbd> go to its details and back,{" "}
        <kbd>/</kbd> searches.
      </p>
    </div>
  );
}

function ExplainPage() {
  return (
    <>
      <h2>Why not called?</h2>
      <p class="introduction">
        Finds the rule, selector or condition that excludes an object from each webhook. It calls no webhook, so the
        object lacks the changes of mutators.
      </p>
      <ExplainObject />
    </>
  );
}

/** Shows a banner while `gatewright dev` is loading a plugin, or after it failed to. */
function LoadStatus({ server }: { server: InspectorState }) {
  return (
    <>
      {server.loadError && (
        <div class="load-error" role="alert">
          <b>
            {server.plugins.length === 0
              ? "The plugins failed to load."
              : "The new version failed to load. The previous plugins are still active."}
          </b>
          <pre>{server.loadError}</pre>
        </div>
      )}
      {server.loading && (
        <p class="loading" role="status">
          Loading <b>{server.loading}</b>. This can take a while on a busy machine.
        </p>
      )}
    </>
  );
}

const ANNOUNCEMENT_MS = 5_000;

/** Holds a status message that clears itself after a few seconds. */
function useAnnouncement() {
  const [announcement, announce] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => announce(""), ANNOUNCEMENT_MS);
    return () => clearTimeout(timer);
  }, [announcement]);
  return { announcement, announce };
}

/** The draft that the user worked on last before a reload. */
const lastDraft = drafts.list().at(-1);
const firstView: View = lastDraft === undefined ? "list" : lastDraft.review ? "details" : "explain";

function App() {
  const [model, dispatch] = useReducer(applyEvents, emptyModel);
  const [status, setStatus] = useState<ConnectionStatus>("connecting");
  // Holds the review rather than its ID, so that the details stay open after the server evicts it.
  const [selected, setSelected] = useState(lastDraft?.review);
  const [opensDraft, setOpensDraft] = useState(lastDraft?.review !== undefined);
  const [view, setView] = useState(firstView);
  const { announcement, announce } = useAnnouncement();
  const list = useRef<HTMLUListElement>(null);
  const details = useRef<HTMLElement>(null);
  useEffect(() => void followEvents(dispatch, setStatus), []);

  /** Shows a view. On a narrow screen, the view replaces the list, and therefore gets the focus. */
  const openView = (next: View, { movesFocus = false } = {}) => {
    setView(next);
    requestAnimationFrame(() => {
      if (movesFocus || !list.current?.checkVisibility()) details.current?.focus();
    });
  };
  const showList = () => {
    setView("list");
    requestAnimationFrame(() => list.current?.focus());
  };

  const { server, reviews } = model;
  const requestDenials = useMemo(() => findRequestDenials(reviews.values()), [reviews]);
  const isEmpty = view === "list" && reviews.size === 0 && selected === undefined;
  const renderDetails = () => {
    if (view === "explain") return <ExplainPage />;
    if (selected) {
      return (
        <>
          {status === "connected" && server && !reviews.has(selected.id) && (
            <p class="introduction">The server no longer has this review, but you can still replay it.</p>
          )}
          <ReviewDetails
            key={selected.id}
            review={selected}
            requestDenial={requestDenials.get(selected.id)}
            opensDraft={opensDraft}
            announce={announce}
          />
        </>
      );
    }
    if (server === undefined) return <p class="hint">{status !== "connected" && statusTexts[status]}</p>;
    return isEmpty ? <EmptyState plugins={server.plugins} /> : <SelectionHint />;
  };

  return (
    <div class={`app shows-${isEmpty ? "empty" : view}`}>
      <header class="top">
        <h1>
          Gatewright <span>inspector</span>
        </h1>
        <p class={`status ${status}`} role="status">
          {statusTexts[status]}
        </p>
        <button
          type="button"
          aria-pressed={view === "explain"}
          onClick={() => (view === "explain" ? showList() : openView("explain"))}
        >
          Why not called?
        </button>
      </header>
      {server && <LoadStatus server={server} />}
      <main>
        <ReviewList
          model={model}
          requestDenials={requestDenials}
          listRef={list}
          selectedId={selected?.id}
          onSelect={(review) => {
            setSelected(review);
            setOpensDraft(false);
            if (view === "explain") setView("list");
          }}
          onOpen={(options) => openView("details", options)}
        />
        <section
          ref={details}
          class="details"
          aria-label="Details"
          tabIndex={-1}
          onKeyDown={(event) => event.key === "Escape" && showList()}
        >
          {view !== "list" && (
            <button type="button" class="back" onClick={showList}>
              ← Reviews
            </button>
          )}
          {server && (
            <DraftLinks
              isHidden={({ id }) => reviews.has(id) || (view !== "explain" && id === selected?.id)}
              onOpen={(review) => {
                setSelected(review);
                setOpensDraft(true);
                openView("details");
              }}
            />
          )}
          {renderDetails()}
        </section>
      </main>
      <p class="announcement" role="status">
        {announcement}
      </p>
    </div>
  );
}

saveToken();
// The URL of a restarted server differs only in its token, so opening it wouldn't reload the page by itself.
addEventListener("hashchange", () => {
  saveToken();
  location.reload();
});
render(<App />, document.body);
