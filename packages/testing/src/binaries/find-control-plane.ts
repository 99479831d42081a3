import { join, resolve } from "node:path";
import type { ControlPlaneBinaries, ControlPlaneVersions, FoundControlPlane } from "./binaries.ts";
import { findControlPlaneInPath, readVersion } from "./binaries-in-path.ts";
import { type CachedBinaries, cacheBinaries, getCacheDirectory } from "./binary-cache.ts";
import { downloadControlPlane, downloadEnvtest, ENVTEST_BINARIES, envtestRelease } from "./download-control-plane.ts";
import { findMissingBinaries, isExecutable } from "./executables.ts";
import { findCondaInstaller, installFromConda, NO_INSTALLER } from "./install-from-conda.ts";
import { getPlatform } from "./platform.ts";
import { openRecentFailures, type RecentFailures } from "./recent-failures.ts";

/** The Kubernetes and etcd releases with which Gatewright is tested. @internal */
export const controlPlaneVersions: ControlPlaneVersions = { kubernetes: "1.38.0", etcd: "3.7.5" };

/** The releases that are installed from conda-forge, which gets new releases later. */
const condaVersions: ControlPlaneVersions = { kubernetes: "1.34.3", etcd: "3.4.16" };

const BINARIES = ["etcd", "kube-apiserver", "kube-controller-manager", "kubectl"];

/** Options for `findControlPlane`, which finds or downloads the Kubernetes control plane binaries. */
export interface FindControlPlaneOptions {
  /**
   * Requires exactly these versions, whatever the source.
   * @default any supported Kubernetes release, and a pinned one for a download
   */
  versions?: ControlPlaneVersions;
  /** The base URLs of the releases, for example on a mirror. macOS uses `envtest`. @default the official ones */
  releases?: { kubernetes: string; etcd: string; envtest?: string };
  /** Receives progress output one line at a time, without the trailing newline. @default console.error */
  log?: (line: string) => void;
  /**
   * Read for `KUBEBUILDER_ASSETS`, `GATEWRIGHT_SKIP_DOWNLOAD`, `PATH`, `XDG_CACHE_HOME`, `HOME`, `HTTPS_PROXY` and
   * `NO_PROXY`, and passed to conda.
   * @default process.env
   */
  env?: NodeJS.ProcessEnv;
}

/** A source whose binaries are downloaded into the user's cache. */
interface CachedSource {
  source: FoundControlPlane["source"];
  versions: ControlPlaneVersions;
  /** Identifies the download among the recent failures. */
  key: string;
  cache: CachedBinaries;
}

/** A stable error code that identifies why the control plane binaries are unavailable. */
export type ControlPlaneUnavailableCode =
  /** `KUBEBUILDER_ASSETS` is set, but the directory lacks a binary. Tests are never skipped for this reason. */
  | "ASSETS_INCOMPLETE"
  /** `KUBEBUILDER_ASSETS` has other releases than the option `versions`. Tests are never skipped for this reason. */
  | "ASSETS_VERSION_MISMATCH"
  /** This machine has no suitable binaries, and they cannot or must not be downloaded. */
  | "NOTHING_FOUND";

/** Thrown when the Kubernetes control plane binaries are unavailable. The message explains how to get them. */
export class ControlPlaneUnavailable extends Error {
  override readonly name = "ControlPlaneUnavailable";
  readonly code: ControlPlaneUnavailableCode;

  constructor(code: ControlPlaneUnavailableCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * Finds the Kubernetes control plane binaries, such as etcd.
 * Uses the first of these sources that works, and never builds from source:
 * 1. the directory in the environment variable `KUBEBUILDER_ASSETS`, as controller-runtime's envtest does
 * 2. the official releases in the user's cache
 * 3. the binaries in `PATH`
 * 4. the conda-forge binaries in the user's cache
 * 5. a download into the cache: the official releases, or on macOS envtest's, which lack kube-controller-manager
 * 6. an installation from conda-forge into the cache, with micromamba, mamba or conda
 * 7. the binaries in `PATH` without kube-controller-manager
 *
 * `GATEWRIGHT_SKIP_DOWNLOAD=1` disables 5 and 6. After a failure, each of them is skipped for an hour.
 *
 * @throws {ControlPlaneUnavailable} if none of these works, or if `KUBEBUILDER_ASSETS` is incomplete or has other
 * releases than `versions`
 */
export async function findControlPlane(options: FindControlPlaneOptions = {}): Promise<FoundControlPlane> {
  const { log = console.error, env = process.env } = options;
  if (env.KUBEBUILDER_ASSETS) {
    return loadAssets(resolve(env.KUBEBUILDER_ASSETS), options.versions);
  }
  const official = createOfficialSource(options, log, env);
  const conda = createCondaSource(options, log, env);
  if (await isCached(official)) return getCachedBinaries(official);
  const inPath = await findControlPlaneInPath(env, options.versions);
  if (inPath.found?.kubeControllerManager) return inPath.found;
  if (await isCached(conda)) return getCachedBinaries(conda);
  // envtest's cache comes last, so that a user can still get kube-controller-manager from one of the sources above.
  const envtest = createEnvtestSource(options, log, env);
  if (envtest && (await isCached(envtest))) return getCachedBinaries(envtest);

  const download = await tryDownloads(envtest ?? official, conda, env);
  if ("found" in download) return download.found;
  if (inPath.found) return inPath.found;
  const reasons = inPath.reason ? [inPath.reason, ...download.reasons] : download.reasons;
  throw new ControlPlaneUnavailable(
    "NOTHING_FOUND",
    `Could not find kube-apiserver, kubectl and etcd: ${reasons.join(", and ")}.\n${download.advice}`,
  );
}

/** Fills the cache from the first source that works. If none does, returns the reasons and what the user can do. */
async function tryDownloads(
  release: CachedSource,
  conda: CachedSource,
  env: NodeJS.ProcessEnv,
): Promise<{ found: FoundControlPlane } | { reasons: string[]; advice: string }> {
  if (isEnabled(env.GATEWRIGHT_SKIP_DOWNLOAD)) {
    const advice = "Unset GATEWRIGHT_SKIP_DOWNLOAD, or add the binaries to PATH.";
    return { reasons: ["GATEWRIGHT_SKIP_DOWNLOAD is set"], advice };
  }
  const failures = openRecentFailures(env);
  const hasInstaller = (await findCondaInstaller(env)) !== undefined;
  const reasons: string[] = [];
  for (const source of hasInstaller ? [release, conda] : [release]) {
    const failure = await tryFillCache(source, failures);
    if (failure === undefined) return { found: getCachedBinaries(source) };
    reasons.push(failure);
  }
  if (!hasInstaller) reasons.push(NO_INSTALLER);
  const remedy = hasInstaller ? "Add the binaries to PATH" : "Install micromamba";
  return {
    reasons,
    advice: `${remedy}, or check the network, HTTPS_PROXY and NO_PROXY, and delete ${failures.folder} to try again.`,
  };
}

function createOfficialSource(
  { versions = controlPlaneVersions, releases }: FindControlPlaneOptions,
  log: (line: string) => void,
  env: NodeJS.ProcessEnv,
): CachedSource {
  const version = `${versions.kubernetes}-etcd-${versions.etcd}`;
  const create = (workspace: string) =>
    downloadControlPlane(workspace, versions, { log, env }, releases).catch(throwDownloadError);
  return {
    source: "cache",
    versions,
    key: JSON.stringify([version, releases]),
    cache: { name: "control-plane", version, binaries: BINARIES, create, log, env },
  };
}

/** Returns undefined except on macOS, and if the option `versions` requires another release than the pinned one. */
function createEnvtestSource(
  { versions = envtestRelease.versions, releases }: FindControlPlaneOptions,
  log: (line: string) => void,
  env: NodeJS.ProcessEnv,
): CachedSource | undefined {
  const { kubernetes, etcd } = envtestRelease.versions;
  if (getPlatform().os !== "darwin" || versions.kubernetes !== kubernetes || versions.etcd !== etcd) return undefined;
  const version = `envtest-${kubernetes}-etcd-${etcd}`;
  const create = (workspace: string) =>
    downloadEnvtest(workspace, { log, env }, releases?.envtest).catch(throwDownloadError);
  return {
    source: "envtest",
    versions,
    key: JSON.stringify([version, releases]),
    cache: { name: "control-plane", version, binaries: ENVTEST_BINARIES, create, log, env },
  };
}

function throwDownloadError(cause: Error): never {
  throw new Error(`the download failed (${cause.message.trim().split("\n")[0]})`, { cause });
}

function createCondaSource(
  { versions = condaVersions }: FindControlPlaneOptions,
  log: (line: string) => void,
  env: NodeJS.ProcessEnv,
): CachedSource {
  const { kubernetes, etcd } = versions;
  const version = `conda-forge-${kubernetes}-etcd-${etcd}`;
  const packages = [`kubernetes-server=${kubernetes}`, `kubernetes-client=${kubernetes}`, `etcd=${etcd}`];
  const create: CachedBinaries["create"] = (workspace, guard) =>
    installFromConda({ packages, binaries: BINARIES, workspace, guard, log, env });
  return {
    source: "conda-forge",
    versions,
    key: version,
    cache: { name: "control-plane", version, binaries: BINARIES, create, log, env },
  };
}

async function isCached({ cache }: CachedSource): Promise<boolean> {
  return (await findMissingBinaries(getCacheDirectory(cache), cache.binaries)).length === 0;
}

function getCachedBinaries({ source, versions, cache }: CachedSource): FoundControlPlane {
  const hasControllerManager = cache.binaries.includes("kube-controller-manager");
  return { source, versions, ...getBinaryPaths(getCacheDirectory(cache), { hasControllerManager }) };
}

/** Downloads the binaries of a source, unless this has failed recently. Returns the error message on failure. */
async function tryFillCache({ key, cache }: CachedSource, failures: RecentFailures): Promise<string | undefined> {
  const throwIfRecentlyFailed = async () => {
    const reason = await failures.get(key);
    if (reason !== undefined) throw new Error(reason);
  };
  try {
    await throwIfRecentlyFailed();
    await cacheBinaries({
      ...cache,
      async create(workspace, guard) {
        // Check again, because another process may have failed while this one waited for the lock.
        await throwIfRecentlyFailed();
        return cache.create(workspace, guard).catch(async (error: Error) => {
          await failures.add(key, error.message);
          throw error;
        });
      },
    });
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

function isEnabled(variable = ""): boolean {
  return !["", "0", "false"].includes(variable.toLowerCase());
}

/** Checks the directory from `KUBEBUILDER_ASSETS`, and returns its binaries. */
async function loadAssets(folder: string, required: ControlPlaneVersions | undefined): Promise<FoundControlPlane> {
  const missing = await findMissingBinaries(folder, ["kube-apiserver", "etcd", "kubectl"]);
  if (missing.length > 0) {
    throw new ControlPlaneUnavailable(
      "ASSETS_INCOMPLETE",
      `KUBEBUILDER_ASSETS (${folder}) is missing ${missing.join(", ")}. ` +
        "Set KUBEBUILDER_ASSETS to a directory with kube-apiserver, etcd and kubectl, or unset it.",
    );
  }
  const hasControllerManager = await isExecutable(join(folder, "kube-controller-manager"));
  const binaries = getBinaryPaths(folder, { hasControllerManager });
  const [kubernetes, etcd] = await Promise.all([readVersion(binaries.kubeApiserver), readVersion(binaries.etcd)]);
  if (required && (kubernetes !== required.kubernetes || etcd !== required.etcd)) {
    throw new ControlPlaneUnavailable(
      "ASSETS_VERSION_MISMATCH",
      `KUBEBUILDER_ASSETS has Kubernetes ${kubernetes} and etcd ${etcd}, ` +
        `but ${required.kubernetes} and ${required.etcd} are required. Unset KUBEBUILDER_ASSETS.`,
    );
  }
  return { source: "KUBEBUILDER_ASSETS", versions: { kubernetes, etcd }, ...binaries };
}

function getBinaryPaths(
  folder: string,
  { hasControllerManager }: { hasControllerManager: boolean },
): ControlPlaneBinaries {
  return {
    folder,
    etcd: join(folder, "etcd"),
    kubeApiserver: join(folder, "kube-apiserver"),
    kubectl: join(folder, "kubectl"),
    ...(hasControllerManager && {
      kubeControllerManager: join(folder, "kube-controller-manager"),
    }),
  };
}

/** Whether tests that need a Kubernetes control plane can run. If they can't, `reason` explains why. */
export type ControlPlaneAvailability =
  | { available: true; binaries: FoundControlPlane; reason?: never }
  | { available: false; binaries?: never; reason: string };

/**
 * Checks whether tests that need a Kubernetes control plane can run, and returns the reason if they can't. In CI it
 * throws instead, so that tests are never silently skipped.
 *
 * @throws {ControlPlaneUnavailable} if `KUBEBUILDER_ASSETS` is missing a binary
 * @throws {ControlPlaneUnavailable} if binaries are missing in CI: `CI` is set, and not to `false` or `0`
 * @example
 * const controlPlane = await controlPlaneAvailable();
 * (controlPlane.available ? describe : describe.skip)("with kubectl", () => {});
 */
export async function controlPlaneAvailable(options: FindControlPlaneOptions = {}): Promise<ControlPlaneAvailability> {
  try {
    return { available: true, binaries: await findControlPlane(options) };
  } catch (error) {
    return { available: false, reason: getSkipReason(error, options.env) };
  }
}

/**
 * Returns the reason for skipping tests, if `error` has the code `NOTHING_FOUND`.
 * Throws all other errors, and in CI also this error.
 * @internal
 */
export function getSkipReason(error: unknown, env: NodeJS.ProcessEnv = process.env): string {
  const isMissing = error instanceof ControlPlaneUnavailable && error.code === "NOTHING_FOUND";
  if (isEnabled(env.CI) || !isMissing) throw error;
  return error.message;
}
