/** The example on the home page: the playground's plugin, with real admission responses. */
import { initialState, type ReviewFunction, type State, toFragment } from "@gatewright/playground";
import { type Page, toBlock } from "./page.ts";

// Cut the manifest off at its `securityContext`, which is only there for the built-in policies to deny.
const unlabeledManifest = initialState.manifest.replace(/^ *securityContext:[^]*/m, "");
const labeledManifest = unlabeledManifest.replace("metadata:\n", "metadata:\n  labels: { owner: alice }\n");

const state: State = { ...initialState, manifest: unlabeledManifest, policies: {}, runsCode: true };

const STEPS: [file: string, changes: Partial<State>][] = [
  ["without-label.yaml", {}],
  ["with-label.yaml", { manifest: labeledManifest }],
  ["empty-label.yaml", { existing: labeledManifest, manifest: labeledManifest.replace("alice", '""') }],
];

/** Returns the home page with the plugin, its results, and a link that opens the plugin in the playground. */
export async function addExample(page: Page, review: ReviewFunction): Promise<Page> {
  const lines: string[] = [];
  for (const [file, changes] of STEPS) {
    const { issues, objects } = await review({ ...state, ...changes });
    if (issues[0]) throw new Error(`The example of the first page fails: ${issues[0].message}`);
    lines.push(`$ kubectl apply -f ${file}`);
    // The playground calls every manifest `manifest.yaml`.
    lines.push(...objects.flatMap(({ output }) => output).map((line) => line.replace("manifest.yaml", file)));
  }
  const example = `${toBlock("ts", state.code)}\n\n${toBlock("console", lines.join("\n"))}`;
  const markdown = page.markdown
    // Use a function, because `replace` would interpret `$` patterns in a string.
    .replace("<!-- example -->", () => example)
    .replace("<!-- playground link -->", toBlock("playground-link", toFragment(state)));
  return { ...page, markdown };
}
