import type { KubernetesObject } from "@gatewright/core";
import type { SourceHashes } from "@gatewright/core/config";
import { readRecord, toRecordedSources } from "../configurations/record.ts";
import type { LiveConfigurations } from "../registration/write-configurations.ts";

const MAX_LISTED_FILES = 5;

export interface SourceComparison {
  /** One line for each file that differs in the Pods. */
  readonly differences: string[];
  /** One line about what was and wasn't compared. */
  readonly scope: string;
}

/** Compares the files that a server has recorded with the project's. A file that either side lacks is no difference. */
export function compareSources(
  sources: SourceHashes | undefined,
  { validate }: LiveConfigurations,
  deployment: KubernetesObject | undefined,
): SourceComparison {
  const skipped = "the plugins' options and code weren't compared";
  if (sources === undefined) return { differences: [], scope: skipped };
  const own = toRecordedSources(sources, deployment);
  const recorded = validate && readRecord(validate)?.sources;
  const inPods = new Map(Object.entries((recorded?.keyId === own?.keyId && recorded?.files) || {}));
  const compared = new Map(Object.entries(own?.files ?? {}).filter(([name]) => inPods.has(name)));
  // The other names are relative to the configuration module, so they mean nothing if the Pods load a different one.
  const [config = ""] = sources.keys();
  if (!compared.has(config)) {
    return {
      differences: [],
      scope: `${skipped}, because that needs a current gatewright-server that runs ${config} uncompiled`,
    };
  }
  const differences = [...compared]
    .filter(([name, checksums]) => !checksums.some((checksum, index) => checksum === inPods.get(name)?.[index]))
    .map(([name]) => `the Pods run another version of ${name}: build and deploy an image with a new tag`);
  const others = [...sources.keys()].filter((name) => !compared.has(name));
  const listed = others.slice(0, MAX_LISTED_FILES);
  if (others.length > listed.length) listed.push(`${others.length - listed.length} more`);
  const files = compared.size === 1 ? config : `${compared.size} source files`;
  return { differences, scope: `compared ${files} with the image, but not ${["dependencies", ...listed].join(", ")}` };
}
