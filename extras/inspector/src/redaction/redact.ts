import { createHash } from "node:crypto";
import type { KubernetesObject } from "@gatewright/core";
import { toCompactObject } from "@gatewright/core/k8s";
import { CHANGED, MUTATED, REMOVED } from "../protocol/placeholders.ts";
import type { RecordedChange } from "../protocol/recorded-review.ts";
import { type EnvPosition, findEnvValue, getEnvPosition } from "./env-position.ts";
import { markReplacements } from "./mark-changes.ts";
import { findEnclosingName, isFieldPath, PLAIN_WORDS } from "./plain-words.ts";
import { replaceAll } from "./replace-all.ts";

/** Stands in for `REMOVED` during replacement. It's shorter than any secret, so one like "remov" can't match it. */
const PLACEHOLDER = "\uE000";

const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** Fields whose text is a secret in objects of any kind, such as `spec.password` of a custom resource. */
const SECRET_FIELD =
  /^(?:.*passw(?:or)?d|(?:.*[-_])?pass|passphrase|.*token|credentials?|.*(?:api|access|private|secret)[-_]?key|.*client[-_]?secret|authorization)$/i;

/** A name that matches `SECRET_FIELD`. It's put into the path of a value to mark that value as a secret. */
const SECRET_MARKER = "password";

const NUMERIC_KEY = /^\d+$/;

/** A command-line flag without a value: `--token`, `-pass`. */
const FLAG = /^--?[\w-]{1,100}$/;

/** Paths in a Secret that hold secrets: `data/tls.key`. The optional index is for a list of Secrets. */
const SECRET_DATA_PATH = /^(?:\d+\/)?(?:data|stringData|metadata\/annotations)(?:\/|$)/;

/** Secrets that can appear anywhere in a string. The groups `before` and `option` capture text that is kept. */
const SECRET_PATTERNS = [
  // A JSON Web Token. The lookahead finds its two dots first, which keeps the matching time linear.
  /(?<![\w-])(?=[\w-]+\.[\w-]+\.)(?<before>[\w-]*?)\beyJ[\w-]+\.[\w-]+\.[\w-]*/,
  // A PEM private key, even a truncated one.
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/,
  // A password in a URL.
  /(?<=:\/\/[^\s:/@]*:)[^\s@/]+(?=@)/,
  // A token in place of the user name in a URL.
  /(?<=:\/\/)[^\s:/@]{16,}(?=@)/,
  // The value in `--password=x`, `--password x` or `Authorization: Bearer x`.
  /(?<option>(?:passw(?:or)?d|pass|token|secret|(?:api|access|private|secret)[-_]?key)(?:=|(?<=(?<![\w-])--?[\w-]{1,60})\s+(?!-))|authorization:\s*\w+\s+)(?:"[^"]*"|'[^']*'|[^\s"',;&]+)/,
];
const SECRET_TEXT = new RegExp(SECRET_PATTERNS.map(({ source }) => source).join("|"), "gi");

/** Matches a key in the path of a field, as in `data[tls.key]`. */
const BRACKETED_KEY = /(?<=\[["']?)[^[\]"']+/g;

/** Shorter secrets aren't searched for in other strings, because chance matches would make those unreadable. */
const MIN_SECRET_LENGTH = 5;

/**
 * Maximum number of searches in texts. Without it, an object with thousands of secrets would block the server for
 * minutes. With ordinary texts, the limit is reached after about 100 ms.
 */
const MAX_SEARCHES = 100_000;

/**
 * Maximum number of characters to visit. The size of a request doesn't limit them, because messages and cluster reads
 * can repeat a large value for each item of a list. Half as many wouldn't cover large CRDs.
 */
const MAX_CHARACTERS = 4_000_000;

/** Visiting a value takes about as long as checking this many characters. */
const CHARACTERS_PER_VALUE = 40;

/** Maximum number of different secrets. Each text is searched for all of them. */
const MAX_SECRETS = 5_000;

/** V8 hashes a longer string only by its length, so a Map would compare it with all others of that length. */
const MAX_HASHED_LENGTH = 16_383;

/** Fields that aren't sensitive. Their values stay visible even if an environment variable repeats them. */
const PUBLIC_FIELD =
  /^(?:apiVersion|kind|name|namespace|generateName|image|serviceAccountName|fieldPath|uid|username)$/;

/** Maximum nesting depth, which stops the recursion if a plugin logs a circular object. */
const MAX_DEPTH = 100;

/** What the keys that lead to a value say about it. Each key is checked once, however many values are below it. */
interface Path {
  readonly depth: number;
  readonly key?: string;
  readonly parent?: Path;
  /** The start of the path, as far as `SECRET_DATA_PATH` needs it: `0/metadata/annotations/`. */
  readonly prefix: string;
  /** Whether the last key matches `SECRET_FIELD`. Array indexes are skipped, so password/0 counts as `password`. */
  readonly isSecretField: boolean;
  readonly env?: EnvPosition | undefined;
}

interface Secret {
  readonly text: string;
  /** Set for a text such as `service`, which occurs in names such as `serviceAccountName` by chance. */
  readonly isPlainWord: boolean;
  /** Set for the value of a variable whose name doesn't suggest a secret. */
  readonly isSetting: boolean;
}

const ROOT: Path = { depth: 0, prefix: "", isSecretField: false };

const PREFIX_LENGTH = "0/metadata/annotations/".length;

/** Removes the secrets of one review. */
export interface Redactor {
  /** Finds the secrets of a value. Call it first for all values, because any text can repeat a secret. */
  collect(value: unknown, isSecretObject?: boolean, keys?: readonly string[]): void;
  /**
   * Returns a copy without secrets: data and annotations of Secrets, values of environment variables, tokens, and
   * copies of these in `managedFields` and `last-applied-configuration`.
   *
   * @param keys - the keys that lead to the value, such as `["data", "password"]` for a value in a JSON Patch
   * @throws RangeError if the value is too complex
   */
  redact<T>(value: T, isSecretObject?: boolean, keys?: readonly string[]): T;
  /** Returns the path of a field. Only a key in brackets can be a secret, if no collected value has that key. */
  redactField(field: string): string;
}

/** Creates the `Redactor` for one review. Its methods can be destructured. */
export function createRedactor(): Redactor {
  const visitor = new RedactingVisitor();
  return {
    collect: (value, isSecretObject = false, keys = []) => visitor.collect(value, isSecretObject, keys),
    redactField: (field) => field.replace(BRACKETED_KEY, (key) => visitor.redactKey(key)),
    redact: <T>(value: T, isSecretObject = false, keys: readonly string[] = []) =>
      visitor.redact(value, isSecretObject, keys) as T,
  };
}

const createTooComplexError = () => new RangeError("the review is too complex to record");

/** Copies values without their secrets, and remembers each secret so that it's also removed wherever it recurs. */
class RedactingVisitor {
  /** The secrets, by `toLookupKey`. */
  readonly #secrets = new Map<string, Secret>();
  /** Lookup keys of public values and labels, which aren't removed from other texts even if a secret equals them. */
  readonly #publicValues = new Set<string>();
  /** Lookup keys of the keys in collected values, which stay intact even if they contain a secret's text. */
  readonly #keys = new Set<string>();
  #searches = 0;
  #characters = 0;
  /** Set during `collect`, which discards the copy and can therefore skip the searches in texts. */
  #isCollecting = false;

  collect(value: unknown, isSecretObject: boolean, keys: readonly string[]): void {
    this.#isCollecting = true;
    for (const key of keys) this.redactKey(key.replaceAll("~1", "/"));
    this.redact(value, isSecretObject, keys);
    this.#isCollecting = false;
  }

  redactKey(key: string): string {
    if (this.#isCollecting) this.#keys.add(toLookupKey(key));
    else if (!this.#keys.has(toLookupKey(key)) || key.search(SECRET_TEXT) !== -1) return this.#redactText(key);
    return key;
  }

  redact(value: unknown, isSecretObject: boolean, keys: readonly string[]): unknown {
    const path = keys.reduce((parent, key) => this.#appendKey(parent, key), ROOT);
    return this.#visit(value, isSecretObject, path);
  }

  #visit(value: unknown, isSecretObject: boolean, path: Path): unknown {
    this.#countCharacters(CHARACTERS_PER_VALUE + (typeof value === "string" ? value.length : 0));
    if (value === null || value === undefined) return value;
    if (path.depth > MAX_DEPTH) throw createTooComplexError();
    if (typeof value !== "object") return this.#visitPrimitive(value, isSecretObject, path);
    if (Array.isArray(value)) return this.#visitArray(value, isSecretObject, path);
    if (value instanceof Error) return this.#visit(String(value), false, ROOT);
    return this.#visitObject(value, isSecretObject, path);
  }

  #visitPrimitive(value: unknown, isSecretObject: boolean, path: Path): unknown {
    if (isSecret(value, isSecretObject, path)) {
      if (typeof value !== "boolean") this.#rememberSecret(String(value));
      return REMOVED;
    }
    if (typeof value !== "string" && path.env !== "value") return value;
    const text = String(value);
    const start = findEnvValue(path.env, text);
    if (start !== undefined) {
      const name = text.slice(0, start);
      const isSetting = !isSecretName(name.slice(0, -1) || (path.key ?? ""));
      if (typeof value !== "boolean") this.#rememberSecret(text.slice(start), isSetting);
      return this.#redactText(name) + REMOVED;
    }
    // Even a public field is redacted if it contains something like a token.
    if (!isPublic(path) || text.search(SECRET_TEXT) !== -1) return this.#redactText(text);
    const key = toLookupKey(text);
    this.#publicValues.add(key);
    if (this.#isCollecting) this.#secrets.delete(key);
    return value;
  }

  #visitArray(items: readonly unknown[], isSecretObject: boolean, path: Path): unknown[] {
    return items.map((item, index) => {
      // Treat the argument after a secret flag, as in ["--token", "x"], like a `password` field.
      const isSecretArgument = isSecretFlag(items[index - 1]) && typeof item === "string" && !item.startsWith("-");
      const parent = isSecretArgument ? this.#appendKey(path, SECRET_MARKER) : path;
      return this.#visit(item, isSecretObject, this.#appendKey(parent, String(index)));
    });
  }

  #visitObject(object: object, isSecretObject: boolean, path: Path): object {
    const { kind, name } = object as { kind?: unknown; name?: unknown };
    const isInSecret = isSecretObject || kind === "Secret";
    // Restart the path at an embedded object, such as a List item, unless `kind` is just a key in a Secret's data,
    // or the name of a variable.
    const isEmbedded = typeof kind === "string" && !isSecretData(isSecretObject, path) && path.env === undefined;
    const parent = isEmbedded ? ROOT : path;
    // Treat the value of a pair such as { name: "Authorization", value: … } like a `password` field.
    const hasSecretValue =
      typeof name === "string" && (path.env === "item" ? isSecretName(name) : SECRET_FIELD.test(name));
    const entries: [string, unknown][] = [];
    // Don't list the entries, because the limit on characters ends the visit of a huge map after a few of them.
    for (const key of Object.keys(object)) {
      // Drop both fields entirely, because they can repeat any part of the object.
      if (key === "managedFields" || key === LAST_APPLIED) continue;
      const member: unknown = Reflect.get(object, key);
      const field = hasSecretValue && key === "value" ? SECRET_MARKER : key;
      entries.push([this.redactKey(key), this.#visit(member, isInSecret, this.#appendKey(parent, field))]);
    }
    return toCompactObject(entries);
  }

  #appendKey(parent: Path, key: string): Path {
    this.#countCharacters(key.length);
    const isIndex = NUMERIC_KEY.test(key);
    return {
      depth: parent.depth + 1,
      key,
      parent,
      prefix: `${parent.prefix}${isIndex ? "0" : key}/`.slice(0, PREFIX_LENGTH),
      isSecretField: isIndex ? parent.isSecretField : SECRET_FIELD.test(key),
      env: getEnvPosition(parent.env, key, isIndex),
    };
  }

  #countCharacters(count: number): void {
    this.#characters += count;
    if (this.#characters > MAX_CHARACTERS) throw createTooComplexError();
  }

  /** Remembers a secret with its Base64-decoded and JSON-escaped forms, which messages and annotations can contain. */
  #rememberSecret(text: string, isSetting = false): void {
    if (this.#secrets.size > MAX_SECRETS) throw createTooComplexError();
    if (text === REMOVED || text === CHANGED || text === MUTATED) return;
    for (const plain of [text, Buffer.from(text, "base64").toString()]) {
      for (const form of [plain, JSON.stringify(plain).slice(1, -1)]) {
        const key = toLookupKey(form);
        if (form.length < MIN_SECRET_LENGTH || this.#publicValues.has(key)) continue;
        if (isSetting && this.#secrets.has(key)) continue;
        this.#secrets.set(key, { text: form, isPlainWord: PLAIN_WORDS.test(form), isSetting });
      }
    }
  }

  #redactText(text: string): string {
    if (this.#isCollecting || text === "") return text;
    // Every 1,000 characters count as another search.
    this.#searches += (1 + this.#secrets.size) * (1 + text.length / 1_000);
    if (this.#searches > MAX_SEARCHES) throw createTooComplexError();
    let safe = text.replace(SECRET_TEXT, `$<before>$<option>${PLACEHOLDER}`);
    for (const secret of this.#secrets.values()) {
      safe = secret.isPlainWord
        ? this.#replaceWord(safe, secret)
        : replaceAll(safe, secret.text, PLACEHOLDER, (length) => this.#countCharacters(length));
    }
    return safe.replaceAll(PLACEHOLDER, REMOVED);
  }

  /** Replaces a plain word, but not within a key or a field's path, where the gap would even reveal it. */
  #replaceWord(text: string, { text: word, isSetting }: Secret): string {
    return text.replaceAll(word, (_: string, index: number) => {
      const name = findEnclosingName(text, index, index + word.length);
      this.#countCharacters(CHARACTERS_PER_VALUE + name.length);
      const isKept =
        name === word ? isSetting && this.#keys.has(word) : isSetting || this.#keys.has(name) || isFieldPath(name);
      return isKept ? word : PLACEHOLDER;
    });
  }
}

/** Returns the keys that lead to the value of a change. */
export function getKeys({ path }: RecordedChange): string[] {
  return path.split("/").slice(1);
}

/** Returns the changes of a mutator without secrets, as in a `RecordedReview`. */
export function redactPatch(
  patch: readonly RecordedChange[],
  isSecretObject: boolean,
  redact: Redactor["redact"],
): RecordedChange[] {
  return markReplacements(
    patch.map((change) =>
      "value" in change ? { ...change, value: redact(change.value, isSecretObject, getKeys(change)) } : change,
    ),
  );
}

/** Replaces all that a plugin keeps of a Secret, since even keys can be sensitive. Booleans and `undefined` stay. */
export function redactCachedSecret(cached: unknown): unknown {
  return cached === undefined || typeof cached === "boolean" ? cached : REMOVED;
}

/** Drops a whole Secret's kind, type and names, so that they aren't collected as secrets. Keeps other values. */
export function withoutPublicFields(cached: unknown): unknown {
  const secret = Object(cached) as Partial<KubernetesObject>;
  if (secret.apiVersion !== "v1" || secret.kind !== "Secret") return cached;
  return { ...secret, apiVersion: undefined, kind: undefined, type: undefined, metadata: secret.metadata?.annotations };
}

function toLookupKey(text: string): string {
  return text.length <= MAX_HASHED_LENGTH ? text : createHash("sha256").update(text, "utf16le").digest("base64");
}

/** Returns whether a variable's name suggests a secret, whose value is then removed even from within most other words. */
function isSecretName(name: string): boolean {
  return SECRET_FIELD.test(name) || /secret|pass|token|cred|(?:key|pwd?|auth)$/i.test(name);
}

function isSecretFlag(argument: unknown): boolean {
  if (typeof argument !== "string" || !FLAG.test(argument)) return false;
  const name = argument.replace(/^-+/, "");
  return SECRET_FIELD.test(name) || /(?:secret|pass)$/i.test(name);
}

/** Returns whether a path leads to a public field, to the value of a label, or to a user's group. */
function isPublic(path: Path): boolean {
  return PUBLIC_FIELD.test(path.key ?? "") || /^(?:labels|matchLabels|groups)$/.test(path.parent?.key ?? "");
}

/** Returns whether a path leads into a Secret's data, or into its annotations, which often repeat the data. */
function isSecretData(isSecretObject: boolean, path: Path): boolean {
  return isSecretObject && SECRET_DATA_PATH.test(path.prefix);
}

function isSecret(value: unknown, isSecretObject: boolean, path: Path): boolean {
  if (isSecretData(isSecretObject, path)) return true;
  return typeof value === "string" && path.isSecretField;
}
