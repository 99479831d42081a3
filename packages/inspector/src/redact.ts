import type { KubernetesObject } from "@gatewright/core";
import type { RecordedChange } from "./recorded-review.ts";

const REMOVED = "(removed)";

/** Stands for `REMOVED` until all secrets of a text are replaced. */
const MARK = "\uE000";

/** Fields whose text is a secret in objects of any kind, such as `spec.password` of a custom resource. */
const SECRET_FIELD =
  /^(?:.*passw(?:or)?d|(?:.*[-_])?pass|passphrase|.*token|credentials?|.*(?:api|access|private|secret)[-_]?key|.*client[-_]?secret|authorization)$/i;

/**
 * Secrets that can be anywhere in a text: JSON Web Tokens, private keys, and passwords in URLs and in options such as
 * `--password=x` and `--password x`. The first lookahead finds the two dots of a token, so that the time grows only
 * linearly with the text.
 */
const SECRET_TEXT =
  /(?<![\w-])(?=[\w-]+\.[\w-]+\.)(?<before>[\w-]*?)\beyJ[\w-]+\.[\w-]+\.[\w-]*|-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)|(?<=:\/\/[^\s:/@]*:)[^\s@/]+(?=@)|(?<=:\/\/)[^\s:/@]{16,}(?=@)|(?<option>(?:passw(?:or)?d|pass|token|secret|(?:api|access|private|secret)[-_]?key)(?:=|(?<=(?<![\w-])--?[\w-]{1,60})\s+(?!-))|authorization:\s*\w+\s+)(?:"[^"]*"|'[^']*'|[^\s"',;&]+)/gi;

/** Removed secrets with fewer characters are not looked for in other texts, which would then be unreadable. */
const MIN_LENGTH = 5;

/**
 * Maximum number of searches in texts. Without it, an object with thousands of secrets would block the server for
 * minutes. The limit is reached after about 100 ms.
 */
const MAX_SEARCHES = 100_000;

/** Maximum number of different secrets. Each text is searched for all of them. */
const MAX_SECRETS = 5_000;

/** Fields that everybody may read. Environment variables often repeat them, and are then no secrets. */
const PUBLIC_FIELD = /^(?:apiVersion|kind|name|namespace|generateName|image|serviceAccountName|uid|username)$/;

/** Maximum number of levels. An object that a plugin logs can contain itself. */
const MAX_LEVELS = 100;

/** Removes the secrets of one review. @internal */
export interface Redactor {
  /** Finds the secrets of a value. Call it first for all values, because any text can repeat a secret. */
  collect(value: unknown, isSecretObject?: boolean): void;
  /**
   * Returns a copy without secrets: data and annotations of Secrets, values of environment variables, tokens, and copies
   * of these in `managedFields` and `last-applied-configuration`.
   *
   * @throws RangeError if the value is too complex
   * @param at - the keys that lead to the value, such as `["data", "password"]` for a value in a JSON Patch
   */
  redact<T>(value: T, isSecretObject?: boolean, at?: readonly string[]): T;
}

/** Creates a `Redactor`, which removes secrets from objects and texts. */
export function createRedactor(): Redactor {
  const secrets = new Set<string>();
  /** Texts that are no secrets. */
  const known = new Set<string>();
  const remove = (value: unknown): string => {
    if (typeof value === "boolean") return REMOVED;
    const text = String(value);
    if (secrets.size > MAX_SECRETS) throw new RangeError("the review is too complex to record");
    // The data of a Secret is in Base64, and a message can have the decoded text.
    for (const plain of [text, Buffer.from(text, "base64").toString()]) {
      // Texts such as annotations often contain the object as JSON.
      for (const spelling of [plain, JSON.stringify(plain).slice(1, -1)]) {
        if (spelling.length >= MIN_LENGTH && text !== REMOVED && !known.has(spelling)) secrets.add(spelling);
      }
    }
    return REMOVED;
  };
  let searches = 0;
  let isCollecting = false;
  const redactText = (text: string): string => {
    if (isCollecting) return text;
    searches += (1 + secrets.size) * (1 + text.length / 1_000);
    if (searches > MAX_SEARCHES) throw new RangeError("the review is too complex to record");
    let safe = text.replace(SECRET_TEXT, `$<before>$<option>${MARK}`);
    // The mark is shorter than any secret. With a longer text, secrets such as "remov" would let the result grow.
    for (const secret of secrets) safe = safe.replaceAll(secret, MARK);
    return safe.replaceAll(MARK, REMOVED);
  };
  const visit = (value: unknown, isSecretObject: boolean, keys: readonly string[]): unknown => {
    if (value === null || value === undefined) return value;
    if (keys.length > MAX_LEVELS) throw new RangeError("the review is too complex to record");
    if (typeof value !== "object") {
      if (isSecret(value, isSecretObject, keys)) return remove(value);
      if (typeof value !== "string") return value;
      if (!isPublic(keys) || value.search(SECRET_TEXT) !== -1) return redactText(value);
      known.add(value);
      return value;
    }
    if (Array.isArray(value)) {
      return value.map((item, index) => {
        // The value of an option can be the next argument: ["--password", "x"].
        const before: unknown = value[index - 1];
        const isOption = typeof before === "string" && /^--?[\w-]{1,100}$/.test(before);
        const option = isOption ? before.replace(/^-+/, "") : "";
        const isSecretItem = SECRET_FIELD.test(option) || /(?:secret|pass)$/i.test(option);
        const isValue = typeof item === "string" && !item.startsWith("-");
        const own = isSecretItem && isValue ? [...keys, "password"] : keys;
        return visit(item, isSecretObject, [...own, String(index)]);
      });
    }
    if (value instanceof Error) return redactText(String(value));
    const { kind, name } = value as { kind?: unknown; name?: unknown };
    const isOwn = isSecretObject || kind === "Secret";
    // A nested object, such as an item of a List, has its own fields. The data of a Secret can have any keys.
    const path = typeof kind === "string" && !isSecretData(isSecretObject, keys) ? [] : keys;
    // For example, a header of a probe: { name: Authorization, value: … }.
    const isSecretValue = typeof name === "string" && SECRET_FIELD.test(name);
    const copy: [string, unknown][] = [];
    for (const [key, member] of Object.entries(value)) {
      if (key === "managedFields" || key === LAST_APPLIED) continue;
      const own = isSecretValue && key === "value" ? "password" : key;
      copy.push([redactText(key), visit(member, isOwn, [...path, own])]);
    }
    return Object.fromEntries(copy);
  };
  return {
    collect(value, isSecretObject = false) {
      isCollecting = true;
      visit(value, isSecretObject, []);
      isCollecting = false;
      for (const knownText of known) secrets.delete(knownText);
    },
    redact: <T>(value: T, isSecretObject = false, at: readonly string[] = []) => visit(value, isSecretObject, at) as T,
  };
}

/** Returns the changes of a mutator without secrets, as in a `RecordedReview`. @internal */
export function redactPatch(
  patch: readonly RecordedChange[],
  isSecretObject: boolean,
  redact: Redactor["redact"] = createRedactor().redact,
): RecordedChange[] {
  return patch.map((change) => {
    const keys = change.path.split("/").slice(1);
    return "value" in change ? { ...change, value: redact(change.value, isSecretObject, keys) } : { ...change };
  });
}

/** Removes what a plugin keeps of a Secret, because keys can also be secrets. A boolean and a missing Secret stay. */
export function removeKept(kept: unknown): unknown {
  return kept === undefined || typeof kept === "boolean" ? kept : REMOVED;
}

/** Removes the kind, the type and the names of a whole Secret, so that messages can contain them. Other values stay. */
export function withoutPublicFields(kept: unknown): unknown {
  const secret = Object(kept) as Partial<KubernetesObject>;
  if (secret.apiVersion !== "v1" || secret.kind !== "Secret") return kept;
  return { ...secret, apiVersion: undefined, kind: undefined, type: undefined, metadata: secret.metadata?.annotations };
}

const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

function isPublic(keys: readonly string[]): boolean {
  return PUBLIC_FIELD.test(keys.at(-1) ?? "") || /^(?:labels|matchLabels)$/.test(keys.at(-2) ?? "");
}

/** Annotations of a Secret often repeat its data. */
function isSecretData(isSecretObject: boolean, keys: readonly string[]): boolean {
  // A list of Secrets begins with an index.
  const fields = /^(?:\d+\/)?(?:data|stringData|metadata\/annotations)(?:\/|$)/;
  return isSecretObject && fields.test(keys.join("/"));
}

function isSecret(value: unknown, isSecretObject: boolean, keys: readonly string[]): boolean {
  if (isSecretData(isSecretObject, keys)) return true;
  // `env` is a list of names and values: env/0/value.
  if (keys.at(-1) === "value" && keys.at(-3) === "env") return true;
  // Also an item of a list, such as password/0.
  const field = keys.findLast((key) => !/^\d+$/.test(key)) ?? "";
  return typeof value === "string" && SECRET_FIELD.test(field);
}
