import { readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { SourceObject } from "@gatewright/simulator";
import { asObject, getPath } from "@gatewright/simulator/unstructured";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { oneLine, shellQuote } from "../terminal/output.ts";
import { readStdin, type Terminal } from "../terminal/terminal.ts";
import { buildKustomization, KUSTOMIZATION, readKustomization, readRegularFile } from "./kustomize.ts";
import { type FileError, ManifestError, parseManifests } from "@gatewright/simulator/manifests";

/** Matches the names of files with expected results of Kuttl and Chainsaw tests, such as `00-assert.yaml`. */
const EXPECTATION = /(?:^|-)assert[-.]|^\d+-errors?[-.]/;

/** Number of kustomizations that are built at the same time. */
const BUILDS = 4;

const EMPTY = "standard input is empty: check the command before the pipe";

export interface Manifests {
  /** All documents. Some are not Kubernetes objects, such as the values of a chart. */
  readonly objects: readonly SourceObject[];
  /** Files and folders that were skipped, and the reasons. */
  readonly notes: readonly string[];
  readonly errors: readonly FileError[];
}

export interface ReadOptions {
  /** Files, folders and URLs to skip, such as `k8s/old`, `*-test.yaml` and `github.com`. */
  readonly exclude?: readonly string[] | undefined;
  /** Objects of files that were parsed before, by path and text. Parsing takes most of the time. */
  readonly parsed?: Map<string, readonly SourceObject[]>;
}

/**
 * Reads Kubernetes objects from files, from all manifests in folders, and from standard input (`-`). Builds folders
 * with a kustomization, as Argo CD and Flux do.
 *
 * @throws CommandError if a path does not exist, or if standard input is empty
 */
export async function readManifests(
  terminal: Terminal,
  paths: readonly string[],
  { exclude = [], parsed = new Map() }: ReadOptions = {},
): Promise<Manifests> {
  const { cwd, env } = terminal;
  const objects: SourceObject[] = [];
  const notes: string[] = [];
  const errors: FileError[] = [];
  const excluded = ["node_modules", ...exclude].map(toExpression);
  const isExcluded = (name: string) => excluded.some((expression) => expression.test(name));
  const parse = (file: string, text: string) => {
    const key = `${file}\n${text}`;
    const found = parsed.get(key) ?? parseManifests(file, text);
    parsed.set(key, found);
    return found;
  };
  const add = (file: string, text: string, isNamed: boolean) => {
    try {
      objects.push(...parse(file, text));
    } catch (error) {
      if (!(error instanceof ManifestError)) throw error;
      // A folder can contain other files, such as a `tsconfig.json` with comments.
      if (isNamed || /apiVersion/.test(text)) errors.push({ message: error.message, place: error.place });
      else notes.push(`${file} is not a Kubernetes object`);
    }
  };
  for (const path of paths) {
    if (path === "-") {
      const text = await readStdin(terminal);
      // Empty input means that the previous command of the pipeline failed. The result must not look like success.
      if (text.trim() === "") throw new CommandError(EMPTY, exitCodes.wrongUsage);
      add("-", text, true);
      continue;
    }
    const show = (file: string) => (isAbsolute(path) ? file : relative(cwd, file));
    const listed = await listManifests(cwd, path, isExcluded);
    notes.push(...listed.notes.map(([file, note]) => `${show(file)} ${note}`));
    for (const file of listed.files) {
      const place = { file: show(file), line: 1, column: 1 };
      try {
        // `review <(helm template .)` names a pipe.
        const read = file === resolve(cwd, path) ? readFile : readRegularFile;
        add(place.file, decode(await read(file)), place.file === path);
      } catch (error) {
        errors.push({ message: getReason(error as NodeJS.ErrnoException), place });
      }
    }
    const addError = ({ message, place }: FileError) => {
      // Several kustomizations can have the same base.
      const error = { message, place: { ...place, file: show(place.file) } };
      if (!errors.some((known) => isDeepStrictEqual(known, error))) errors.push(error);
    };
    const build = async (file: string) => {
      try {
        const built = await buildKustomization(file, env, { isExcluded, parse });
        built.errors.forEach(addError);
        return built.objects.map((object) => ({
          ...object,
          file: show(object.file ?? file),
          placeOf(pointer: string) {
            const place = object.placeOf?.(pointer);
            return place && { ...place, file: show(place.file ?? file) };
          },
        }));
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        // For example, a link without a target.
        if (code !== undefined) {
          const message = getReason(error as NodeJS.ErrnoException);
          addError({ message, place: { file, line: 1, column: 1 } });
        } else if (error instanceof ManifestError) addError(error);
        else throw error;
        return [];
      }
    };
    for (let index = 0; index < listed.kustomizations.length; index += BUILDS) {
      const builds = listed.kustomizations.slice(index, index + BUILDS).map(build);
      objects.push(...(await Promise.all(builds)).flat());
    }
    if (objects.some((object) => object.file === path && isConfiguration(object))) {
      const name = oneLine(path);
      const message = `${name} is a Gatewright configuration file: use -c ${shellQuote(name)}`;
      throw new CommandError(message, exitCodes.wrongUsage);
    }
  }
  return { objects, notes, errors };
}

/** Returns whether a document is a Gatewright configuration file, which has `webhooks` with `plugins`. */
function isConfiguration({ object }: SourceObject): boolean {
  const webhooks = Object.values(asObject(getPath(object, "webhooks")));
  return webhooks.some((webhook) => Array.isArray(getPath(webhook, "plugins")));
}

/** Decodes UTF-8, or UTF-16 with a byte order mark, which older versions of PowerShell write. */
function decode(bytes: Buffer): string {
  const mark = bytes.toString("latin1", 0, 2);
  const encoding = mark === "\xFF\xFE" ? "utf-16le" : mark === "\xFE\xFF" ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}

function getReason({ code, message }: NodeJS.ErrnoException): string {
  return code === "ENOENT" ? "the file does not exist" : message;
}

/** Absolute paths of the manifests and kustomizations in a folder. */
interface Listing {
  readonly files: readonly string[];
  /** Kustomizations that are not the base of another one. */
  readonly kustomizations: readonly string[];
  /** Skipped files and folders, and the reasons. */
  readonly notes: readonly (readonly [path: string, reason: string])[];
}

/**
 * Lists the manifests in a folder. If `path` is a file, lists only this file.
 *
 * @throws CommandError if the folder has no manifests, or is a Helm chart
 */
async function listManifests(cwd: string, path: string, isExcluded: (name: string) => boolean): Promise<Listing> {
  const fail = (why: string): never => {
    throw new CommandError(`${oneLine(path)} ${why}`, exitCodes.wrongUsage);
  };
  const root = resolve(cwd, path);
  const found = await stat(root).catch((error) => fail(`cannot be read: ${getReason(error)}`));
  if (!found.isDirectory()) return { files: [root], kustomizations: [], notes: [] };
  // With `withFileTypes`, links to folders are not followed, as in kubectl and git. Such links can be circular.
  const entries = await readdir(root, { recursive: true, withFileTypes: true });
  const all = entries
    .filter((entry) => !entry.isDirectory() && isManifest(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((file) => !isExcluded(relative(cwd, file).replaceAll(sep, "/")))
    .sort();
  if (all.length === 0) fail("has no .yaml, .yml or .json file");
  const hidden = new Set(all.flatMap((file) => findHiddenFolder(root, file) ?? []));
  const charts = all.filter((file) => basename(file) === "Chart.yaml").map((file) => dirname(file));
  if (charts.includes(root))
    fail(`is a Helm chart: use helm template ${shellQuote(oneLine(path))} | gatewright review -`);
  const isIn = (folders: Iterable<string>, file: string) =>
    [...folders].some((folder) => file.startsWith(`${folder}${sep}`));
  const isKustomization = (file: string) => KUSTOMIZATION.test(basename(file));

  const applied = all.filter((file) => !isIn(hidden, file) && !isIn(charts, file));
  const kustomizations = await Promise.all(
    applied.filter(isKustomization).map(async (file) => {
      // `buildKustomization` reports the error.
      const content = await readKustomization(file).catch(() => undefined);
      return { file, folder: dirname(file), ...content };
    }),
  );
  const used = new Set(
    kustomizations.flatMap(({ references = [] }) => references.map(({ absolutePath }) => absolutePath)),
  );
  const folders = kustomizations.map(({ folder }) => folder);
  const files = applied.filter((file) => !isKustomization(file));
  const isExpectation = (file: string) => EXPECTATION.test(basename(file));
  /** Returns a note about the first of these files, with the number of the others. */
  const note = ([first, ...others]: readonly string[], reason: string) => {
    const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
    return first === undefined ? [] : [[first, `${reason}${more}`] as const];
  };
  return {
    files: files.filter((file) => !isIn(folders, file) && !isExpectation(file)),
    kustomizations: kustomizations
      // A base and a component are applied only with the kustomizations that use them.
      .filter(({ folder, isComponent }) => folder === root || !(used.has(folder) || isComponent))
      .map(({ file }) => file),
    notes: [
      ...note([...hidden], "is a hidden folder"),
      ...note(
        charts.filter((folder) => !isIn(charts, folder)),
        "is a Helm chart: review the output of helm template",
      ),
      ...note(
        files.filter((file) => isIn(folders, file) && !used.has(file)),
        "is not used by any kustomization",
      ),
      ...note(files.filter(isExpectation), "is the expected result of a test"),
    ],
  };
}

/** Returns whether a file in a folder is read, such as `apps/web.yaml`. */
export function isManifest(name: string): boolean {
  return /\.(?:ya?ml|json)$/.test(name) || KUSTOMIZATION.test(basename(name));
}

/** Returns the path of the outermost hidden folder that contains a file. */
function findHiddenFolder(path: string, file: string): string | undefined {
  const parts = dirname(relative(path, file)).split(sep);
  const index = parts.findIndex((part) => /^\.[^.]/.test(part));
  return index === -1 ? undefined : join(path, ...parts.slice(0, index + 1));
}

/** Converts a pattern such as `charts/*.yaml` to an expression for paths. A pattern can start at any folder. */
function toExpression(pattern: string): RegExp {
  const path = pattern.replaceAll("\\", "/").replaceAll(/^\.?\/|\/$/g, "");
  const text = path.replaceAll(/[.+?^${}()|[\]]/g, String.raw`\$&`).replaceAll(/\*+/g, "[^/]*");
  return new RegExp(`(?:^|/)${text}(?:/|$)`);
}
