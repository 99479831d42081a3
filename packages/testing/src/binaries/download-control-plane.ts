import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { chmod, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import type { ControlPlaneVersions } from "./binaries.ts";
import { type DownloadOptions, fetchFile } from "./fetch-file.ts";
import { getPlatform } from "./platform.ts";

/** The URLs from which the official releases are downloaded. */
const OFFICIAL_RELEASES = {
  kubernetes: "https://dl.k8s.io/release",
  etcd: "https://github.com/etcd-io/etcd/releases/download",
  envtest: "https://github.com/kubernetes-sigs/controller-tools/releases/download",
};

/**
 * The envtest release for macOS, where Kubernetes publishes no kube-apiserver. In kubernetes-sigs/controller-tools,
 * `envtest-releases.yaml` has the checksums, and `hack/envtest/_matrix` has the version of etcd.
 */
export const envtestRelease: { versions: ControlPlaneVersions; sha512ByArch: Record<string, string> } = {
  versions: { kubernetes: "1.38.0", etcd: "3.7.3" },
  sha512ByArch: {
    amd64:
      "ff557edce4d782b0abdff6537c2f236be762ee28c2c7b61c8db45567f16556e5a1d3caaf37769be8c9d23d7d98e29e91d85d7b346d3640f203d9639034cb3083",
    arm64:
      "5b44d798b84c05793e8bf805876dbbe959de8a2ce843b1ff42e6ae1f0dd756d3e41abd84838f94f83d28f1a95f353ac4ad4ac399116abd0ab7308e05a7cbb31b",
  },
};

/** The binaries in an envtest archive, which has no kube-controller-manager. */
export const ENVTEST_BINARIES = ["etcd", "kube-apiserver", "kubectl"];

const PROGRESS_INTERVAL_MS = 5_000;

interface Checksum {
  algorithm: "SHA-256" | "SHA-512";
  hex: string;
}

/**
 * Downloads the binaries of a Kubernetes control plane to a directory, and checks their published SHA-256 checksums.
 *
 * @param workspace - existing directory for temporary files
 * @returns the directory in `workspace` with the binaries
 * @throws Error if a host does not respond within 15 s, or sends less than 1 MB in 15 s
 * @throws Error if a checksum differs, or the platform has no release
 */
export async function downloadControlPlane(
  workspace: string,
  { kubernetes, etcd }: ControlPlaneVersions,
  options: DownloadOptions,
  releases: { kubernetes: string; etcd: string } = OFFICIAL_RELEASES,
): Promise<string> {
  const { os, arch } = getPlatform();
  if (os !== "linux") throw new Error(`Kubernetes publishes no kube-apiserver for ${os}`);
  const etcdRelease = `etcd-v${etcd}-${os}-${arch}`;
  const etcdUrl = `${releases.etcd}/v${etcd}`;
  // Fetch etcd's checksums first, to fail before the large downloads if its host is unreachable.
  const etcdChecksums = (await fetchText(`${etcdUrl}/SHA256SUMS`, options))
    .split("\n")
    .map((line) => line.split(/\s+/));
  options.log(`Downloading Kubernetes ${kubernetes} and etcd ${etcd} to the cache (about 300 MB, first run only)`);
  const bin = join(workspace, "bin");
  await mkdir(bin);
  for (const name of ["kube-apiserver", "kube-controller-manager", "kubectl"]) {
    const url = `${releases.kubernetes}/v${kubernetes}/bin/${os}/${arch}/${name}`;
    const checksum = (await fetchText(`${url}.sha256`, options)).trim();
    await download(url, { algorithm: "SHA-256", hex: checksum }, join(bin, name), options);
    await chmod(join(bin, name), 0o755);
  }
  const [checksum = ""] = etcdChecksums.find(([, file]) => file === `${etcdRelease}.tar.gz`) ?? [];
  const archive = join(workspace, "etcd.tar.gz");
  await download(`${etcdUrl}/${etcdRelease}.tar.gz`, { algorithm: "SHA-256", hex: checksum }, archive, options);
  const etcdOnly = ["--strip-components=1", `${etcdRelease}/etcd`];
  await promisify(execFile)("tar", ["-xzf", archive, "-C", bin, ...etcdOnly]);
  return bin;
}

/**
 * Downloads envtest's archive for this Mac, checks its pinned SHA-512 checksum, and unpacks it.
 *
 * @param workspace - existing directory for temporary files
 * @returns the directory in `workspace` with the binaries
 * @throws Error if the download fails or stalls, or if the checksum differs
 */
export async function downloadEnvtest(
  workspace: string,
  options: DownloadOptions,
  baseUrl = OFFICIAL_RELEASES.envtest,
): Promise<string> {
  const { arch } = getPlatform();
  const { kubernetes, etcd } = envtestRelease.versions;
  options.log(`Downloading Kubernetes ${kubernetes} and etcd ${etcd} from envtest to the cache (first run only)`);
  const url = `${baseUrl}/envtest-v${kubernetes}/envtest-v${kubernetes}-darwin-${arch}.tar.gz`;
  const archive = join(workspace, "envtest.tar.gz");
  await download(url, { algorithm: "SHA-512", hex: envtestRelease.sha512ByArch[arch] ?? "" }, archive, options);
  await promisify(execFile)("tar", ["-xzf", archive, "-C", workspace]);
  return join(workspace, "controller-tools", "envtest");
}

function fetchText(url: string, options: DownloadOptions): Promise<string> {
  return fetchFile(url, options, (response) => response.text());
}

async function download(url: string, checksum: Checksum, file: string, options: DownloadOptions): Promise<void> {
  const actual = await fetchFile(url, options, async (response, onProgress) => {
    const totalBytes = Number(response.headers.get("content-length"));
    const hash = createHash(checksum.algorithm);
    let receivedBytes = 0;
    let lastLoggedAt = Date.now();
    const toMegabytes = (bytes: number) => Math.round(bytes / 1_000_000);
    const name = url.slice(url.lastIndexOf("/") + 1);
    await pipeline(async function* () {
      for await (const chunk of response.body ?? []) {
        hash.update(chunk);
        // Refresh the timer only once per megabyte, so that a very slow download times out too.
        if (toMegabytes(receivedBytes + chunk.length) > toMegabytes(receivedBytes)) onProgress();
        receivedBytes += chunk.length;
        if (Date.now() - lastLoggedAt >= PROGRESS_INTERVAL_MS) {
          lastLoggedAt = Date.now();
          options.log(`  ${name}: ${toMegabytes(receivedBytes)} of ${toMegabytes(totalBytes)} MB`);
        }
        yield chunk;
      }
    }, createWriteStream(file));
    return hash.digest("hex");
  });
  if (actual !== checksum.hex) {
    const published = checksum.hex || "missing";
    throw new Error(
      `${url} has the ${checksum.algorithm} checksum ${actual}, but the published checksum is ${published}`,
    );
  }
}
