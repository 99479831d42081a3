/** Matches a run of asterisks, a character class, or one character, which can be escaped. */
const TOKENS = /\*+|\[(?:\\.|[^\]])*\]|\\?./gsu;

/**
 * Returns a function that tests a path against an `include` or `exclude` of Argo CD. Unlike in `path.matchesGlob`, `*`
 * and `?` match slashes and leading dots. An invalid pattern matches nothing. Source: github.com/gobwas/glob
 */
export function createArgoGlob(pattern: string): (path: string) => boolean {
  let depth = 0;
  const source = pattern.replaceAll(TOKENS, (token) => {
    if (token.startsWith("*")) return ".*";
    if (token === "?") return ".";
    if (token.startsWith("[")) return toCharacterClass(token);
    if (token === "{") {
      depth++;
      return "(?:";
    }
    if (depth > 0 && token === "}") {
      depth--;
      return ")";
    }
    return depth > 0 && token === "," ? "|" : escapeCharacter(token);
  });
  try {
    const expression = new RegExp(`^${source}$`, "su");
    return (path) => expression.test(path);
  } catch {
    return () => false;
  }
}

/** A class is either one range, such as `[0-9]`, or a list of characters. `!` negates it. */
function toCharacterClass(token: string): string {
  const [, negation, content = ""] = /^\[(!?)(.*?)\]?$/su.exec(token) ?? [];
  const [, first, last] = /^(.)-(.)$/su.exec(content) ?? [];
  const members =
    first && last ? `${RegExp.escape(first)}-${RegExp.escape(last)}` : content.replaceAll(/\\?./gsu, escapeCharacter);
  return `[${negation ? "^" : ""}${members}]`;
}

const escapeCharacter = (character: string): string => RegExp.escape(character.replace(/^\\/, ""));
