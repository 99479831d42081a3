import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import type { SourceObject } from "@gatewright/simulator";
import { asString, getPath } from "@gatewright/simulator/unstructured";
import { KUSTOMIZATION } from "../files/kustomize.ts";
import { isManifest, type Manifests, type ReadOptions } from "../files/read-manifests.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { readObjects } from "./read-objects.ts";
import type { Changes } from "@gatewright/simulator/manifests";

const FETCH_ALL =
  "fetch the full history with fetch-depth: 0 in actions/checkout, GIT_DEPTH: 0 in GitLab, or git fetch --unshallow";

/**
 * Reads the Kubernetes objects that were added or changed since an old version of the manifests in `paths`.
 *
 * @param source - `git:REF`, a file with the old manifests, or a folder with an old version of the working directory. For
 *   standard input, the folder has the old manifests
 * @param namespace - default namespace of the objects
 * @throws CommandError if the old version cannot be found
 */
export async function readChanges(
  terminal: Terminal,
  paths: readonly string[],
  source: string,
  { namespace, exclude }: { readonly namespace: string } & ReadOptions,
): Promise<Manifests & { readonly changes: Changes }> {
  const { cwd } = terminal;
  // Most files are the same in both versions, and are parsed only once.
  const options = { exclude, parsed: new Map() };
  const current = await readEach(terminal, paths, options);
  const temporary = await mkdtemp(join(tmpdir(), "gatewright-old-"));
  let old: (Manifests | CommandError)[];
  let hasOtherPaths = false;
  try {
    const root = source.startsWith("git:")
      ? await checkOut(cwd, source.slice("git:".length), paths, temporary)
      : resolve(cwd, source);
    const found = await stat(root).catch(() => undefined);
    if (found === undefined) {
      const message = `--old ${source} does not exist; for a git ref, use --old git:${source}`;
      throw new CommandError(message, exitCodes.wrongUsage);
    } else if (found.isFile() || paths.includes("-")) {
      old = [await readObjects(terminal, [source], options)];
    } else {
      const oldPaths = paths.map((path) => relative(cwd, resolve(cwd, path)) || ".");
      old = await readEach({ ...terminal, cwd: root }, oldPaths, options);
      // A folder such as `old` for `new`, and not another version of the working directory.
      hasOtherPaths = !source.startsWith("git:") && old.every(isError) && !current.some((result) => isError(result));
      if (hasOtherPaths) old = await readEach(terminal, [source], options);
    }
  } finally {
    await rm(temporary, { recursive: true });
  }
  // A path can be new, or all of its files can be deleted.
  const missing = current.find((result, index) => isError(result) && isError(old[index] ?? result));
  if (missing instanceof CommandError) throw missing;
  const found = current.flatMap((result) => (isError(result) ? [] : result));
  const before = old
    .flatMap((result) => (isError(result) ? [] : result.objects))
    // An API server does not store AdmissionReviews.
    .filter(({ object }) => getPath(object, "kind") !== "AdmissionReview");
  const { changed, deleted, ...others } = findChanges(
    found.flatMap(({ objects }) => objects),
    before,
    namespace,
  );
  // Such a folder can also contain manifests that are not in `paths`.
  const changes = { ...others, deleted: hasOtherPaths ? [] : deleted };
  const note =
    changes.old.size + changes.deleted.length + changes.unchanged.length === 0
      ? "--old has none of these files, so all objects are new"
      : `unchanged, and therefore not reviewed: ${changes.unchanged.length}`;
  return {
    objects: changed,
    changes,
    notes: [...found.flatMap(({ notes }) => notes), note],
    errors: found.flatMap(({ errors }) => errors),
  };
}

const isError = (value: unknown): value is CommandError => value instanceof CommandError;

/** Reads the objects of each path. The result of a path without manifests is an error. */
async function readEach(
  terminal: Terminal,
  paths: readonly string[],
  options: ReadOptions,
): Promise<(Manifests | CommandError)[]> {
  const results: (Manifests | CommandError)[] = [];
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
    // Each object with `generateName` is new, unless the manifest is the same.
    if (name === undefined) return JSON.stringify(object);
    const group = asString(getPath(object, "apiVersion"))?.replace(/\/?[^/]*$/, "");
    const within = getPath(object, "metadata", "namespace") ?? namespace;
    return JSON.stringify([group, getPath(object, "kind"), within, name]);
  };
  const remaining = Map.groupBy(old, getId);
  const found = new Map<SourceObject, SourceObject>();
  for (const isSameFile of [true, false]) {
    for (const object of objects) {
      const candidates = found.has(object) ? [] : (remaining.get(getId(object)) ?? []);
      const index = candidates.findIndex(({ file }) => !isSameFile || file === object.file);
      const [match] = index === -1 ? [] : candidates.splice(index, 1);
      if (match !== undefined) found.set(object, match);
    }
  }
  const { changed = [], unchanged = [] } = Object.groupBy(objects, (source) =>
    isDeepStrictEqual(source.object, found.get(source)?.object) ? "unchanged" : "changed",
  );
  for (const source of unchanged) found.delete(source);
  const deleted = [...remaining.values()].flat().filter((object) => getName(object) !== undefined);
  return { changed, unchanged, deleted, old: found };
}

/**
 * Writes the manifests of an old commit to `folder`. This is the merge base of HEAD and `ref`, so later commits on the
 * branch `ref` do not count as changes. Returns the folder that corresponds to the working directory.
 */
async function checkOut(cwd: string, ref: string, paths: readonly string[], folder: string): Promise<string> {
  if (paths.includes("-")) {
    const message = `--old git:${ref} needs files. For standard input, write the old manifests to a file: --old FILE`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const base = await findMergeBase(cwd, ref);
  const place = await runGit(cwd, ["rev-parse", "--show-toplevel", "--show-prefix"]);
  const [root = "", prefix = ""] = place.split("\n");
  const files = (await runGit(root, ["ls-tree", "-r", "-z", "--name-only", base])).split("\0");
  // A kustomization can use files of any type.
  const folders = files.filter((file) => KUSTOMIZATION.test(basename(file))).map((file) => dirname(file));
  const needed = files.filter(
    (file) => isManifest(file) || folders.some((parent) => parent === "." || file.startsWith(`${parent}/`)),
  );
  // git does not change its own index, and downloads no large files.
  const env = { GIT_INDEX_FILE: join(folder, "index"), GIT_LFS_SKIP_SMUDGE: "1" };
  await runGit(root, ["read-tree", base], { env });
  const tree = join(folder, "tree");
  const args = ["checkout-index", "-z", "--stdin", `--prefix=${tree}/`];
  await runGit(root, args, { env, input: needed.join("\0") });
  // git creates no folder if the old commit has no manifests in it.
  await mkdir(join(tree, prefix), { recursive: true });
  return join(tree, prefix);
}

async function findMergeBase(cwd: string, ref: string): Promise<string> {
  try {
    return (await runGit(cwd, ["merge-base", "HEAD", ref])).trim();
  } catch (error) {
    const isShallow = await runGit(cwd, ["rev-parse", "--is-shallow-repository"]).catch(() => "");
    if (isShallow.trim() !== "true") throw error;
    const message = `${(error as Error).message}; this is a shallow clone: ${FETCH_ALL}`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
}

/**
 * Runs git with `input` as its standard input, and returns the standard output.
 *
 * @throws CommandError with the reason that git gives
 */
async function runGit(
  cwd: string,
  args: readonly string[],
  { input = "", env = {} }: { readonly input?: string; readonly env?: NodeJS.ProcessEnv } = {},
): Promise<string> {
  try {
    // A pull request can contain a bare repository, whose settings run commands.
    const safe = ["-c", "safe.bareRepository=explicit", ...args];
    const running = promisify(execFile)("git", safe, {
      cwd,
      maxBuffer: Number.POSITIVE_INFINITY,
      env: { ...process.env, ...env },
    });
    // Without a listener, an early end of git would be an uncaught error. The promise rejects as well.
    running.child.stdin?.on("error", () => {}).end(input);
    return (await running).stdout;
  } catch (error) {
    const { code, stderr = "" } = error as { code?: unknown; stderr?: string };
    const said = /^(?:fatal: )?(.+)/.exec(stderr)?.[1] ?? "nothing found";
    const reason = code === "ENOENT" ? "command not found" : said;
    throw new CommandError(`git ${args.slice(0, 3).join(" ")}: ${reason}`, exitCodes.wrongUsage);
  }
}
