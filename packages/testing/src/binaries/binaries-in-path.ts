import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { promisify } from "node:util";
import getMinor from "semver/functions/minor.js";
import satisfies from "semver/functions/satisfies.js";
import type { ControlPlaneVersions, FoundControlPlane } from "./binaries.ts";
import { findInPath } from "./executables.ts";

const OLDEST_KUBERNETES = "1.30";
const NEWEST_KUBERNETES = "1.38";
const OLDEST_ETCD = "3.4";

const VERSION_TIMEOUT_MS = 20_000;

/** Returns the version that a binary of a control plane prints, such as `1.34.3`, or else `unknown`. */
export async function readVersion(file: string): Promise<string> {
  const args = file.endsWith("kubectl") ? ["version", "--client"] : ["--version"];
  // Pass only PATH, so that variables such as ETCD_VERSION and KUBECONFIG can't affect the binary.
  const options = { env: { PATH: process.env.PATH }, timeout: VERSION_TIMEOUT_MS };
  const { stdout } = await promisify(execFile)(file, args, options).catch(() => ({ stdout: "" }));
  return /\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? "unknown";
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
  const find = async (name: string, range: string, exactVersion?: string) => {
    for (const file of await findInPath(name, env)) {
      const version = await readVersion(file);
      if (exactVersion ? version === exactVersion : satisfies(version, range)) return { file, version };
    }
    return undefined;
  };
  if ((await findInPath("kube-apiserver", env)).length === 0) return {};
  const apiServer = await find("kube-apiserver", `${OLDEST_KUBERNETES} - ${NEWEST_KUBERNETES}`, required?.kubernetes);
  if (!apiServer) {
    const expectedVersion = required?.kubernetes ?? `${OLDEST_KUBERNETES} to ${NEWEST_KUBERNETES}`;
    return { reason: `the kube-apiserver in PATH is not version ${expectedVersion}` };
  }
  const minor = getMinor(apiServer.version);
  // The ranges for kubectl and kube-controller-manager are those of Kubernetes' version skew policy.
  const [etcd, kubectl, controllerManager] = await Promise.all([
    find("etcd", `^${OLDEST_ETCD}`, required?.etcd),
    find("kubectl", `1.${minor - 1} - 1.${minor + 1}`),
    find("kube-controller-manager", `1.${minor - 1} - 1.${minor}`),
  ]);
  if (!etcd) return { reason: `PATH has no etcd ${required?.etcd ?? `${OLDEST_ETCD} or newer`}` };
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
