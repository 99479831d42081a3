import { resultNames } from "@gatewright/ui";
import { useEffect, useRef } from "preact/hooks";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import type { Filter } from "../state/model.ts";

type Result = RecordedReview["result"];

const RESULTS: readonly Result[] = ["denied", "error", "changed", "allowed"];

/** Elements in which `/` types a character instead of acting as a shortcut. */
const TEXT_INPUT_SELECTOR = "input:not([type=radio]), [contenteditable]";

interface FilterProps {
  filter: Filter;
  onChange: (change: Partial<Filter>) => void;
}

interface ResultFilterProps extends FilterProps {
  counts: Readonly<Record<Result, number>>;
  total: number;
}

/** Shows a radio button for each result, with its number of reviews. */
export function ResultFilter({ filter, onChange, counts, total }: ResultFilterProps) {
  const choices = [
    { result: "" as const, name: "All", count: total },
    ...RESULTS.map((result) => ({ result, name: resultNames[result], count: counts[result] })),
  ];
  return (
    <fieldset class="results">
      <legend class="hidden">Result</legend>
      {choices.map(({ result, name, count }) => (
        <label key={result}>
          <input type="radio" name="result" checked={filter.result === result} onChange={() => onChange({ result })} />
          {name} <span>{count}</span>
        </label>
      ))}
    </fieldset>
  );
}

interface SearchFiltersProps extends FilterProps {
  plugins: readonly string[];
  namespaces: readonly string[];
}

/** Filters by text, plugin and namespace. Pressing `/` focuses the search box. */
export function SearchFilters({ filter, onChange, plugins, namespaces }: SearchFiltersProps) {
  const search = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const focusSearch = (event: KeyboardEvent) => {
      // The YAML editor is in a shadow root, for which `event.target` would only be the host element.
      const target = event.composedPath()[0] as Element;
      if (event.key !== "/" || target.matches(TEXT_INPUT_SELECTOR)) return;
      event.preventDefault();
      search.current?.focus();
    };
    addEventListener("keydown", focusSearch);
    return () => removeEventListener("keydown", focusSearch);
  }, []);

  return (
    <div class="filters">
      <input
        ref={search}
        type="search"
        placeholder="Search  /"
        aria-label="Search"
        aria-keyshortcuts="/"
        value={filter.text}
        onInput={(event) => onChange({ text: event.currentTarget.value })}
      />
      <select
        aria-label="Plugin"
        value={filter.plugin}
        onChange={(event) => onChange({ plugin: event.currentTarget.value })}
      >
        <option value="">Plugin</option>
        {plugins.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <select
        aria-label="Namespace"
        value={filter.namespace}
        onChange={(event) => onChange({ namespace: event.currentTarget.value })}
      >
        <option value="">Namespace</option>
        {namespaces.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </div>
  );
}
