import { mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { SourceObject } from "@gatewright/simulator";
import type { Changes } from "@gatewright/simulator/manifests";
import { asString, getPath } from "@gatewright/simulator/unstructured";
import type { Manifests, ReadOptions } from "../files/read-manifests.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { checkOutMergeBase } from "./git-checkout.ts";
import { readObjects } from "./read-objects.ts";

/** The objects in a path, or the error for a path without manifests. */
type ReadResult = Manifests | CommandError;

const isError = (value: unknown): value is CommandError => value instanceof CommandError;

/**
 * Reads the Kubernetes objects that were added or changed since an old version of the manifests in `paths`.
 *
 * @param source - `git:REF`, a file with the old manifests, or a folder with an old version of the working directory.
 *   For standard input, the folder has the old manifests
 * @param namespace - default namespace of the objects
 * @throws CommandError if the old version cannot be found
 */
export async function readChanges(
  terminal: Terminal,
  paths: readonly string[],
  source: string,
  { namespace, exclude }: { readonly namespace: string } & ReadOptions,
): Promise<Manifests & { readonly changes: Changes }> {
  // Share the parse cache, because most files are the same in both versions.
  const options = { exclude, parseCache: new Map() };
  const current = await readEach(terminal, paths, options);
  let old = await readOldVersion(terminal, paths, source, options);
  // If a folder has none of the paths, it isn't a copy of the working directory but holds the manifests themselves, as
  // in `review new --old old`.
  const isManifestFolder = !source.startsWith("git:") && old.every(isError) && !current.some(isError);
  if (isManifestFolder) old = await readEach(terminal, [source], options);
  // A path may be new or deleted, so fail only if it has no manifests in either version.
  const missingPathError = current.find((result, index) => isError(result) && isError(old[index] ?? result));
  if (missingPathError instanceof CommandError) throw missingPathError;
  const currentManifests = current.flatMap((result) => (isError(result) ? [] : result));
  const oldObjects = old
    .flatMap((result) => (isError(result) ? [] : result.objects))
    // Ignore old AdmissionReviews, because the API server doesn't store them.
    .filter(({ object }) => getPath(object, "kind") !== "AdmissionReview");
  const currentObjects = currentManifests.flatMap(({ objects }) => objects);
  const { changed, unchanged, deleted, old: oldVersions } = findChanges(currentObjects, oldObjects, namespace);
  // Don't infer deletions from such a folder, because it can also contain manifests that are outside `paths`.
  const changes = { unchanged, old: oldVersions, deleted: isManifestFolder ? [] : deleted };
  const isAllNew = changes.old.size + changes.deleted.length + changes.unchanged.length === 0;
  const note = isAllNew
    ? "--old has none of these files, so all objects are new"
    : `unchanged, and therefore not reviewed: ${changes.unchanged.length}`;
  return {
    objects: changed,
    changes,
    notes: [...currentManifests.flatMap(({ notes }) => notes), note],
    errors: currentManifests.flatMap(({ errors }) => errors),
  };
}

/** Reads each path in the old version. For an old file, or for standard input, there is a single result. */
async function readOldVersion(
  terminal: Terminal,
  paths: readonly string[],
  source: string,
  options: ReadOptions,
): Promise<ReadResult[]> {
  const { cwd } = terminal;
  const tempFolder = await mkdtemp(join(tmpdir(), "gatewright-old-"));
  try {
    const root = source.startsWith("git:")
      ? await checkOutMergeBase(cwd, source.slice("git:".length), paths, tempFolder)
      : resolve(cwd, source);
    const stats = await stat(root).catch(() => undefined);
    if (stats === undefined) {
      const message = `--old ${source} does not exist; for a git ref, use --old git:${source}`;
      throw new CommandError(message, exitCodes.wrongUsage);
    }
    if (stats.isFile() || paths.includes("-")) return [await readObjects(terminal, [source], options)];
    const oldPaths = paths.map((path) => relative(cwd, resolve(cwd, path)) || ".");
    return await readEach({ ...terminal, cwd: root }, oldPaths, options);
  } finally {
    await rm(tempFolder, { recursive: true });
  }
}

async function readEach(terminal: Terminal, paths: readonly string[], options: ReadOptions): Promise<ReadResult[]> {
  const results: ReadResult[] = [];
  for (const path of paths) {
    results.push(
      await readObjects(terminal, [path], options).catch((error: unknown) => {
        if (isError(error)) return error;
        throw error;
      }),
    );
  }
  return results;
}

/**
 * Compares Kubernetes objects with an old version of the manifests. An object that moved to another file does not count
 * as new or deleted.
 *
 * @param namespace - default namespace of the objects
 */
function findChanges(
  objects: readonly SourceObject[],
  old: readonly SourceObject[],
  namespace: string,
): Changes & { readonly changed: readonly SourceObject[] } {
  const getName = ({ object }: SourceObject) => asString(getPath(object, "metadata", "name"));
  const getId = (source: SourceObject): string => {
    const { object } = source;
    const name = getName(source);
    // An object with `generateName` has no identity, so only an identical manifest matches it.
    if (name === undefined) return JSON.stringify(object);
    // Ignore the version, so that `apps/v1beta1` and `apps/v1` identify the same object.
    const group = asString(getPath(object, "apiVersion"))?.replace(/\/?[^/]*$/, "");
    const objectNamespace = getPath(object, "metadata", "namespace") || namespace;
    return JSON.stringify([group, getPath(object, "kind"), objectNamespace, name]);
  };
  const unpairedOld = Map.groupBy(old, getId);
  const oldVersions = new Map<SourceObject, SourceObject>();
  const pairUp = (object: SourceObject, accepts: (candidate: SourceObject) => boolean) => {
    const candidates = unpairedOld.get(getId(object)) ?? [];
    const match = candidates.find(accepts);
    if (match === undefined || oldVersions.has(object)) return;
    oldVersions.set(object, match);
    candidates.splice(candidates.indexOf(match), 1);
  };
  // Several files can define the same object, so pair up within each file before looking for moved objects.
  for (const object of objects) pairUp(object, ({ file }) => file === object.file);
  for (const object of objects) pairUp(object, () => true);
  const { changed = [], unchanged = [] } = Object.groupBy(objects, (source) =>
    isDeepStrictEqual(source.object, oldVersions.get(source)?.object) ? "unchanged" : "changed",
  );
  for (const source of unchanged) oldVersions.delete(source);
  const deleted = [...unpairedOld.values()].flat().filter((object) => getName(object) !== undefined);
  return { changed, unchanged, deleted, old: oldVersions };
}
