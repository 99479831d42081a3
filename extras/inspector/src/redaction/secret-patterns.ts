/** Recognizes secrets by their names and their formats. */

/** Fields whose text is a secret in objects of any kind, such as `spec.password` of a custom resource. */
const SECRET_FIELD =
  /(?:passw(?:or)?d|(?:^|[-_])(?:pass|pw)|token|(?:api|access|private|secret)[-_]?key|client[-_]?secret)$|^(?:passphrase|credentials?|authorization)$/i;

const SECRET_VARIABLE =
  /pass(?:w|phrase)|_(?:pass|pwd?)_|(?:secrets?|pass|token|cred(?:ential)?s?|key|pwd?|auth(?:orization)?)_?\d{0,2}$/i;

/** A command-line flag without a value: `--token`, `-pass`. */
const FLAG = /^--?[\w-]{1,100}$/;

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
  /(?<option>(?:passw(?:or)?d|pass|(?<![a-z\d+/])pwd?(?==[^=])|token|secret|(?:api|access|private|secret)[-_]?key)(?:=|(?<=(?<![\w-])--?[\w-]{1,60})\s+(?!-))|authorization:\s*\w+\s+)(?:"[^"]*"|'[^']*'|[^\s"',;&]+)/,
];
const SECRET_TEXT = new RegExp(SECRET_PATTERNS.map(({ source }) => source).join("|"), "gi");

/** Every match of `SECRET_TEXT` needs one of these parts. Few texts have one, and they're much faster to find. */
const SECRET_TEXT_HINT = /[=\s@]|eyJ/i;

/** Replaces tokens, private keys, and the passwords in URLs and options. */
export function replaceSecretPatterns(text: string, placeholder: string): string {
  return SECRET_TEXT_HINT.test(text) ? text.replace(SECRET_TEXT, `$<before>$<option>${placeholder}`) : text;
}

export function isSecretField(key: string): boolean {
  return SECRET_FIELD.test(key);
}

/** Returns whether a variable's name suggests a secret. A name such as `TOKEN_TTL` or `SECRET_NAME` doesn't. */
export function isSecretVariable(name: string): boolean {
  return SECRET_VARIABLE.test(name);
}

export function isSecretFlag(argument: unknown): boolean {
  if (typeof argument !== "string" || !FLAG.test(argument)) return false;
  const name = argument.replace(/^-+/, "");
  return SECRET_FIELD.test(name) || /(?:secret|pass)$/i.test(name);
}

/** Returns whether an argument is an option that takes a password in some programs, such as `-a` in `redis-cli`. */
export function canTakePassword(argument: unknown): boolean {
  return typeof argument === "string" && /^-[apPw]$/.test(argument);
}
