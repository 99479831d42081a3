import { createHash } from "node:crypto";
import { CHANGED, MUTATED, REMOVED } from "../protocol/placeholders.ts";
import { replaceAll } from "./replace-all.ts";
import { isSecretVariable } from "./secret-patterns.ts";
import { getScope, type Scope, type Source } from "./secret-scope.ts";
import { createTooComplexError, type WorkLimit } from "./work-limit.ts";

/** Shorter secrets aren't searched for in other strings, because chance matches would make those unreadable. */
const MIN_SECRET_LENGTH = 5;

/** Maximum number of different secrets. Each text is searched for all of them. */
const MAX_SECRETS = 5_000;

/** V8 hashes a longer string only by its length, so a Map would compare it with all others of that length. */
const MAX_HASHED_LENGTH = 16_383;

const MAX_NAME_LENGTH = 200;

const SCOPES_BY_WIDTH: readonly Scope[] = ["quote", "word", "anywhere"];

/** Match at `lastIndex` if a name or a path starts or ends there. An escaped line break, as in JSON, is no part of one. */
const WORD_START = /(?<!(?<!\\)[\w\]][./-]?)/y;
const WORD_END = /(?![./-]?\w)/y;

/** Match at `lastIndex` around a value that is set apart from its sentence, as in `"x"`, `a: x` or `the value x.` */
const QUOTE_START = /(?<=^|["'`=(]|: |\bvalue )/y;
const QUOTE_END = /(?![./ -]?\w)/y;

/** Like `QUOTE_START`, in a text that names the variable, which can also say `A is x` or `sets A to x`. */
const VALUE_START = new RegExp(String.raw`${QUOTE_START.source}|(?<=\b(?:is|to) )`, "y");
const VALUE_END = new RegExp(String.raw`${QUOTE_END.source}|(?<==[^\s=]{1,100})(?= )`, "y");

/** Matches at `lastIndex` where a command takes a password: `-pX`, `-a X`, `-u name:X` or `name:X@host`. */
const PASSWORD_START = /(?<=(?<![^\s"'])(?:-[apPw] ?["']?|-u ["']?\w{1,50}:))|(?<=\w:)(?=[^\s@]{1,100}@)/y;

/**
 * Where a review shows a text:
 * - `public`: in a field that is never sensitive, such as a name or an image
 * - `field`: in any other structured field
 * - `text`: in an argument or an annotation, which can be the copy of a secret
 * - `option`: as the argument after an option that can take a password, such as `-p`
 * - `key`: as a key
 */
export type Place = "public" | "field" | "text" | "option" | "key";

interface Secret {
  readonly text: string;
  readonly key: string;
  readonly scope: Scope;
}

/** The hidden values of one review, and the visible ones that can equal them by chance. */
export class KnownSecrets {
  /** The secrets, by `toLookupKey`. */
  readonly #secrets = new Map<string, Secret>();
  /** The names of the variables with ordinary values, by these values. */
  readonly #variables = new Map<string, Set<string>>();
  /** The lookup keys of the secrets that aren't mere settings. */
  readonly #passwords = new Set<string>();
  readonly #shown: Record<Place, Set<string>> = {
    public: new Set(),
    field: new Set(),
    text: new Set(),
    option: new Set(),
    key: new Set(),
  };
  readonly #limit: WorkLimit;

  constructor(limit: WorkLimit) {
    this.#limit = limit;
  }

  addVariable(name: string, value: string): void {
    const source = isSecretVariable(name) ? "credential" : "setting";
    this.add(value, source);
    if (value === "" || name === "" || name.length > MAX_NAME_LENGTH || getScope(value, source) === "anywhere") return;
    this.#variables.getOrInsertComputed(value, () => new Set()).add(name);
  }

  /** Remembers a secret with its Base64-decoded and JSON-escaped forms, which messages and annotations can contain. */
  add(text: string, source: Source): void {
    if (text.length < MIN_SECRET_LENGTH || text === REMOVED || text === CHANGED || text === MUTATED) return;
    this.#addForms(text, source);
    const decoded = Buffer.from(text, "base64").toString();
    // A variable that doesn't decode to text isn't Base64.
    if (source === "secret" || !decoded.includes("\uFFFD")) this.#addForms(decoded, source);
  }

  #addForms(plain: string, source: Source): void {
    if (plain.length < MIN_SECRET_LENGTH) return;
    if (this.#secrets.size > MAX_SECRETS) throw createTooComplexError();
    const scope = getScope(plain, source);
    for (const text of [plain, JSON.stringify(plain).slice(1, -1)]) {
      const key = toLookupKey(text);
      if (source !== "setting") this.#passwords.add(key);
      const known = this.#secrets.get(key);
      if (known === undefined || SCOPES_BY_WIDTH.indexOf(scope) > SCOPES_BY_WIDTH.indexOf(known.scope)) {
        this.#secrets.set(key, { text, key, scope });
      }
    }
  }

  addShown(text: string, place: Place): void {
    if (text.length >= MIN_SECRET_LENGTH) this.#shown[place].add(toLookupKey(text));
  }

  isShown(text: string, place: Place): boolean {
    return this.#shown[place].has(toLookupKey(text));
  }

  isPassword(text: string): boolean {
    return this.#passwords.has(toLookupKey(text));
  }

  /** @param isOutput - whether a plugin has written the text, as a message, a log line or an audit annotation */
  replace(text: string, placeholder: string, isOutput: boolean): string {
    if (text.length < MIN_SECRET_LENGTH) return text;
    this.#limit.countSearches(1 + this.#secrets.size, text);
    let safe = text;
    for (const secret of this.#secrets.values()) {
      if (secret.text.length > safe.length) continue;
      if (secret.scope !== "anywhere") {
        // Any password fits where a command takes one, so a gap there reveals nothing.
        if (this.#passwords.has(secret.key)) {
          safe = this.#replaceBetween(safe, secret.text, placeholder, [PASSWORD_START, WORD_END]);
        }
        safe = this.#replaceWord(safe, secret, placeholder, isOutput);
      } else if (!this.#shown.public.has(secret.key)) {
        safe = replaceAll(safe, secret.text, placeholder, (length) => this.#limit.countCharacters(length));
      }
    }
    return isOutput ? this.#replaceNamedValues(safe, placeholder) : safe;
  }

  /** Replaces even an ordinary value if the text says whose value it is, as in `MODE has the value "fast"`. */
  #replaceNamedValues(text: string, placeholder: string): string {
    this.#limit.countSearches(this.#variables.size, text);
    let safe = text;
    for (const [value, names] of this.#variables) {
      if (!text.includes(value)) continue;
      this.#limit.countSearches(names.size, text);
      const isNamed = names
        .values()
        .some((name) => this.#replaceBetween(text, name, "", [WORD_START, WORD_END]) !== text);
      if (isNamed) safe = this.#replaceBetween(safe, value, placeholder, [VALUE_START, VALUE_END]);
    }
    return safe;
  }

  #replaceWord(text: string, { text: word, key, scope }: Secret, placeholder: string, isOutput: boolean): string {
    const shown = this.#shown;
    if ((scope === "quote" && !isOutput) || !text.includes(word) || shown.public.has(key) || shown.field.has(key))
      return text;
    // A message can name a key without meaning the secret that equals it.
    const needsQuotes = scope === "quote" || shown.key.has(key);
    if (needsQuotes && (!isOutput || shown.text.has(key))) return text;
    return this.#replaceBetween(
      text,
      word,
      placeholder,
      needsQuotes ? [QUOTE_START, QUOTE_END] : [WORD_START, WORD_END],
    );
  }

  #replaceBetween(text: string, word: string, placeholder: string, [start, end]: [RegExp, RegExp]): string {
    return text.replaceAll(word, (_: string, index: number) => {
      this.#limit.countValue();
      start.lastIndex = index;
      end.lastIndex = index + word.length;
      return start.test(text) && end.test(text) ? placeholder : word;
    });
  }
}

function toLookupKey(text: string): string {
  return text.length <= MAX_HASHED_LENGTH ? text : createHash("sha256").update(text, "utf16le").digest("base64");
}
