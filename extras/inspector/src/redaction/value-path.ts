import type { Syntax } from "./assignments.ts";
import { type EnvPosition, getEnvPosition } from "./env-position.ts";
import type { Place } from "./known-secrets.ts";
import { isSecretField } from "./secret-patterns.ts";

/** What the keys that lead to a value say about it. Each key is checked once, however many values are below it. */
export interface ValuePath {
  readonly depth: number;
  readonly key: string;
  /** Where the value would be in a Secret. Its annotations count as `data`, because they often repeat the data. */
  readonly section: "root" | "metadata" | "data" | "other";
  /** Whether the last key names a secret. Array indexes are skipped, so `password/0` counts as `password`. */
  readonly isSecretField: boolean;
  readonly env: EnvPosition | undefined;
  readonly place: Place;
  readonly syntax: Syntax;
}

export const ROOT: ValuePath = {
  depth: 0,
  key: "",
  section: "root",
  isSecretField: false,
  env: undefined,
  place: "field",
  syntax: "other",
};

/** Fields that aren't sensitive. Their values stay visible even if an environment variable repeats them. */
const PUBLIC_FIELD =
  /^(?:apiVersion|kind|name|namespace|generateName|image|serviceAccountName|fieldPath|uid|username)$/;
const PUBLIC_COLLECTIONS = new Set(["labels", "matchLabels", "groups"]);

/** Matches `command`, `args`, `extraArgs` and `initScript`. */
const COMMAND_FIELD = /(?:^(?:command|cmd|arg|argument|script|entrypoint)|[a-z](?:Command|Cmd|Arg|Script))s?$/;

/** Matches `.env`, `prod.env`, `.env.local`, `.envrc`, `env.list`, `example.com/env`, `dotenv` and `envFile`. */
const DOTENV_KEY = /[./]env(?:rc)?$|^\.env[._-]|^env\.(?:list|txt)$|dot[-_]?env|env[-_]?file/i;

const NUMERIC_KEY = /^\d+$/;

interface KeyTraits {
  readonly isIndex: boolean;
  readonly isSecretField: boolean;
  readonly isPublic: boolean;
  /** The position that the key has outside of any field with variables. */
  readonly env: EnvPosition | undefined;
  readonly syntax: Syntax | undefined;
}

/** Reviews have mostly the same keys, and matching them is most of the work of a visit. */
const traitsByKey = new Map<string, KeyTraits>();
const MAX_CACHED_KEYS = 2_000;
const MAX_CACHED_KEY_LENGTH = 100;

function getTraits(key: string): KeyTraits {
  const cached = traitsByKey.get(key);
  if (cached !== undefined) return cached;
  const commandSyntax = COMMAND_FIELD.test(key) ? "script" : undefined;
  const traits: KeyTraits = {
    isIndex: NUMERIC_KEY.test(key),
    isSecretField: isSecretField(key),
    isPublic: PUBLIC_FIELD.test(key),
    env: getEnvPosition(undefined, key, false),
    syntax: DOTENV_KEY.test(key) ? "dotenv" : commandSyntax,
  };
  if (traitsByKey.size >= MAX_CACHED_KEYS) traitsByKey.clear();
  if (key.length <= MAX_CACHED_KEY_LENGTH) traitsByKey.set(key, traits);
  return traits;
}

/** Returns the path of an object's member. The items of a list all have the key `0`. */
export function appendKey(parent: ValuePath, key: string): ValuePath {
  const traits = getTraits(key);
  const { isIndex } = traits;
  const syntax = traits.syntax ?? (isIndex || parent.syntax === "dotenv" ? parent.syntax : "other");
  const isText = syntax !== "other" || parent.key === "annotations";
  const privatePlace = isText ? "text" : "field";
  return {
    depth: parent.depth + 1,
    key,
    section: getSection(parent, key, isIndex),
    isSecretField: isIndex ? parent.isSecretField : traits.isSecretField,
    env: parent.env === undefined ? traits.env : getEnvPosition(parent.env, key, isIndex),
    place: traits.isPublic || PUBLIC_COLLECTIONS.has(parent.key) ? "public" : privatePlace,
    syntax,
  };
}

/** Returns the path of `value` in a pair such as `{ name: "Authorization", value: … }`, whose name says what it is. */
export function appendPairValue(parent: ValuePath, name: string): ValuePath {
  const path = appendKey(parent, "value");
  return { ...path, isSecretField: isSecretField(name), ...(parent.env === "item" && { key: name }) };
}

function getSection({ section, depth }: ValuePath, key: string, isIndex: boolean): ValuePath["section"] {
  if (section === "metadata") return key === "annotations" ? "data" : "other";
  if (section !== "root") return section;
  // The index is that of a list of Secrets.
  if (isIndex && depth === 0) return "root";
  if (key === "data" || key === "stringData") return "data";
  return key === "metadata" ? "metadata" : "other";
}
