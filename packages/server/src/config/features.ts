import type { ConfigFile } from "./schema.ts";

/** A configuration key that is implemented by an optional package. @internal */
export interface Feature {
  readonly key: "inspector" | "tracing";
  readonly packageName: string;
}

// This package depends on none of them, so that an image contains only the features that its server uses.
const FEATURES: readonly Feature[] = [
  { key: "inspector", packageName: "@gatewright/inspector" },
  { key: "tracing", packageName: "@gatewright/opentelemetry" },
];

/** Returns the features that a configuration turns on. @internal */
export function listFeatures(file: ConfigFile): Feature[] {
  return FEATURES.filter(({ key }) => Boolean(file[key]));
}
