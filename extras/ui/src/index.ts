export { formatDuration, formatTimeOfDay, shorten } from "./format.ts";
export { Diff, MarkedYaml, type MarkedYamlProps } from "./marked-yaml.tsx";
export { Findings, ResultIcon, resultNames } from "./review-parts.tsx";
