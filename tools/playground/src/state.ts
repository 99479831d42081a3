/** The input of the playground, and how it's encoded in a link. */

/** The text of each field in a plugin's configuration form, by property. */
export type ConfigTexts = Readonly<Record<string, string>>;

/** Everything that the user has entered. The page keeps texts, and only the worker parses them. */
export interface State {
  readonly manifest: string;
  readonly command: "apply" | "delete";
  /** The namespace for objects that don't specify one. */
  readonly namespace: string;
  /** Empty for an administrator. */
  readonly user: string;
  /** The groups of the user, with commas between them. */
  readonly groups: string;
  /** The result of each call of `can` by a plugin. */
  readonly can: boolean;
  /** Objects that exist in the cluster, as YAML. */
  readonly existing: string;
  /** Settings of the webhook as YAML, such as `podTemplates: deny`. */
  readonly webhook: string;
  /** The selected built-in policies, by name. */
  readonly policies: Readonly<Record<string, ConfigTexts>>;
  /** The user's plugin in TypeScript. */
  readonly code: string;
  /** The configuration of the user's plugin. */
  readonly config: ConfigTexts;
  /** Whether the user's plugin runs along with the selected policies. */
  readonly runsCode: boolean;
}

export const WEBHOOK_NAME = "policies.example.com";
const MAX_FRAGMENT_LENGTH = 1_000_000;

/** Returns a `deployment.name` that no other project has. */
export function createServerName(): string {
  const suffix = Array.from(crypto.getRandomValues(new Uint8Array(3)), (byte) => byte.toString(16).padStart(2, "0"));
  return `my-policies-${suffix.join("")}`;
}

export const initialState: State = {
  manifest: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: nginx:latest
          securityContext:
            privileged: true
`,
  command: "apply",
  namespace: "default",
  user: "",
  groups: "",
  can: false,
  existing: "",
  webhook: "podTemplates: deny\n",
  policies: { "pod-security": {}, "no-latest-tag": {} },
  code: `import { definePlugin, hasChanged } from "@gatewright/core";

export default definePlugin({
  name: "owner-label",
  validate: {
    on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
    handle(request, { deny }) {
      // Controllers must be able to update older Deployments.
      if (!hasChanged(request, ({ metadata }) => metadata.labels?.["owner"])) return;
      if (!request.object.metadata.labels?.["owner"]) {
        deny("the label is required", { field: "metadata.labels[owner]" });
      }
    },
  },
});
`,
  config: {},
  runsCode: false,
};

/** Returns the fragment of a link with the whole state as base64url-encoded JSON, without `#`. */
export function toFragment(state: State): string {
  const bytes = new TextEncoder().encode(JSON.stringify(state));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return `state=${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

const isConfigTexts = (value: unknown) =>
  isObject(value) && Object.values(value).every((item) => typeof item === "string");

/**
 * Parses and validates the `state` value of a link, which is untrusted input.
 *
 * @throws Error if the value is too long, or is not a state
 */
export function parseState(encoded: string, policyNames: readonly string[]): State {
  if (encoded.length > MAX_FRAGMENT_LENGTH) throw new Error("the state is too long");
  const binary = atob(encoded.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  return validateState(JSON.parse(new TextDecoder().decode(bytes)) as object, policyNames);
}

/**
 * Returns a state with the initial values for its missing fields.
 *
 * @throws Error if the fields are not those of a state
 */
export function validateState(fields: object, policyNames: readonly string[]): State {
  const state = { ...initialState, ...fields };
  const isValid =
    Object.entries(initialState).every(([key, value]) => typeof state[key as keyof State] === typeof value) &&
    ["apply", "delete"].includes(state.command) &&
    isConfigTexts(state.config) &&
    Object.entries(state.policies).every(([name, texts]) => policyNames.includes(name) && isConfigTexts(texts));
  if (!isValid) throw new Error("the state is not valid");
  return state;
}
