import catalog from "bundled:catalog";
import initialResponse from "bundled:initial-response";
import { getExample } from "../catalog.ts";
import type { SandboxResponse } from "../messages.ts";
import { initialState, parseState, type State } from "../state.ts";

/** The content of a link. */
export interface OpenedLink {
  readonly state: State;
  /** Whether someone else may have written `state.code`. Such code runs only after the user agrees. */
  readonly isUntrusted: boolean;
  /** The key of an example, such as `no-latest-tag/0`. */
  readonly example?: string;
  /** Why the link cannot be opened, as a message for the user. */
  readonly problem?: string;
  /** The response from the build, which the page shows until the worker has started. */
  readonly response?: SandboxResponse | undefined;
}

// The examples and their responses are imported lazily, to keep the page's initial download small.
export const loadExamples = async () => (await import("bundled:examples")).default;

/** Returns undefined if the file cannot be loaded, because the worker gives the same response later. */
async function loadResponse(policy: string): Promise<SandboxResponse | undefined> {
  const responses = await import("bundled:responses").catch(() => undefined);
  return responses?.default[policy];
}

const loadRecipes = async () => (await loadExamples()).recipes;

/** Reads a fragment: `#policy=NAME`, `#recipe=NAME` or `#state=…`. */
export async function openLink(hash: string): Promise<OpenedLink> {
  const [, linkType, value = ""] = /^#(policy|recipe|state)=(.*)/.exec(hash) ?? [];
  const initial = { state: initialState, isUntrusted: false, response: initialResponse };
  if (linkType === undefined) return initial;
  try {
    if (linkType === "state") return await openState(value);
    const entry = (linkType === "policy" ? catalog : await loadRecipes()).find(({ name }) => name === value);
    if (entry === undefined) {
      return { ...initial, problem: `The link names an unknown ${linkType}. Showing the first example instead.` };
    }
    const state = { ...initialState, ...getExample(entry, 0) };
    const response = linkType === "policy" ? await loadResponse(value) : undefined;
    return { state, isUntrusted: false, example: `${value}/0`, response };
  } catch {
    return { ...initial, problem: "The link is incomplete, corrupted or too long. Showing the first example instead." };
  }
}

/** Opens an encoded state. Its code is trusted only if it ships with the playground. */
async function openState(encoded: string): Promise<OpenedLink> {
  const policyNames = catalog.map(({ name }) => name);
  const state = parseState(encoded, policyNames);
  const isTrusted =
    state.code === initialState.code || (await loadRecipes()).some((recipe) => recipe.state.code === state.code);
  return { state, isUntrusted: !isTrusted };
}
