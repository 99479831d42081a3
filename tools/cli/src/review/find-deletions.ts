/** Decides which objects `--old` reviews as deleted, where comparing the two versions' objects isn't enough. */
import { basename, join, relative, resolve, sep } from "node:path";
import { shellQuote } from "@gatewright/core/diagnostics";
import { createExcludeCheck } from "../files/exclude.ts";
import type { Manifest } from "../files/read-manifests.ts";

/** An object that another kustomization builds than in the old version. `from` and `to` are their folders. */
export interface Move {
  readonly old: Manifest;
  readonly from: string;
  readonly to: string;
}

interface Deletions {
  readonly deleted: readonly Manifest[];
  readonly notes: readonly string[];
}

/** The new version. */
interface Input {
  readonly cwd: string;
  readonly paths: readonly string[];
}

interface MoveContext extends Input {
  /** The folders of the kustomizations that are no bases. */
  readonly built: readonly string[];
  isSynced(folder: string): boolean;
  isFormerBase(folder: string): boolean;
  /** Returns whether a path of the old version corresponds to a current one. */
  isSamePath(path: string, oldPath: string): boolean;
}

interface FolderContext extends Input {
  /** The folder with the old manifests. */
  readonly source: string;
  readonly objects: readonly Manifest[];
  readonly oldObjects: readonly Manifest[];
  readonly exclude: readonly string[] | undefined;
}

const contains = (folder: string, path: string) => join(path, sep).startsWith(join(folder, sep));

/**
 * Finds the moves that are deletions. A base that no kustomization uses any more is built on its own, so its objects
 * seem to have moved, although nothing applies them.
 */
export function classifyMoves(moves: readonly Move[], context: MoveContext): Deletions {
  const { cwd, paths, built, isSynced, isFormerBase, isSamePath } = context;
  const isApplied = (folder: string) =>
    paths.some((path) => resolve(cwd, path) === resolve(cwd, folder)) || isSynced(folder);
  const deleted: Manifest[] = [];
  const notes = new Set<string>();
  for (const { old, from, to } of moves) {
    if (isApplied(to)) continue;
    const folder = relative(cwd, resolve(cwd, to)) || ".";
    const isParentBuilt = built.some((path) => isSamePath(path, from));
    // Without its kustomization, a folder is applied with its subfolders.
    const isFlattened = !isParentBuilt && listAncestors(folder).some((parent) => isSamePath(parent, from));
    if (isFormerBase(to) && !isFlattened) {
      deleted.push(old);
      notes.add(
        `no kustomization uses ${folder} any more, so its objects count as deleted; if you apply it separately, add ${shellQuote(folder)} to the paths`,
      );
    } else if (isParentBuilt || isFlattened) {
      // Otherwise, the kustomization was only renamed, or has a new parent.
      notes.add(
        `objects moved to another kustomization, ${folder}; if you don't apply it, use --exclude ${shellQuote(folder)} to review their deletion`,
      );
    }
  }
  return { deleted, notes: [...notes] };
}

function listAncestors(path: string): string[] {
  return path.split(sep).map((_, depth) => join(path, "../".repeat(depth + 1)));
}

/**
 * Selects the deletions among the objects that only a folder of old manifests has. That folder can also have manifests
 * that are outside of `paths`, so only those in the counterpart of a path count.
 */
export function selectDeletions(missing: readonly Manifest[], context: FolderContext): Deletions {
  const { cwd, source, exclude } = context;
  const isExcluded = createExcludeCheck(exclude);
  const counterparts = findCounterparts(context);
  const { deleted = [], unknown = [] } = Object.groupBy(missing, ({ kustomization, file = "" }) => {
    const oldFile = resolve(cwd, kustomization === undefined ? file : join(kustomization, "kustomization.yaml"));
    const match = counterparts.find(({ oldPath }) => contains(oldPath, oldFile));
    if (match === undefined) return "unknown";
    // A pattern such as `new/db` hasn't excluded `old/db`.
    const name = relative(cwd, join(match.path, relative(match.oldPath, oldFile)));
    return isExcluded(name.replaceAll(sep, "/")) ? "excluded" : "deleted";
  });
  const note = `objects that only ${source} has, and whose deletion is not checked: ${unknown.length}; use --old git:REF, or the same file names in both versions`;
  return { deleted, notes: unknown.length === 0 ? [] : [note] };
}

/** Pairs each path with the old folder, or with its namesake in there, if that has the same name or a file in common. */
function findCounterparts({ cwd, paths, source, objects, oldObjects }: FolderContext) {
  const listFiles = (manifests: readonly Manifest[], folder: string) =>
    new Set(
      manifests
        .map(({ file = "" }) => resolve(cwd, file))
        .flatMap((file) => (contains(folder, file) ? relative(folder, file) : [])),
    );
  const root = resolve(cwd, source);
  return paths.flatMap((argument) => {
    const path = resolve(cwd, argument);
    const hasCommonFile = (oldPath: string) => !listFiles(objects, path).isDisjointFrom(listFiles(oldObjects, oldPath));
    const namesake = join(root, basename(path));
    const isOnlyPath = paths.length === 1;
    if (isOnlyPath && basename(path) === basename(root)) return { path, oldPath: root };
    const oldPath = (isOnlyPath ? [namesake, root] : [namesake]).find(hasCommonFile);
    return oldPath === undefined ? [] : { path, oldPath };
  });
}
