/** Returns a function that tests a URL, or a path with forward slashes, against the patterns of `--exclude`. */
export function createExcludeCheck(patterns: readonly string[] = []): (name: string) => boolean {
  const expressions = ["node_modules", ...patterns].map(globToRegExp);
  return (name) => expressions.some((expression) => expression.test(name));
}

/**
 * Converts a pattern such as `charts/*.yaml` to an expression for paths. A pattern can start at any folder, whereas
 * `path.matchesGlob` wouldn't look below `..` or a hidden folder.
 */
function globToRegExp(pattern: string): RegExp {
  // Accept Windows separators, and ignore a leading `./` or `/` and a trailing `/`.
  const path = pattern.replaceAll("\\", "/").replaceAll(/^\.?\/|\/$/g, "");
  const source = path.split(/\*+/).map(RegExp.escape).join("[^/]*");
  return new RegExp(`(?:^|/)${source}(?:/|$)`);
}
