export { Diff, MarkedYaml, type MarkedYamlProps } from "./marked-yaml.tsx";
export { Findings, formatClock, formatTime, ResultIcon, resultNames, shorten } from "./review-parts.tsx";
