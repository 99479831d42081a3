export { Diff, MarkedYaml, type MarkedYamlProps } from "./marked-yaml.tsx";
export { Findings, formatClock, formatDuration, ResultIcon, resultNames, shorten } from "./review-parts.tsx";
