import { isDeepStrictEqual } from "node:util";
import { getPath } from "@gatewright/core/k8s";
import type { SourceObject } from "@gatewright/simulator";
import { type ClusterOptions, withCluster } from "../arguments/cluster.ts";
import { readManifests } from "../files/read-manifests.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { oneLine } from "../terminal/escape.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { type Definition, DOMAIN_NAME, parseDefinition } from "./definition.ts";

const MAX_LISTED_KINDS = 5;

/**
 * Reads the CustomResourceDefinitions in files, folders and standard input (`-`). Skips other objects, because an
 * operator's manifests contain both.
 *
 * @throws CommandError if a path has no definition, or if two definitions of one resource differ
 */
export async function readDefinitions(terminal: Terminal, paths: readonly string[]): Promise<Definition[]> {
  const createUsageError = (message: string) => new CommandError(oneLine(message), exitCodes.wrongUsage);
  const definitionsByName = new Map<string, { definition: Definition; file: string }>();
  for (const path of paths) {
    const source = path === "-" ? "standard input" : path;
    const { objects, errors } = await readManifests(terminal, [path]);
    const [error] = errors;
    if (error !== undefined) {
      const { file, line, column } = error.place;
      throw createUsageError(`${file}:${line}:${column}: ${error.message}`);
    }
    const crds = objects.filter(({ object }) => getPath(object, "kind") === "CustomResourceDefinition");
    if (crds.length === 0) {
      throw createUsageError(
        `${source} has no CustomResourceDefinition${describeOtherKinds(objects)}: specify the file that defines the resource, or use --cluster`,
      );
    }
    for (const { object, file = source } of crds) {
      const definition = parseDefinition(object, file === "-" ? source : file);
      const name = `${definition.plural}.${definition.group}`;
      const earlier = definitionsByName.get(name);
      if (earlier !== undefined && !isDeepStrictEqual(earlier.definition, definition)) {
        throw createUsageError(
          `${earlier.file} and ${file} have different definitions of ${name}: specify only one of them`,
        );
      }
      definitionsByName.set(name, { definition, file });
    }
  }
  return [...definitionsByName.values()].map(({ definition }) => definition);
}

/** Returns a suffix for an error message that names the kinds of some objects: `, only Service, Deployment`. */
function describeOtherKinds(objects: readonly SourceObject[]): string {
  const kinds = new Set(
    objects.map(({ object }) => getPath(object, "kind")).filter((kind) => typeof kind === "string"),
  );
  return kinds.size === 0 ? "" : `, only ${[...kinds].slice(0, MAX_LISTED_KINDS).join(", ")}`;
}

/**
 * Reads CustomResourceDefinitions from a cluster, by names such as `reminders.office.example.com`.
 *
 * @throws CommandError if a definition does not exist
 */
export async function fetchDefinitions(
  terminal: Terminal,
  names: readonly string[],
  options: ClusterOptions,
): Promise<Definition[]> {
  return withCluster(terminal, options, async (connection) => {
    const definitions: Definition[] = [];
    for (const name of new Set(names)) {
      const isValidName = DOMAIN_NAME.test(name);
      const object = isValidName && (await connection.get("apiextensions.k8s.io/v1/customresourcedefinitions", name));
      if (!object) {
        const message = `the cluster has no CustomResourceDefinition ${oneLine(name)}: kubectl get crds lists the names`;
        throw new CommandError(message, exitCodes.wrongUsage);
      }
      definitions.push(parseDefinition(object, name));
    }
    return definitions;
  });
}
