/** One way to log in that a `www-authenticate` header offers. The scheme and the parameters' names are in lowercase. */
export interface Challenge {
  readonly scheme: string;
  readonly parameters: Map<string, string>;
}

/** A scheme, or a parameter with a quoted or a plain value. Source: RFC 9110, section 11. */
const SCHEME_OR_PARAMETER = /([^\s,="]+)(?:\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,]*)))?(,)?/g;

/** Parses a `www-authenticate` header, and keeps the order of its challenges. */
export function parseChallenges(header: string): Challenge[] {
  const challenges: Challenge[] = [];
  for (const [, name = "", quoted, plain, comma] of header.matchAll(SCHEME_OR_PARAMETER)) {
    const value = quoted?.replaceAll(/\\(.)/g, "$1") ?? plain;
    if (value !== undefined) challenges.at(-1)?.parameters.set(name.toLowerCase(), value);
    // A word before a comma can be the rest of an unquoted list, as in `scope=repository:a:pull,push,realm=…`.
    else if (comma === undefined) challenges.push({ scheme: name.toLowerCase(), parameters: new Map() });
  }
  return challenges;
}
