/**
 * Finds the binaries that our tests run, and builds them with Go where they cannot be downloaded.
 * `npm run control-plane` does this for the control plane, and prints the folder.
 */
import { readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  ControlPlaneUnavailable,
  type ControlPlaneVersions,
  cacheBinaries,
  controlPlaneVersions,
  type FoundControlPlane,
  findControlPlane,
  getSkipReason,
} from "@gatewright/testing/control-plane";
import type { Context } from "mocha";
import { type GoBuild, goBuild } from "./go-build.ts";

/** Binaries that are built together, into one folder of the cache. */
interface BinarySet {
  version: string;
  /** The time and space that a build needs, for the log. */
  cost: string;
  /** How to build each binary. `module` is a folder in `go/`. */
  binaries: Record<string, Pick<GoBuild, "package" | "ldflags"> & { module: string }>;
}

/** The Kubernetes releases for tests. The script `test:kubernetes-versions` uses the oldest one. */
export const kubernetesVersions = {
  default: controlPlaneVersions.kubernetes,
  oldest: readKubernetesVersion("kubernetes-oldest"),
};

type KubernetesRelease = keyof typeof kubernetesVersions;

function readKubernetesVersion(module: string): string {
  const file = join(import.meta.dirname, "../go", module, "go.mod");
  const [, version] = /\tk8s\.io\/kubernetes v(\S+)/.exec(readFileSync(file, "utf8")) ?? [];
  if (version === undefined) throw new Error(`${file} doesn't require k8s.io/kubernetes`);
  return version;
}

function getVersions(release: KubernetesRelease): ControlPlaneVersions {
  return { ...controlPlaneVersions, kubernetes: kubernetesVersions[release] };
}

function getControlPlaneSet(release: KubernetesRelease): BinarySet {
  const { kubernetes, etcd } = getVersions(release);
  const module = release === "default" ? "kubernetes" : `kubernetes-${release}`;
  const [major, minor] = kubernetes.split(".");
  // Without these flags, the binaries report v0.0.0-master.
  const ldflags = [
    "-s -w",
    `-X k8s.io/component-base/version.gitVersion=v${kubernetes}`,
    `-X k8s.io/component-base/version.gitMajor=${major}`,
    `-X k8s.io/component-base/version.gitMinor=${minor}`,
    `-X k8s.io/client-go/pkg/version.gitVersion=v${kubernetes}`,
  ].join(" ");
  const getBuild = (name: string) => ({
    module,
    package: `k8s.io/kubernetes/cmd/${name}`,
    ldflags,
  });
  return {
    version: `${kubernetes}-etcd-${etcd}`,
    cost: "6 to 14 minutes on two cores, 1.1 GB of modules, 300 MB of binaries",
    binaries: {
      etcd: { module: "etcd", package: "go.etcd.io/etcd/server/v3", ldflags: "-s -w" },
      "kube-apiserver": getBuild("kube-apiserver"),
      "kube-controller-manager": getBuild("kube-controller-manager"),
      kubectl: getBuild("kubectl"),
    },
  };
}

/**
 * Both majors of Helm are in one module, so that Go compiles their libraries only once. They can't share those of the
 * control plane, because Helm implements interfaces that change between releases of client-go.
 */
function getHelmSet(version: string): BinarySet {
  const root = `helm.sh/helm/v${version.split(".")[0]}`;
  const ldflags = [
    "-s -w",
    `-X ${root}/internal/version.version=v${version}`,
    // The Kubernetes version that Helm 3 assumes without a cluster. Helm 4 takes that of its libraries.
    ...["chartutil", "lint/rules"].flatMap((path) => [
      `-X ${root}/pkg/${path}.k8sVersionMajor=1`,
      `-X ${root}/pkg/${path}.k8sVersionMinor=37`,
    ]),
  ].join(" ");
  return {
    version,
    cost: "up to 4 minutes on two cores, 300 MB of modules, a binary of 80 MB",
    binaries: { helm: { module: "helm", package: `${root}/cmd/helm`, ldflags } },
  };
}

/** The binaries by the name of their folder in the cache. The `go.mod` files define the versions. */
export const binarySets = {
  actionlint: {
    version: "1.7.12",
    cost: "10 seconds, a binary of 5 MB",
    binaries: {
      actionlint: {
        module: "actionlint",
        package: "github.com/rhysd/actionlint/cmd/actionlint",
        ldflags: "-s -w",
      },
    },
  },
  helm: getHelmSet("4.3.3"),
  helm3: getHelmSet("3.22.2"),
} satisfies Record<string, BinarySet>;

interface FindOptions {
  /** @default console.error */
  log?: (line: string) => void;
  /** @default process.env */
  env?: NodeJS.ProcessEnv;
}

/**
 * Finds binaries in the user's cache. Otherwise builds them there with Go 1.27 or newer.
 *
 * @returns the folder with the binaries
 * @throws {ControlPlaneUnavailable} if the build fails, for example without Go
 */
async function findOrBuild(
  name: string,
  { version, cost, binaries }: BinarySet,
  { log = console.error, env = process.env }: FindOptions,
): Promise<string> {
  try {
    return await cacheBinaries({
      name,
      version,
      log,
      env,
      binaries: Object.keys(binaries),
      async create(workspace, guard) {
        log(`Building ${name} ${version} with Go: once, ${cost}`);
        const bin = join(workspace, "bin");
        await mkdir(bin);
        for (const [binary, { module, ...build }] of Object.entries(binaries)) {
          const cwd = join(import.meta.dirname, "../go", module);
          await goBuild({ ...build, cwd, output: join(bin, binary), env, guard, log });
        }
        return bin;
      },
    });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ControlPlaneUnavailable(
      "NOTHING_FOUND",
      `Cannot build ${name} ${version} for tests: ${reason}. The build needs Go 1.27 or newer.`,
      { cause: error },
    );
  }
}

/** Finds or downloads a control plane whose binaries are all in one folder. Returns undefined if there is none. */
async function findCompleteControlPlane(
  options: FindOptions,
  versions: ControlPlaneVersions,
): Promise<FoundControlPlane | undefined> {
  try {
    const controlPlane = await findControlPlane({ ...options, versions });
    if (controlPlane.source !== "PATH") return controlPlane;
    // Binaries from PATH can be spread over several folders, and kube-controller-manager can be missing.
    const files = [controlPlane.etcd, controlPlane.kubectl, controlPlane.kubeControllerManager];
    return files.every((file) => file && dirname(file) === controlPlane.folder) ? controlPlane : undefined;
  } catch (error) {
    if (!(error instanceof ControlPlaneUnavailable && error.code === "NOTHING_FOUND")) throw error;
    const [reason] = error.message.split("\n");
    (options.log ?? console.error)(`Kubernetes ${versions.kubernetes} is required. ${reason}`);
    return undefined;
  }
}

/**
 * Finds or downloads exactly one release of a control plane. Otherwise builds it with Go.
 * All binaries are in one folder, which can be the value of `KUBEBUILDER_ASSETS`.
 * Call this before the tests start, because a build would exceed their timeout.
 *
 * @throws {ControlPlaneUnavailable} if the build fails, or if `KUBEBUILDER_ASSETS` is incomplete or has another release
 */
export async function findOrBuildControlPlane(
  options: FindOptions = {},
  release: KubernetesRelease = "default",
): Promise<FoundControlPlane> {
  const versions = getVersions(release);
  const existing = await findCompleteControlPlane(options, versions);
  if (existing !== undefined) return existing;
  await findOrBuild("control-plane", getControlPlaneSet(release), options);
  return findControlPlane({ ...options, versions });
}

/** Returns the path of a binary in the user's cache. Builds the binary first if necessary. */
export async function findOrBuildBinary(name: keyof typeof binarySets, options: FindOptions = {}): Promise<string> {
  const set: BinarySet = binarySets[name];
  return join(await findOrBuild(name, set, options), ...Object.keys(set.binaries));
}

/**
 * Calls `findOrBuildBinary` in a `before` hook. Without the binary, skips the tests, but fails in CI.
 * @param hook - `this` in the hook
 */
export async function requireBinary(hook: Context, name: keyof typeof binarySets): Promise<string> {
  // The binary may have to be built first.
  hook.timeout(900_000);
  try {
    return await findOrBuildBinary(name);
  } catch (error) {
    console.log(`skipped the tests with ${name}: ${getSkipReason(error)}`);
    return hook.skip();
  }
}

if (import.meta.main) {
  const [release = "default"] = process.argv.slice(2);
  console.log((await findOrBuildControlPlane({}, release as KubernetesRelease)).folder);
}
