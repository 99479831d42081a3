import { Document, visit } from "yaml";

// The library quotes by YAML 1.1 rules, but Go reads more as numbers, such as `0o17`, `0X1F` and `0b-1`. It first
// removes all underscores.
const NUMBER = /^[-+]?(?:0[box][-+]?[\da-f]+|(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?)$/i;
// JSON allows these characters in a string, but Go's YAML parser rejects them or reads them as line breaks.
const UNPRINTABLE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;
// Go takes a tab at the start of a block scalar for indentation, and the library drops spaces from a blank one.
const INDENTED_START = /^\n*[\t ]/;

/**
 * Formats data as YAML that has the same meaning in YAML 1.1, in YAML 1.2 and for kubectl. For example, the text `yes`
 * gets quotes, because it means `true` in YAML 1.1.
 * @internal
 */
export function formatYaml(data: unknown): string {
  const document = new Document(data, {
    version: "1.1",
    aliasDuplicateObjects: false,
  });
  visit(document, {
    Scalar(_, node) {
      const { value } = node;
      if (typeof value !== "string") return;
      const isNumber = NUMBER.test(value.replaceAll("_", ""));
      if (isNumber || value.search(UNPRINTABLE) !== -1 || INDENTED_START.test(value)) node.type = "QUOTE_DOUBLE";
    },
  });
  const toEscape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return document
    .toString({ lineWidth: 0, doubleQuotedMinMultiLineLength: Number.POSITIVE_INFINITY })
    .replaceAll(UNPRINTABLE, toEscape);
}
