/** Returns whether a string matches a glob such as `batch-*`. A `*` matches zero or more characters. */
export function matchesGlob(pattern: string, text: string): boolean {
  // Avoid a regular expression, which could backtrack catastrophically on a long, user-supplied name.
  const [start = "", ...parts] = pattern.split("*");
  const end = parts.pop();
  if (end === undefined) return text === pattern;
  if (!text.startsWith(start)) return false;
  let offset = start.length;
  for (const part of parts) {
    const index = text.indexOf(part, offset);
    if (index === -1) return false;
    offset = index + part.length;
  }
  return text.length - offset >= end.length && text.endsWith(end);
}
