/**
 * Configures the site's search. VitePress sends the text of these functions to the browser, so they cannot use other
 * variables.
 *
 * Besides words, the index has two kinds of terms that only a whole query matches, and that outrank all words:
 * `PAGE_TITLE:…`, and `API_NAME:…` for a name of one word, such as `serve`, which titles would otherwise bury. These
 * prefixes are longer than the distance that a fuzzy match of a word can bridge.
 */

/** A heading with its text. `titles` are the headings above it. */
interface Section {
  readonly id: string;
  readonly title: string;
  readonly titles: readonly string[];
  readonly text: string;
}

export const miniSearch = {
  options: {
    fields: ["title", "titles", "text", "page", "api"],
    extractField: (section: Section, field: string) => {
      const { id, title, titles } = section;
      if (field === "api") {
        const isApiName = /(?<!\/docs)\/reference\/(?!commands|configuration|doctor)/.test(id) && titles.length === 2;
        return (isApiName && /^([A-Za-z][a-z]+)(?:\(\))?$/.exec(title)?.[1]) || "";
      }
      if (field !== "page") return section[field as keyof Section] as string;
      if (titles.length > 0 || /\/(errors|alerts)\//.test(id)) return "";
      // Add this guide's name in the sidebar, which would otherwise only find the package `@gatewright/testing`.
      if (id.includes("/docs/guides/test.html")) return `${title}\nTesting`;
      // Add a file name such as `deploying`, which is a synonym of the title "Installing in a cluster".
      return `${title}\n${/\/docs\/(\w+ing)\.html/.exec(id)?.[1] ?? ""}`;
    },
    // A query has no field.
    tokenize: (text: string, field?: string) => {
      const toWords = (part: string): string[] => part.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
      // Stop words would match every heading that contains them.
      const isKeyword = (word: string) =>
        !/^(?:an?|and|by|do|for|from|how|i|in|is|my|of|on|or|the|to|vs|with)$/.test(word);
      const toStem = (word: string) =>
        word.replace(/(?<=\w{3})s$/, "").replace(/(?<=\w{4})(?:(?:at)?(?:ing|ion|ed?)|ment)$/, "");
      const toPhrases = (words: string[]) =>
        words.length === 0 ? [] : [`PAGE_TITLE:${words.join(" ")}`, `PAGE_TITLE:${words.map(toStem).join(" ")}`];

      if (field === "api") return text === "" ? [] : [`API_NAME:${text}`];
      if (field === "page") {
        const titles = text.split("\n").map((title) => toWords(title).filter(isKeyword));
        // A short title also matches from a later word on. A long one is a sentence, whose words aren't all its topic.
        const tails = titles.flatMap((words) =>
          words.length > 4 ? [words] : words.map((_, index) => words.slice(index)),
        );
        return [...new Set(tails.flatMap(toPhrases))];
      }
      // Index a name such as GW_CLUSTER both as a whole and by its parts.
      const words = [...toWords(text), ...(text.toLowerCase().match(/\w+_\w+/g) ?? [])];
      if (field !== undefined) return words;
      const keywords = words.filter(isKeyword);
      // Titles omit the product's name, as in "uninstall gatewright". At the start of a query, it begins a command.
      const topic = keywords.at(-1) === "gatewright" ? keywords.slice(0, -1) : keywords;
      const phrases = new Set([keywords, topic].flatMap(toPhrases));
      return [...keywords, ...phrases, `API_NAME:${text.trim().replace("()", "")}`];
    },
    // Keep the case of API names.
    processTerm: (term: string) => term,
  },
  searchOptions: {
    prefix: (term: string) => !term.startsWith("API_NAME:"),
    fuzzy: (term: string) => (term.includes(":") ? false : 0.2),
    boostDocument: (id: string, term: string, stored?: Record<string, unknown>) => {
      if (term.startsWith("API_NAME:")) return 1e6;
      // The page of an error or an alert only comes first in a search for its name.
      if (/\/(errors|alerts)\//.test(id)) {
        const isExactName = id.endsWith(`#${term}`) && /^(gw_|gatewright)/.test(term);
        return isExactName ? 4 : 0.7;
      }
      // Demote the generated reference, whose many short sections would outrank the guides.
      const weight = /(?<!\/docs)\/reference\//.test(id) ? 0.4 : 1;
      if (!term.startsWith("PAGE_TITLE:")) return weight;
      // Prefer the main page of a task, such as `deploying`, to that of a variant, such as "Installing with Helm".
      const rank = /\/docs\/\w+ing\.html/.test(id) ? 2 : 1;
      // Prefer the title of which the query is the largest part.
      return (weight * rank * 1e5) / String(stored?.["title"]).length;
    },
  },
};
