import { useState } from "preact/hooks";
import { describeProject, REQUIREMENTS } from "../project.ts";
import { DocsLink } from "./navigation.tsx";
import type { Review } from "./session.ts";

const MAX_TEXTAREA_ROWS = 20;
/** Matches characters such as Ctrl-C, which a file from an untrusted link must not carry into a terminal. */
const CONTROL_CHARACTERS = /[^\P{Cc}\n\t]/gu;

function Copyable({ title, help, text }: { title: string; help?: string; text: string }) {
  const [lastCopy, setLastCopy] = useState<{ text: string; status: string }>();
  const copyText = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setLastCopy({ text, status: "Copied" });
    } catch {
      setLastCopy({ text, status: "Cannot copy. Select the text instead." });
    }
  };
  const rows = Math.min(MAX_TEXTAREA_ROWS, text.trimEnd().split("\n").length);
  return (
    <section class="copyable">
      <header>
        <h2>{title}</h2>
        <small role="status">{lastCopy?.text === text && lastCopy.status}</small>
        <button type="button" aria-label={`Copy ${title}`} onClick={() => void copyText()}>
          Copy
        </button>
      </header>
      {help && <small>{help}</small>}
      <textarea readOnly wrap="off" aria-label={title} rows={rows} value={text} />
    </section>
  );
}

/** The files and the command for a state and its response. */
function ProjectFiles({ state, response }: Review) {
  const { files, command, notes } = describeProject(state, response);
  const hasPlugins = response.plugin !== undefined || Object.keys(state.policies).length > 0;
  if (response.configFile === undefined || !hasPlugins) {
    return <p>To export a project, select at least one policy and fix all errors.</p>;
  }
  return (
    <>
      {files
        .filter(({ isShown }) => isShown)
        .map(({ path, text }) => (
          <Copyable title={path} text={text.replaceAll(CONTROL_CHARACTERS, "")} />
        ))}
      <Copyable
        title="Command"
        help={["Creates a project with these files, and reviews your manifest.", ...notes, REQUIREMENTS].join(" ")}
        text={command}
      />
      <p>
        Next: <DocsLink page="docs/deploying.html">Install the project in a cluster</DocsLink>
      </p>
    </>
  );
}

/** The link, and the project for the last review. */
export function ExportProject({ review, link }: { review: Review | undefined; link: string }) {
  return (
    <>
      <Copyable
        title="Link"
        help="The link contains all your input, after the #. Browsers do not send this part to a server."
        text={link}
      />
      {review && <ProjectFiles {...review} />}
    </>
  );
}
