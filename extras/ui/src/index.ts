export { formatDuration, formatTimeOfDay, shorten } from "./format.ts";
export { JsonPatch } from "./json-patch.tsx";
export { Diff, MarkedYaml, type MarkedYamlProps } from "./marked-yaml.tsx";
export { Findings, ResultIcon, resultNames } from "./review-parts.tsx";
