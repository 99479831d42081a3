import { Diff, MarkedYaml, type MarkedYamlProps } from "@gatewright/ui";
import { diffYaml, toYamlLines } from "@gatewright/ui/yaml";
import { useMemo } from "preact/hooks";

type YamlViewProps = { value: unknown } & Pick<MarkedYamlProps, "findings" | "target">;

/** Shows a value as YAML, with marked fields. */
export function YamlView({ value, ...markProps }: YamlViewProps) {
  const { lines, findLineIndex } = useMemo(() => toYamlLines(value), [value]);
  return <MarkedYaml lines={lines} findLineIndex={findLineIndex} {...markProps} />;
}

/** Shows the changes between two values as a diff of their YAML. */
export function DiffView({ before, after }: { before: unknown; after: unknown }) {
  return <Diff hunks={useMemo(() => diffYaml(before, after), [before, after])} />;
}
