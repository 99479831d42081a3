// Runs the README's commands in a new clone with empty caches, against a registry that has no Node.js binaries.
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findNode, nodeVersions } from "../../../../scripts/node-versions.ts";
import { listSourceFiles } from "../../../../scripts/source-files.ts";
import { UsersMachine } from "./users-machine.ts";

/** The install script of the package `node` downloads one of these. */
const PLATFORM_PACKAGES = /^\/node-(?:bin-)?(?:linux|darwin)-/;
const NODE_PACKAGE = /^\/node(?:\/|$)/;
const NOTICE = /^Using this machine's Node\.js [\d.]+/gm;

// Each test continues where the previous one stopped.
describe("a clone that can't download the pinned Node.js", () => {
  let machine: UsersMachine;
  let upstream: string;
  let missing = [NODE_PACKAGE, PLATFORM_PACKAGES];
  const registry = createServer(({ url = "" }, response) => {
    if (missing.some((pattern) => pattern.test(url))) response.writeHead(404).end();
    else response.writeHead(307, { location: upstream + url }).end();
  });

  function switchNode(version: string): void {
    const link = join(machine.home, "node/node");
    fs.rmSync(link);
    fs.symlinkSync(findNode(version), link);
  }

  before(async () => {
    machine = new UsersMachine();
    for (const file of listSourceFiles()) fs.cpSync(file, join(machine.repository, file), { verbatimSymlinks: true });
    upstream = (await machine.sh("npm config get registry 2>/dev/null")).trim().replace(/\/$/, "");
    await once(registry.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
    Object.assign(machine.env, {
      NPM_CONFIG_REGISTRY: url,
      NPM_CONFIG_CACHE: join(machine.home, "npm-cache"),
      pnpm_config_registry: url,
      pnpm_config_store_dir: join(machine.home, "pnpm-store"),
    });
  });
  after(() => {
    registry.close();
    machine.remove();
  });

  describe("on Node.js 20", () => {
    before(() => switchNode("20"));

    for (const command of ["npm start", "npm test", "npm run create -- ../my-webhook"]) {
      it(`stops ${command} before the build, and says which version to install`, async () => {
        const { code, output } = await machine.start(command).ended;
        expect(output)
          .to.include(`Install Node.js ${nodeVersions.oldest} or later`)
          .and.not.match(/^Building/m);
        expect(code).to.equal(1);
        expect(fs.existsSync(join(machine.repository, "packages/core/dist"))).to.equal(false);
      });
    }
  });

  describe(`on Node.js ${nodeVersions.oldest}`, () => {
    before(() => {
      switchNode(nodeVersions.oldest);
      // From here on, the install script fails instead, as on a platform that npm has no binary for.
      missing = [PLATFORM_PACKAGES];
    });

    it("runs the tour of npm start, and says once which Node.js runs", async () => {
      const demo = machine.start("PORT=0 npm start");
      try {
        const { input } = await demo.waitFor(/Press Ctrl-C/);
        expect(input).to.include("is the leader");
        expect(input.match(NOTICE)).to.have.length(1);
        expect(input).to.include(`Using this machine's Node.js ${nodeVersions.oldest}.`);
      } finally {
        await demo.stop();
      }
    });

    it("creates a project without a node dependency, whose tests pass", async () => {
      await machine.sh("npm run create -- ../my-webhook");
      const { dependencies, devDependencies, optionalDependencies } = JSON.parse(
        machine.read("../my-webhook/package.json"),
      );
      expect({ ...dependencies, ...devDependencies, ...optionalDependencies }).not.to.have.property("node");
      expect(await machine.sh("cd ../my-webhook && npm test")).to.match(/ pass [1-9]/);
      const output = await machine.sh(
        `cd ../my-webhook && echo 'console.log(process.version)' > main.ts && npx -c 'node main.ts'`,
      );
      expect(output).to.include(`v${nodeVersions.oldest}.`);
    });

    // `test:node-versions` runs the rest of `npm test` on this version.
    it("can load the tests of the README and of the scripts", async () => {
      await machine.sh("npx mocha --dry-run 'test/e2e/src/readme/*.test.ts' 'scripts/**/*.test.ts'");
    });

    it("skips the test of the pinned binary, except in CI", async () => {
      const command = "npx mocha scripts/node-versions.test.ts";
      expect(await machine.sh(command)).to.include("1 pending");
      expect(await machine.sh(`! CI=true ${command}`)).to.include("CI requires the pinned Node.js");
    });
  });

  describe("once the download works", () => {
    it("installs the pinned Node.js in the next run", async () => {
      switchNode("20");
      missing = [];
      expect(await machine.sh("npm start -- --help"))
        .to.include("Usage:")
        .and.not.include("Node.js");
      const { node } = JSON.parse(machine.read("package.json")).optionalDependencies;
      expect(await machine.sh("npx -c 'node --version'")).to.include(`v${node}`);
    });
  });
});
