const LINE_WIDTH = 98;
const MAX_SUMMARY_LENGTH = 240;

/**
 * Creates a JSDoc comment from the first paragraph of a schema's description. A long paragraph is cut after a sentence,
 * and a `Deprecated:` notice becomes a `@deprecated` tag.
 */
export function toDocComment(description: string | undefined, indent = ""): string {
  const text = (description ?? "").replaceAll("*/", "*\\/");
  const [firstParagraph = ""] = text.split(/\n\s*\n/, 1);
  // Ignore the list of enum values, because a deprecated value, such as a Pod's phase `Unknown`, leaves the field valid.
  const [fieldText = ""] = text.split("Possible enum values:");
  const deprecation = fieldText.includes("Deprecated:")
    ? /\bDeprecated: (.*)/.exec(collapseWhitespace(fieldText))?.[1]
    : undefined;
  const summary = truncateAtSentence(withoutTrailers(collapseWhitespace(firstParagraph)));
  const lines = wrap(summary, LINE_WIDTH - indent.length);
  if (deprecation !== undefined) {
    lines.push(...wrap(`@deprecated ${getFirstSentence(deprecation)}`, LINE_WIDTH - indent.length));
  }
  if (lines.length === 0) return "";
  if (lines.length === 1) return `${indent}/** ${lines[0]} */\n`;
  return [`${indent}/**`, ...lines.map((line) => `${indent} * ${line}`), `${indent} */\n`].join("\n");
}

function collapseWhitespace(text: string): string {
  // Leave single spaces alone, which is several times faster than replacing them.
  return text.replaceAll(/\s{2,}|[^\S ]/g, " ").trim();
}

/** Removes the deprecation notice, which becomes a tag, and the generic link to the API conventions. */
function withoutTrailers(paragraph: string): string {
  return paragraph
    .replace(/\bDeprecated: .*/, "")
    .replaceAll(/\s*More info: \S*\/api-conventions\.md\S*/g, "")
    .trim();
}

function truncateAtSentence(paragraph: string): string {
  if (paragraph.length <= MAX_SUMMARY_LENGTH) return paragraph;
  const sentenceEnds = [...paragraph.matchAll(/\.(?= [A-Z])/g)].map(({ index }) => index + 1);
  const end = sentenceEnds.findLast((index) => index <= MAX_SUMMARY_LENGTH) ?? sentenceEnds[0];
  return paragraph.slice(0, end);
}

function getFirstSentence(text: string): string {
  const periodIndex = text.search(/\.(?= |$)/);
  return periodIndex === -1 ? text : text.slice(0, periodIndex + 1);
}

/** @param text - words with single spaces between them */
function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let start = 0;
  for (let space = text.indexOf(" "); space !== -1;) {
    const nextSpace = text.indexOf(" ", space + 1);
    const wordEnd = nextSpace === -1 ? text.length : nextSpace;
    // Never wrap before an @, which would start a JSDoc tag.
    if (wordEnd - start > width && text[space + 1] !== "@") {
      lines.push(text.slice(start, space));
      start = space + 1;
    }
    space = nextSpace;
  }
  return text === "" ? lines : [...lines, text.slice(start)];
}
