import { toCompactObject } from "@gatewright/core/k8s";
import { REMOVED } from "../protocol/placeholders.ts";
import { findAssignments, getNextSyntax, type Syntax } from "./assignments.ts";
import { findEnvValue } from "./env-position.ts";
import { KnownSecrets } from "./known-secrets.ts";
import { canTakePassword, isSecretFlag, replaceSecretPatterns } from "./secret-patterns.ts";
import { appendKey, appendPairValue, ROOT, type ValuePath } from "./value-path.ts";
import { createTooComplexError, WorkLimit } from "./work-limit.ts";

/** Stands in for `REMOVED` during replacement. It's shorter than any secret, so one like "remov" can't match it. */
const PLACEHOLDER = "\uE000";

const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** Matches a key in the path of a field, as in `data[tls.key]`. */
const BRACKETED_KEY = /(?<=\[["']?)[^[\]"']+/g;

/** Maximum nesting depth, which stops the recursion if a plugin logs a circular object. */
const MAX_DEPTH = 100;

/** Removes the secrets of one review. Its methods throw a RangeError if the review is too complex. */
export interface Redactor {
  /** Finds the secrets of a plugin's input. Call it first for all inputs, because any text can repeat a secret. */
  collect(value: unknown, isSecretObject?: boolean): void;
  /** Like `collect`, for what a mutator has written. A field that equals a secret there can be a copy of it. */
  collectChange(value: unknown, isSecretObject?: boolean, keys?: readonly string[]): void;
  /**
   * Returns a copy without secrets: data and annotations of Secrets, values of environment variables, tokens, and
   * copies of these in `managedFields` and `last-applied-configuration`.
   *
   * @param keys - the keys that lead to the value, such as `["data", "password"]` for a value in a JSON Patch
   */
  redact<T>(value: T, isSecretObject?: boolean, keys?: readonly string[]): T;
  /** Like `redact`, for a plugin's messages, log lines and audit annotations. */
  redactOutput<T>(value: T): T;
  /** Returns the path of a field. Only a key in brackets can be a secret, if no collected value has that key. */
  redactField(field: string): string;
}

/** Creates the `Redactor` for one review. Its methods can be destructured. */
export function createRedactor(): Redactor {
  const visitor = new RedactingVisitor();
  return {
    collect: (value, isSecretObject = false) => void visitor.run("collect", value, isSecretObject, []),
    collectChange: (value, isSecretObject = false, keys = []) =>
      void visitor.run("collectChange", value, isSecretObject, keys),
    redact: (value, isSecretObject = false, keys = []) => visitor.run("redact", value, isSecretObject, keys),
    redactOutput: (value) => visitor.run("redactOutput", value, false, []),
    redactField: (field) => field.replace(BRACKETED_KEY, (key) => visitor.redactKey(key)),
  };
}

type Pass = Exclude<keyof Redactor, "redactField">;

/** Copies values without their secrets, and remembers each secret so that it's also removed wherever it recurs. */
class RedactingVisitor {
  readonly #limit = new WorkLimit();
  readonly #secrets = new KnownSecrets(this.#limit);
  #pass: Pass = "collect";
  /** Set for the passes that need no copy, and can therefore skip the searches in texts. */
  #isCollecting = true;

  run<T>(pass: Pass, value: T, isSecretObject: boolean, keys: readonly string[]): T {
    this.#pass = pass;
    this.#isCollecting = pass === "collect" || pass === "collectChange";
    let path = ROOT;
    for (const key of keys) {
      const name = key.replaceAll("~1", "/");
      if (this.#isCollecting) this.#secrets.addShown(name, "key");
      path = this.#appendKey(path, name);
    }
    return this.#visit(value, isSecretObject, path) as T;
  }

  /** A collected key stays intact even if it contains a secret's text. */
  redactKey(key: string): string {
    const safe = replaceSecretPatterns(key, PLACEHOLDER);
    if (safe === key && this.#secrets.isShown(key, "key")) return key;
    return this.#secrets.replace(safe, PLACEHOLDER, false).replaceAll(PLACEHOLDER, REMOVED);
  }

  #visit(value: unknown, isSecretObject: boolean, path: ValuePath): unknown {
    this.#limit.countValue(typeof value === "string" ? value.length : 0);
    if (value === null || value === undefined) return value;
    if (path.depth > MAX_DEPTH) throw createTooComplexError();
    if (typeof value !== "object") return this.#visitPrimitive(value, isSecretObject, path);
    if (Array.isArray(value)) return this.#visitArray(value, isSecretObject, path);
    if (value instanceof Error) return this.#visit(String(value), false, ROOT);
    return this.#visitObject(value, isSecretObject, path);
  }

  #visitPrimitive(value: unknown, isSecretObject: boolean, path: ValuePath): unknown {
    // Inputs have been collected, but a log line can have a new secret.
    const isNew = this.#pass !== "redact" && typeof value !== "boolean";
    const isSecretData = isSecretObject && path.section === "data";
    if (isSecretData || (path.isSecretField && path.env !== "value" && typeof value === "string")) {
      if (isNew) this.#secrets.add(String(value), "secret");
      return REMOVED;
    }
    if (typeof value !== "string" && path.env !== "value") return value;
    const text = String(value);
    const start = findEnvValue(path.env, text);
    if (start === undefined) return this.#visitText(text, path);
    if (path.env === "field") {
      const isDotenv = this.#collectAssignments(text, "dotenv");
      if (isDotenv && path.syntax === "dotenv") return this.#visitText(text, path);
    }
    const name = text.slice(0, start);
    if (isNew) this.#secrets.addVariable(name.slice(0, -1) || path.key, text.slice(start));
    return this.#isCollecting ? REMOVED : this.redactKey(name) + REMOVED;
  }

  #visitText(text: string, { place, syntax }: ValuePath): string {
    if (this.#isCollecting) {
      if (this.#pass === "collect" || place === "public") this.#secrets.addShown(text, place);
      this.#collectAssignments(text, syntax);
      return text;
    }
    if (place === "option" && this.#secrets.isPassword(text)) return REMOVED;
    const isOutput = this.#pass === "redactOutput";
    // Even a public field is redacted if it contains something like a token.
    let safe = replaceSecretPatterns(text, PLACEHOLDER);
    if (safe !== text || place !== "public" || !this.#secrets.isShown(text, "public")) {
      safe = this.#secrets.replace(safe, PLACEHOLDER, isOutput);
    }
    safe = this.#replaceAssignments(safe, isOutput && syntax === "other" ? "message" : syntax);
    return safe === text ? text : safe.replaceAll(PLACEHOLDER, REMOVED);
  }

  /** Returns whether the text has any assignment. */
  #collectAssignments(text: string, syntax: Syntax): boolean {
    const assignments = findAssignments(text, syntax, this.#limit);
    for (const { name, value } of assignments) this.#secrets.addVariable(name, value);
    return assignments.length > 0;
  }

  #replaceAssignments(text: string, syntax: Syntax): string {
    let safe = "";
    let position = 0;
    for (const { start, end } of findAssignments(text, syntax, this.#limit)) {
      safe += text.slice(position, start) + PLACEHOLDER;
      position = end;
    }
    return safe + text.slice(position);
  }

  /** @param command - the `command` that the items continue, if they're a container's `args` */
  #visitArray(items: readonly unknown[], isSecretObject: boolean, path: ValuePath, command?: unknown): unknown[] {
    const itemPath = appendKey(path, "0");
    const isCommand = path.syntax === "script";
    let syntax: Syntax = "script";
    let previous: unknown = Array.isArray(command) ? command.at(-1) : undefined;
    return items.map((item) => {
      syntax = getNextSyntax(previous, syntax);
      // Treat the argument after a secret flag, as in ["--token", "x"], like a `password` field.
      const isSecretArgument = isSecretFlag(previous) && typeof item === "string" && !item.startsWith("-");
      const place = canTakePassword(previous) ? "option" : itemPath.place;
      previous = item;
      if (isSecretArgument) return this.#visit(item, isSecretObject, { ...itemPath, isSecretField: true });
      const isArgument = isCommand || syntax === "variable";
      return this.#visit(item, isSecretObject, isArgument ? { ...itemPath, syntax, place } : itemPath);
    });
  }

  #visitObject(object: object, isSecretObject: boolean, path: ValuePath): object {
    const { kind, name, command } = object as Record<string, unknown>;
    const isInSecret = isSecretObject || kind === "Secret";
    // Restart the path at an embedded object, such as a List item, unless `kind` is just a key in a Secret's data,
    // or the name of a variable.
    const isSecretData = isSecretObject && path.section === "data";
    const parent = typeof kind === "string" && !isSecretData && path.env === undefined ? ROOT : path;
    const entries: [string, unknown][] = [];
    // Don't list the entries, because the limit on characters ends the visit of a huge map after a few of them.
    for (const key of Object.keys(object)) {
      // Drop both fields entirely, because they can repeat any part of the object.
      if (key === "managedFields" || key === LAST_APPLIED) continue;
      const member = (object as Record<string, unknown>)[key];
      const memberPath =
        key === "value" && typeof name === "string" ? appendPairValue(parent, name) : this.#appendKey(parent, key);
      const copy =
        key === "args" && Array.isArray(member) && Array.isArray(command)
          ? this.#visitArray(member, isInSecret, memberPath, command)
          : this.#visit(member, isInSecret, memberPath);
      if (this.#isCollecting) this.#secrets.addShown(key, "key");
      else entries.push([this.redactKey(key), copy]);
    }
    return this.#isCollecting ? object : toCompactObject(entries);
  }

  #appendKey(parent: ValuePath, key: string): ValuePath {
    this.#limit.countCharacters(key.length);
    return appendKey(parent, key);
  }
}
