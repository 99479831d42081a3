import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createTemporaryFolder, type TemporaryFolder } from "../../test/control-plane/folders.ts";
import { cacheBinaries } from "./binary-cache.ts";
import { getPlatform } from "./platform.ts";
import { waitUntil } from "./wait-until.ts";

describe("cacheBinaries({ name, version, binaries, create, log, env })", () => {
  let folder: TemporaryFolder;
  /** The directory for the binaries. */
  let target: string;
  let creations: number;
  let lines: string[];
  beforeEach(() => {
    folder = createTemporaryFolder();
    const { os, arch } = getPlatform();
    target = join(folder.path, `gatewright/tools/1.2-${os}-${arch}`);
    creations = 0;
    lines = [];
  });
  afterEach(() => folder.remove());

  /** Finds or creates the binaries "a" and "b". */
  const cache = (create = createBoth) =>
    cacheBinaries({
      name: "tools",
      version: "1.2",
      binaries: ["a", "b"],
      create,
      log: (line) => void lines.push(line),
      env: { XDG_CACHE_HOME: folder.path },
    });
  async function createBoth(workspace: string): Promise<string> {
    creations++;
    for (const name of ["a", "b"]) writeFileSync(join(workspace, name), "", { mode: 0o755 });
    return workspace;
  }
  const expectOnly = (names: string[]) => expect(readdirSync(dirname(target))).to.deep.equal(names);

  it("creates the binaries once, even for concurrent calls, and again if one was removed", async () => {
    const hasLock = process.platform === "linux";
    // Hold the lock until the other call has asked for it.
    const create = async (workspace: string) => {
      if (hasLock) await waitUntil(async () => lines.length > 0, { what: "the other call to wait" });
      return createBoth(workspace);
    };
    expect(await Promise.all([cache(create), cache(create)])).to.deep.equal([target, target]);
    if (hasLock) {
      expect(lines).to.deep.equal([`Waiting for another process to create ${target}`]);
      expect(creations).to.equal(1);
    }
    rmSync(join(target, "b"));
    await cache();
    expect(readdirSync(target)).to.have.members(["a", "b"]);
    expectOnly([basename(target)]);
  });

  it("removes all files if the creation fails or is incomplete", async () => {
    const getError = (create: () => Promise<string>) =>
      cache(create).then(
        () => "no error",
        (error: Error) => error.message,
      );
    expect(await getError(() => Promise.reject(new Error("no disk space")))).to.equal("no disk space");
    const incomplete = folder.executable("other/a");
    expect(await getError(async () => dirname(incomplete))).to.equal("b was not created");
    expectOnly([]);
  });

  it("lets concurrent calls finish on macOS, which has no lock", async () => {
    const platform = Object.getOwnPropertyDescriptor(process, "platform") ?? {};
    Object.defineProperty(process, "platform", { value: "darwin" });
    try {
      // Each call starts and finishes while the previous one is still creating its binaries.
      const createAfter = (other: () => Promise<string>) => async (workspace: string) => {
        await other();
        return createBoth(workspace);
      };
      const created = await cache(createAfter(() => cache(createAfter(cache))));
      expect(creations).to.equal(3);
      expect(readdirSync(created)).to.have.members(["a", "b"]);
      expectOnly([basename(created)]);
    } finally {
      Object.defineProperty(process, "platform", platform);
    }
  });
});
