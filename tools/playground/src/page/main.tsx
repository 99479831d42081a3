import { render } from "preact";
import { App } from "./app.tsx";
import { restoreDraft } from "./draft.ts";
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
  // A new key remounts the app, so that no state, such as the user's consent, carries over from the previous link.
  render(<App key={++appKey} opened={opened} sandbox={sandbox} isEmbedded={isEmbedded} />, document.body);
}

followSiteTheme();
if (!isEmbedded) restoreDraft();
addEventListener("hashchange", () => void showCurrentLink());
void showCurrentLink();
