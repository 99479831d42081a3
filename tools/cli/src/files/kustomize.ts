import { execFile } from "node:child_process";
import { cp, mkdtemp, readdir, readFile, realpath, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import type { KubernetesObject } from "@gatewright/core";
import type { SourceObject } from "@gatewright/simulator";
import { asArray, asObject, asString, getPath } from "@gatewright/simulator/unstructured";
import jsonPatch from "fast-json-patch";
import { type FileError, ManifestError, parseManifests, type Place } from "@gatewright/simulator/manifests";

/** Matches the name of the file that tells kustomize how to build a folder. */
export const KUSTOMIZATION = /^(?:kustomization\.ya?ml|Kustomization)$/;

/** Fields of a kustomization with folders, with configuration files of kustomize, and with other files. */
const FOLDERS = ["resources", "bases", "components"];
const CONFIGURATIONS = ["generators", "transformers", "validators"];
const FILES = ["crds", "configurations", "patchesstrategicmerge", "path", "files", "envs", "env"];

/** Go reads the names of fields in any case, also `ſ` as `s`. */
const toField = (key: string) => key.toUpperCase().toLowerCase();

/** Annotation with the file from which kustomize has read an object. */
const ORIGIN = "config.kubernetes.io/origin";

const UNREACHABLE = "http://127.0.0.1:9";
/** Environment variables that prevent downloads by kustomize and by git. */
const OFFLINE = {
  GIT_ALLOW_PROTOCOL: "none",
  HTTP_PROXY: UNREACHABLE,
  HTTPS_PROXY: UNREACHABLE,
  NO_PROXY: "",
  http_proxy: UNREACHABLE,
  https_proxy: UNREACHABLE,
  no_proxy: "",
};

/** The paths in a kustomization, or in another configuration file of kustomize. */
export interface Kustomization {
  readonly isComponent: boolean;
  readonly references: readonly Reference[];
}

interface Reference {
  readonly field: string;
  /** The path as it is written, or a URL. */
  readonly text: string;
  readonly absolutePath: string;
  readonly place: Place;
}

/**
 * Reads a file that a folder contains. Rejects a link to a device such as `/dev/zero`, which would fill the memory.
 *
 * @throws ManifestError
 */
export async function readRegularFile(file: string): Promise<Buffer> {
  if ((await stat(file)).isFile()) return readFile(file);
  throw new ManifestError("not a regular file", { file, line: 1, column: 1 });
}

/** @throws ManifestError */
export async function readKustomization(file: string): Promise<Kustomization> {
  const documents = parseManifests(file, (await readRegularFile(file)).toString());
  const references = documents.flatMap(({ object, placeOf }) =>
    findPaths(object).map(
      ({ field, text, pointer }): Reference => ({
        field,
        text,
        absolutePath: resolve(dirname(file), text),
        place: { file, line: 1, column: 1, ...placeOf?.(pointer) },
      }),
    ),
  );
  return { isComponent: getPath(documents[0]?.object, "kind") === "Component", references };
}

function findPaths(value: unknown, field = "", pointer = ""): { field: string; text: string; pointer: string }[] {
  if (typeof value === "string") {
    if (![...FOLDERS, ...CONFIGURATIONS, ...FILES].includes(field)) return [];
    // In `files`, a file can have another name: `app.conf=production.conf`
    return [{ field, text: value.replace(/^[^/=\n]*=/, ""), pointer }];
  }
  return Object.entries(value ?? {}).flatMap(([key, child]) =>
    findPaths(child, Array.isArray(value) ? field : toField(key), `${pointer}/${key}`),
  );
}

export interface BuildOptions {
  /** Returns whether a URL is left out on purpose, so that it is no error. */
  isExcluded(url: string): boolean;
  /** `parseManifests` with a cache, because several kustomizations can have the same sources. */
  readonly parse: (file: string, text: string) => readonly SourceObject[];
}

/**
 * Builds a folder with kustomize. A field has its position in the source file. If kustomize has changed the field, its
 * position is the start of the kustomization. Downloads nothing: `errors` contains the resources that are left out.
 *
 * @param file - absolute path of the kustomization
 * @param env - environment variables, with the PATH of `kustomize` or `kubectl`
 * @throws ManifestError if the folder cannot be built
 */
export async function buildKustomization(
  file: string,
  env: NodeJS.ProcessEnv,
  { isExcluded, parse }: BuildOptions,
): Promise<{ objects: SourceObject[]; errors: FileError[] }> {
  const bases = await findBases(file);
  const missing = [...bases.values()].flat();
  const errors = missing.filter(({ text }) => !isExcluded(text)).map(toError);
  const wrapper = await realpath(await mkdtemp(join(tmpdir(), "gatewright-kustomize-")));
  try {
    const copy = missing.length > 0 ? await copyLocalPart(bases, wrapper) : undefined;
    const folder = await realpath(dirname(file));
    // A kustomization around the folder adds the annotation with the source file.
    const text = JSON.stringify({
      resources: [relative(wrapper, copy?.toCopy(folder) ?? folder)],
      buildMetadata: ["originAnnotations"],
    });
    await writeFile(join(wrapper, "kustomization.yaml"), text);
    const built = parseManifests(file, await runKustomize(wrapper, file, env));
    const texts = new Map<string, string>();
    const objects: SourceObject[] = [];
    for (const builtObject of built) {
      const { object, origin } = splitOrigin(builtObject.object as KubernetesObject);
      const absolute = origin === undefined ? file : resolve(wrapper, origin);
      const found = copy?.toOriginal(absolute) ?? absolute;
      // A patch can change the annotation.
      const path = (await stat(found).catch(() => undefined))?.isFile() ? found : file;
      const text = texts.get(path) ?? (await readRegularFile(path)).toString();
      texts.set(path, text);
      const source = findSource(object, parse(path, text));
      const placeOf = (pointer: string): Place => {
        const inSource = pointer === "" ? "" : findUnchangedField(source?.object, object, pointer);
        if (inSource === undefined) return { file, line: 1, column: 1 };
        return { file: path, line: 1, column: 1, ...source?.placeOf?.(inSource) };
      };
      objects.push({ object, file: path, placeOf });
    }
    // kustomize sorts the objects by their kinds.
    const getLine = ({ placeOf }: SourceObject) => placeOf?.("")?.line ?? 0;
    const sorted = [...Map.groupBy(objects, (object) => object.file).values()].flatMap((ofFile) =>
      ofFile.toSorted((a, b) => getLine(a) - getLine(b)),
    );
    return { objects: sorted, errors };
  } catch (error) {
    // Without the resources that were left out, patches can miss their target.
    if (errors.length > 0 && error instanceof ManifestError) return { objects: [], errors };
    throw error;
  } finally {
    await rm(wrapper, { recursive: true });
  }
}

function toError({ text, place }: Reference): FileError {
  // The address of a git repository can start with its host: `github.com/example/app`
  const isRemote = /:|^[^/][^/.]*\.[^/]+\/[^/]/.test(text) && !text.startsWith("..");
  return { message: `${text} ${isRemote ? "is not downloaded" : "does not exist"}`, place };
}

/**
 * Returns the files of a kustomization and of its bases, each with its resources that are not local.
 *
 * @throws ManifestError if a kustomization has another URL, for example that of a patch
 */
async function findBases(file: string, bases = new Map<string, Reference[]>()): Promise<Map<string, Reference[]>> {
  if (bases.has(file)) return bases;
  const missing: Reference[] = [];
  bases.set(file, missing);
  for (const reference of (await readKustomization(file)).references) {
    const { field, text, absolutePath, place } = reference;
    const isUrl = /^https?:/i.test(text);
    const found = isUrl ? undefined : await stat(absolutePath).catch(() => undefined);
    if (found === undefined && FOLDERS.includes(field)) missing.push(reference);
    else if (isUrl) throw new ManifestError(toError(reference).message, place);
    else if (found?.isDirectory() && FOLDERS.includes(field)) {
      const name = (await readdir(absolutePath)).find((fileName) => KUSTOMIZATION.test(fileName));
      if (name !== undefined) await findBases(join(absolutePath, name), bases);
    } else if (found?.isFile() && CONFIGURATIONS.includes(field)) {
      await findBases(absolutePath, bases);
    }
  }
  return bases;
}

/** Copies a kustomization and its bases to a folder, without the resources that are not local. */
async function copyLocalPart(bases: ReadonlyMap<string, readonly Reference[]>, target: string) {
  const folders = await Promise.all([...bases.keys()].map((file) => realpath(dirname(file))));
  let root = folders[0] ?? "";
  // The root of the file system already ends with a separator.
  while (!folders.every((folder) => join(folder, sep).startsWith(join(root, sep)))) root = dirname(root);
  const copy = join(target, "copy");
  const toCopy = (path: string) => join(copy, relative(root, path));
  // The copy of a folder contains the folders in it.
  const isInAnother = (folder: string) => folders.some((parent) => folder.startsWith(`${parent}${sep}`));
  for (const folder of new Set(folders.filter((candidate) => !isInAnother(candidate)))) {
    const filter = (path: string) => !/^(?:\.git|node_modules)$/.test(basename(path));
    await cp(folder, toCopy(folder), { recursive: true, filter });
  }
  for (const [file, missing] of bases) {
    const names = missing.map(({ text }) => text);
    const [content] = parseManifests(file, await readFile(file, "utf8"));
    const entries = Object.entries(asObject(content?.object)).map(([field, value]) => [
      field,
      FOLDERS.includes(toField(field)) ? asArray(value).filter((item) => !names.includes(String(item))) : value,
    ]);
    const path = join(toCopy(await realpath(dirname(file))), basename(file));
    if (names.length === 0) continue;
    // The copy of a symbolic link would write to the original file.
    await rm(path, { force: true });
    await writeFile(path, JSON.stringify(Object.fromEntries(entries)));
  }
  return {
    toCopy,
    toOriginal: (path: string) => (path.startsWith(copy) ? join(root, relative(copy, path)) : path),
  };
}

async function runKustomize(folder: string, file: string, env: NodeJS.ProcessEnv): Promise<string> {
  const run = async (binary: string, command: string) => {
    const options = { env: { ...env, ...OFFLINE }, maxBuffer: Number.POSITIVE_INFINITY };
    return (await promisify(execFile)(binary, [command, folder], options)).stdout;
  };
  const orNext = (error: NodeJS.ErrnoException) => {
    if (error.code !== "ENOENT") throw error;
    return undefined;
  };
  const fail = (message: string): never => {
    throw new ManifestError(message, { file, line: 1, column: 1 });
  };
  try {
    return (
      (await run("kustomize", "build").catch(orNext)) ??
      (await run("kubectl", "kustomize").catch(orNext)) ??
      fail("needs kustomize or kubectl, and neither is installed")
    );
  } catch (error) {
    if (error instanceof ManifestError) throw error;
    const { stderr = "", message } = error as { stderr?: string; message: string };
    // kustomize repeats the error for each base. The cause is at the end.
    const cause =
      stderr
        .trim()
        .split(/recursed accumulation of path '[^']*': /)
        .at(-1) || message;
    return fail(`cannot build this folder: ${cause.replace(/^error: /i, "").replaceAll(/\s+/g, " ")}`);
  }
}

/** Removes the annotation of kustomize from an object, and returns the path in this annotation. */
function splitOrigin(built: KubernetesObject): { object: KubernetesObject; origin?: string } {
  const { [ORIGIN]: origin = "", ...annotations } = built.metadata?.annotations ?? {};
  const { annotations: _, ...metadata } = built.metadata ?? {};
  const isEmpty = Object.keys(annotations).length === 0;
  const path = /^(?:path|configuredIn): (.*)$/m.exec(origin)?.[1];
  return {
    object: { ...built, metadata: isEmpty ? metadata : { ...metadata, annotations } },
    ...(path !== undefined && { origin: path }),
  };
}

/** Finds the document from which kustomize has built an object. kustomize can add a prefix or a suffix to its name. */
function findSource(
  { kind, metadata }: KubernetesObject,
  documents: readonly SourceObject[],
): SourceObject | undefined {
  const getName = ({ object }: SourceObject) => asString(getPath(object, "metadata", "name")) ?? "";
  const sameKind = documents.filter(({ object }) => getPath(object, "kind") === kind);
  return (
    sameKind.find((candidate) => getName(candidate) === metadata?.name) ??
    sameKind.find((candidate) => metadata?.name?.includes(getName(candidate))) ??
    documents[0]
  );
}

/** Returns the JSON pointer that a field of a built object has in its source; undefined if kustomize has changed it. */
function findUnchangedField(source: unknown, built: unknown, pointer: string): string | undefined {
  let [before, after] = [source, built];
  let inSource = "";
  for (let key of pointer.split("/").slice(1)) {
    after = getMember(after, key);
    const name = getPath(after, "name");
    // A patch can change the order of a list, such as the containers.
    if (Array.isArray(before) && name !== undefined) {
      const index = before.findIndex((item) => getPath(item, "name") === name);
      if (index === -1) return undefined;
      key = String(index);
    }
    before = getMember(before, key);
    inSource += `/${key}`;
  }
  return isDeepStrictEqual(before, after) ? inSource : undefined;
}

function getMember(value: unknown, escapedKey: string): unknown {
  return (Object(value) as Record<string, unknown>)[jsonPatch.unescapePathComponent(escapedKey)];
}
