import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { promisify } from "node:util";
import type { ControlPlaneVersions, FoundControlPlane } from "./binaries.ts";
import { findInPath } from "./executables.ts";

/** The minor versions of Kubernetes 1 that Gatewright supports. */
const OLDEST_MINOR = 30;
const NEWEST_MINOR = 38;
/** The oldest supported minor version of etcd 3. */
const OLDEST_ETCD_MINOR = 4;

const VERSION_TIMEOUT_MS = 20_000;

/** Returns the version that a binary of a control plane prints, such as `1.34.3`, or else `unknown`. */
export async function readVersion(file: string): Promise<string> {
  const args = file.endsWith("kubectl") ? ["version", "--client"] : ["--version"];
  // Pass only PATH, so that variables such as ETCD_VERSION and KUBECONFIG can't affect the binary.
  const options = { env: { PATH: process.env.PATH }, timeout: VERSION_TIMEOUT_MS };
  const { stdout } = await promisify(execFile)(file, args, options).catch(() => ({ stdout: "" }));
  return /\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? "unknown";
}

/** Returns the minor version, or NaN, which fails every comparison, if the major version isn't `major`. */
function getMinor(version: string, major: number): number {
  return version.startsWith(`${major}.`) ? Number(version.split(".")[1]) : Number.NaN;
}

function isSupportedKubernetes(version: string): boolean {
  const minor = getMinor(version, 1);
  return minor >= OLDEST_MINOR && minor <= NEWEST_MINOR;
}

/**
 * Finds binaries in `PATH` that work together. They can be in different directories.
 *
 * @param required - the exact versions of kube-apiserver and etcd; by default, each supported version
 * @returns neither `found` nor `reason` if `PATH` has no kube-apiserver at all
 */
export async function findControlPlaneInPath(
  env: NodeJS.ProcessEnv,
  required?: ControlPlaneVersions,
): Promise<{ found?: FoundControlPlane; reason?: string }> {
  const find = async (name: string, accepts: (version: string) => boolean) => {
    for (const file of await findInPath(name, env)) {
      const version = await readVersion(file);
      if (accepts(version)) return { file, version };
    }
    return undefined;
  };
  if ((await findInPath("kube-apiserver", env)).length === 0) return {};
  const apiServer = await find("kube-apiserver", (version) =>
    required ? version === required.kubernetes : isSupportedKubernetes(version),
  );
  if (!apiServer) {
    const expectedVersion = required?.kubernetes ?? `1.${OLDEST_MINOR} to 1.${NEWEST_MINOR}`;
    return { reason: `the kube-apiserver in PATH is not version ${expectedVersion}` };
  }
  const minor = getMinor(apiServer.version, 1);
  // The ranges for kubectl and kube-controller-manager are those of Kubernetes' version skew policy.
  const [etcd, kubectl, controllerManager] = await Promise.all([
    find("etcd", (version) => (required ? version === required.etcd : getMinor(version, 3) >= OLDEST_ETCD_MINOR)),
    find("kubectl", (version) => Math.abs(getMinor(version, 1) - minor) <= 1),
    find("kube-controller-manager", (version) => [minor - 1, minor].includes(getMinor(version, 1))),
  ]);
  if (!etcd) return { reason: `PATH has no etcd ${required?.etcd ?? `3.${OLDEST_ETCD_MINOR} or newer`}` };
  if (!kubectl) return { reason: `PATH has no kubectl 1.${minor - 1} to 1.${minor + 1}` };
  return {
    found: {
      source: "PATH",
      versions: { kubernetes: apiServer.version, etcd: etcd.version },
      folder: dirname(apiServer.file),
      etcd: etcd.file,
      kubeApiserver: apiServer.file,
      kubectl: kubectl.file,
      ...(controllerManager && { kubeControllerManager: controllerManager.file }),
    },
  };
}
