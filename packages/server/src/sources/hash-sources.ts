import type { SourceHashes } from "@gatewright/core/config";
import type { InspectedConfigFile } from "../loader/parse-config.ts";

/**
 * Hashes a configuration module and the project's files that it imports. The server and the CLI each do this, which
 * reveals a stale image. Returns undefined for YAML, which comes with the manifests.
 * @internal
 */
export async function hashSources({ path, text, file }: InspectedConfigFile): Promise<SourceHashes | undefined> {
  if (text !== undefined) return undefined;
  // Import the parser lazily, because most commands and all YAML servers don't need it.
  const { hashSourceGraph } = await import("./source-graph.ts");
  return hashSourceGraph(path, file.deployment?.image);
}
