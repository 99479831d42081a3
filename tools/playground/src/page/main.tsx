import { render } from "preact";
import { App } from "./app.tsx";
import { getServerName, loadDraft, loadEmbeddedDraft, restoreDraft } from "./draft.ts";
import { openLink } from "./open-link.ts";
import { Sandbox } from "./sandbox.ts";
import { followSiteTheme } from "./theme.ts";

const isEmbedded = new URLSearchParams(location.search).has("embed");

const sandbox = new Sandbox();
let appKey = 0;

async function showCurrentLink(): Promise<void> {
  const { hash } = location;
  const opened = await openLink(hash);
  // The user has opened another link in the meantime, which a later call shows.
  if (hash !== location.hash) return;
  sandbox.reset();
  const restored = isEmbedded ? loadEmbeddedDraft(hash) : loadDraft();
  const options = { opened, hash, restored, serverName: getServerName(), sandbox, isEmbedded };
  // A new key remounts the app, so that no state, such as the user's consent, carries over from the previous link.
  render(<App key={++appKey} {...options} />, document.body);
}

followSiteTheme();
if (!isEmbedded) restoreDraft();
addEventListener("hashchange", () => void showCurrentLink());
void showCurrentLink();
