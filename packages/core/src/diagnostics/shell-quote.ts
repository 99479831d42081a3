/** Matches a word without special characters. zsh expands a leading `=` to the path of a command. */
const PLAIN_WORD = /^(?!=)[\w./:=@%+,-]+$/;
/** Matches characters that a terminal interprets or hides. Some can erase a quote before the user copies it. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

/**
 * Quotes a value in a printed command if necessary, so that sh, bash and zsh pass it on as one unchanged argument. The
 * command can still take a value with a leading dash for an option.
 *
 * @internal
 */
export function shellQuote(text: string): string {
  if (PLAIN_WORD.test(text)) return text;
  if (!UNPRINTABLE.test(text)) return `'${text.replaceAll("'", String.raw`'\''`)}'`;
  // A command substitution drops trailing newlines, so they stay outside of it.
  const end = text.split("").findLastIndex((unit) => unit !== "\n") + 1;
  const trailingNewlines = end < text.length ? `'${text.slice(end)}'` : "";
  // Use printf, because dash lacks `$'…'`.
  return `"$(printf '${text.slice(0, end).replaceAll(/\W/gu, toOctalEscapes)}')"${trailingNewlines}`;
}

function toOctalEscapes(character: string): string {
  return Array.from(new TextEncoder().encode(character), (byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
}
