import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createTemporaryFolder, type TemporaryFolder } from "../../test/control-plane/folders.ts";
import type { ControlPlaneVersions } from "./binaries.ts";
import {
  ControlPlaneUnavailable,
  controlPlaneAvailable,
  controlPlaneVersions,
  findControlPlane,
} from "./find-control-plane.ts";
import { installFromConda } from "./install-from-conda.ts";
import { killOnParentExit } from "./orphan-guard.ts";
import { getPlatform } from "./platform.ts";

const names = ["kube-apiserver", "etcd", "kubectl", "kube-controller-manager"];
const { os, arch } = getPlatform();
const { kubernetes, etcd } = controlPlaneVersions;
const userCache = process.platform === "darwin" ? "home/Library/Caches" : "home/.cache";
const cached = `gatewright/control-plane/${kubernetes}-etcd-${etcd}-${os}-${arch}`;

describe("findControlPlane({ env, log })", () => {
  let folder: TemporaryFolder;
  let env: NodeJS.ProcessEnv;
  let lines: string[];
  const log = (line: string) => void lines.push(line);
  // fetch() rejects this port without a connection.
  const releases = { kubernetes: "http://127.0.0.1:1", etcd: "http://127.0.0.1:1", envtest: "http://127.0.0.1:1" };
  const find = (more: NodeJS.ProcessEnv = {}, versions?: ControlPlaneVersions) =>
    findControlPlane({ env: { ...env, ...more }, log, releases, ...(versions && { versions }) });
  beforeEach(() => {
    folder = createTemporaryFolder();
    env = { HOME: join(folder.path, "home"), GATEWRIGHT_SKIP_DOWNLOAD: "1" };
    lines = [];
  });
  afterEach(() => folder.remove());

  const create = (within: string, binaries = names, version = "1.33.2") => {
    for (const name of binaries) {
      const output = name === "etcd" ? "etcd Version: 3.4.23" : `Kubernetes v${version}`;
      folder.executable(join(within, name), `#!/bin/sh\necho ${output}\n`);
    }
    return join(folder.path, within);
  };
  async function getRejection(promise: Promise<unknown>): Promise<ControlPlaneUnavailable> {
    const error = await promise.then(
      () => expect.fail("the control plane was found"),
      (reason: unknown) => reason,
    );
    expect(error).to.be.instanceOf(ControlPlaneUnavailable);
    return error as ControlPlaneUnavailable;
  }

  it("searches KUBEBUILDER_ASSETS, the cache in XDG_CACHE_HOME and the user's cache, in this order", async () => {
    const inHome = create(join(userCache, cached));
    expect((await find()).folder).to.equal(inHome);
    const inXdg = create(join("xdg", cached));
    env["XDG_CACHE_HOME"] = join(folder.path, "xdg");
    expect((await find()).folder).to.equal(inXdg);
    // kube-controller-manager is optional, because setup-envtest does not install it.
    const KUBEBUILDER_ASSETS = create("assets", names.slice(0, 3));
    const found = await find({ KUBEBUILDER_ASSETS });
    expect(found).to.deep.equal({
      source: "KUBEBUILDER_ASSETS",
      versions: { kubernetes: "1.33.2", etcd: "3.4.23" },
      folder: KUBEBUILDER_ASSETS,
      kubeApiserver: join(KUBEBUILDER_ASSETS, "kube-apiserver"),
      etcd: join(KUBEBUILDER_ASSETS, "etcd"),
      kubectl: join(KUBEBUILDER_ASSETS, "kubectl"),
    });
  });

  it("fails if KUBEBUILDER_ASSETS lacks binaries, even if the cache has them", async () => {
    create(join(userCache, cached));
    const error = await getRejection(find({ KUBEBUILDER_ASSETS: create("assets", ["etcd"]) }));
    expect(error.code).to.equal("ASSETS_INCOMPLETE");
    expect(error.message).to.include("is missing kube-apiserver, kubectl.");
  });

  it("explains what to do if the cache is incomplete and downloads are disabled", async () => {
    create(join(userCache, cached), names.slice(1));
    const error = await getRejection(find());
    expect(error.code).to.equal("NOTHING_FOUND");
    expect(error.message).to.match(/^.*GATEWRIGHT_SKIP_DOWNLOAD is set\.\nUnset .*PATH\.$/);
  });

  it("combines binaries from several directories of PATH, and skips incompatible versions", async () => {
    const old = create("old", ["kube-apiserver", "kubectl", "kube-controller-manager"], "1.29.9");
    const servers = create("servers", ["kube-apiserver", "kube-controller-manager"]);
    const tools = create("tools", ["kubectl", "etcd"], "1.34.0");
    expect(await find({ PATH: [old, servers, tools].join(delimiter) })).to.deep.equal({
      source: "PATH",
      versions: { kubernetes: "1.33.2", etcd: "3.4.23" },
      folder: servers,
      kubeApiserver: join(servers, "kube-apiserver"),
      kubeControllerManager: join(servers, "kube-controller-manager"),
      kubectl: join(tools, "kubectl"),
      etcd: join(tools, "etcd"),
    });
  });

  it("accepts only Kubernetes 1.30 to 1.38 in PATH", async () => {
    for (const version of ["1.30.0", "1.38.9"]) {
      const found = await find({ PATH: create(version, names, version) });
      expect(found.versions.kubernetes).to.equal(version);
    }
    for (const version of ["1.29.9", "1.39.0", "0.0.0"]) {
      const error = await getRejection(find({ PATH: create(version, names, version) }));
      expect(error.message).to.include("kube-apiserver in PATH is not version 1.30 to 1.38");
    }
  });

  it("accepts no other release from any source if `versions` is set", async () => {
    const other = create("other");
    create(`${userCache}/gatewright/control-plane/conda-forge-1.34.3-etcd-3.4.16-${os}-${arch}`);
    expect((await getRejection(find({ PATH: other }, controlPlaneVersions))).code).to.equal("NOTHING_FOUND");
    const assets = await getRejection(find({ KUBEBUILDER_ASSETS: other }, controlPlaneVersions));
    expect(assets.code).to.equal("ASSETS_VERSION_MISMATCH");
    const same = await find({ PATH: other }, { kubernetes: "1.33.2", etcd: "3.4.23" });
    expect(same.source).to.equal("PATH");
  });

  describe("if the official releases cannot be downloaded", () => {
    /** Creates an installer that records its arguments, and then runs `script`. */
    const createInstaller = (name: string, script: string) => {
      const content = `#!/bin/sh\nPATH=/usr/bin:/bin\necho "$*" >> "${folder.path}/calls"\n${script}\n`;
      folder.executable(join("installer", name), content);
      return join(folder.path, "installer");
    };
    const succeed = () =>
      `while [ "$1" != --prefix ]; do shift; done; mkdir "$2"; cp -R "${create("packages")}" "$2/bin"`;
    const readCalls = () => readFileSync(join(folder.path, "calls"), "utf8").trim().split("\n");
    beforeEach(() => {
      delete env["GATEWRIGHT_SKIP_DOWNLOAD"];
    });

    for (const installer of ["micromamba", "mamba", "conda"]) {
      it(`installs the binaries once from conda-forge with ${installer}`, async () => {
        const PATH = createInstaller(installer, succeed());
        const found = await find({ PATH });
        expect(found.source).to.equal("conda-forge");
        expect(await find({ PATH })).to.deep.equal(found);
        expect(readCalls()).to.have.length(1);
        expect(readCalls()[0])
          .to.include("--override-channels --channel=conda-forge --prefix")
          .and.include(`kubernetes-server=${found.versions.kubernetes}`);
      });
    }

    it("suggests installing micromamba, and uses it as soon as it's available", async () => {
      expect((await getRejection(find())).message).to.match(
        /^.*the download failed .*neither micromamba nor conda is installed\.\nInstall micromamba.*$/,
      );
      const found = await find({ PATH: createInstaller("micromamba", succeed()) });
      expect(found.source).to.equal("conda-forge");
    });

    it("runs a failing installer only once, and logs its error", async () => {
      const PATH = createInstaller("conda", "echo no such package >&2; exit 1");
      const errors = await Promise.all([getRejection(find({ PATH })), getRejection(find({ PATH }))]);
      for (const { message } of errors) expect(message).to.include("conda could not install");
      const calls = readCalls().length;
      await getRejection(find({ PATH }));
      // Only Linux has a lock for simultaneous calls.
      expect(readCalls()).to.have.length(process.platform === "linux" ? 1 : calls);
      expect(lines).to.include("  conda: no such package");
    });

    it("uses a PATH without kube-controller-manager only as the last source", async () => {
      const partial = create("partial", names.slice(0, 3));
      expect(await find({ PATH: partial })).to.not.have.property("kubeControllerManager");
      const PATH = [partial, createInstaller("conda", succeed())].join(delimiter);
      expect((await find({ PATH })).source).to.equal("conda-forge");
    });

    it("kills an installer that hangs", async () => {
      const workspace = folder.path;
      const guard = killOnParentExit(workspace);
      const message = await installFromConda({
        packages: ["etcd"],
        binaries: ["etcd"],
        workspace,
        guard,
        log,
        env: { PATH: createInstaller("conda", "exec sleep 1000") },
        stallTimeoutMs: 50,
      }).catch((error: Error) => error.message);
      await guard.release();
      expect(message).to.equal("conda made no progress for 0.05 s");
    });
  });

  it("makes controlPlaneAvailable() throw for missing binaries only in CI", async () => {
    const options = (CI: string) => ({ env: { ...env, CI }, log: () => {} });
    for (const CI of ["", "false", "0"]) {
      const { available, reason } = await controlPlaneAvailable(options(CI));
      expect(available).to.equal(false);
      expect(reason).to.include("GATEWRIGHT_SKIP_DOWNLOAD is set");
    }
    const error = await getRejection(controlPlaneAvailable(options("true")));
    expect(error.code).to.equal("NOTHING_FOUND");
  });
});
