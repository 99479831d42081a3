/** Shows YAML that is already divided into lines. The playground uses these components without a YAML library. */
import { useEffect, useRef, useState } from "preact/hooks";
import { shorten } from "./format.ts";
import type { Finding, Hunk, YamlLine } from "./yaml.ts";

/** Longer output is truncated, because rendering a 1 MB object takes seconds. */
const MAX_LINES = 1000;
/** How many lines, starting with a marked one, stay visible when the output is truncated. */
const CONTEXT_LINES = 10;

export interface MarkedYamlProps {
  lines: readonly YamlLine[];
  /** Returns the index of the line of a field. */
  findLineIndex: (field: string) => number;
  /** Shown below the lines of their fields. */
  findings?: readonly Finding[];
  /** The field to scroll to. Pass a new object to scroll again. @default the field of the first finding */
  target?: { readonly field: string } | undefined;
  /** Adds a button to each finding, which calls this function. */
  onEdit?: (field: string) => void;
}

/** Shows lines of YAML, with marked fields. */
export function MarkedYaml({ lines, findLineIndex, findings = [], target, onEdit }: MarkedYamlProps) {
  const [showsAll, setShowsAll] = useState(false);
  const container = useRef<HTMLPreElement>(null);
  const targetLine = useRef<HTMLDivElement>(null);
  const findingsByLine = Map.groupBy(
    findings.filter(({ field }) => field),
    ({ field = "" }) => findLineIndex(field),
  );
  const targetField = target?.field ?? findings.find((finding) => finding.field)?.field;
  const targetIndex = targetField && findLineIndex(targetField);
  // Never truncate a marked line.
  const lineLimit = Math.max(MAX_LINES, ...[...findingsByLine.keys()].map((line) => line + CONTEXT_LINES));
  const visibleLines = showsAll ? lines : lines.slice(0, lineLimit);
  useEffect(() => {
    if (container.current === null || targetLine.current === null) return;
    container.current.scrollTop = targetLine.current.offsetTop - container.current.clientHeight / 3;
    if (target) container.current.scrollIntoView({ block: "nearest" });
  }, [lines, target]);

  return (
    <pre ref={container} class="yaml" tabIndex={0}>
      {visibleLines.map(({ indent, key, afterKey }, index) => {
        const lineFindings = findingsByLine.get(index) ?? [];
        return (
          <>
            <div
              class={lineFindings[0] ? `line marked ${lineFindings[0].kind}` : "line"}
              ref={index === targetIndex ? targetLine : null}
            >
              {indent}
              <span class="key">{key}</span>
              {shorten(afterKey)}
            </div>
            {lineFindings.map(({ plugin, message, kind, field = "" }) => (
              <div class={`note ${kind}`}>
                <b>{plugin}</b> {shorten(message)}
                {onEdit && (
                  <button type="button" aria-label={`Edit ${field}`} onClick={() => onEdit(field)}>
                    Edit
                  </button>
                )}
              </div>
            ))}
          </>
        );
      })}
      {visibleLines.length < lines.length && (
        <button type="button" onClick={() => setShowsAll(true)}>
          Show all {lines.length} lines
        </button>
      )}
    </pre>
  );
}

/** Shows the result of `diffYaml`. */
export function Diff({ hunks }: { hunks: readonly Hunk[] | undefined }) {
  if (hunks === undefined) return <p>There are too many changes to show them as a diff.</p>;
  if (hunks.length === 0) return <p>The objects are identical.</p>;
  return (
    <pre class="yaml diff" tabIndex={0}>
      {hunks.map(({ lines, oldStart }) => (
        <>
          <div class="hunk">Line {oldStart}</div>
          {lines.slice(0, MAX_LINES).map((line) => {
            const text = shorten(line);
            if (line.startsWith("+")) return <ins>{text}</ins>;
            if (line.startsWith("-")) return <del>{text}</del>;
            return <div>{text}</div>;
          })}
          {lines.length > MAX_LINES && <p>{lines.length - MAX_LINES} more lines</p>}
        </>
      ))}
    </pre>
  );
}
