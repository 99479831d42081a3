import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { hasPinnedNode, nodeVersions } from "./node-versions.ts";
import { listSourceFiles } from "./source-files.ts";

const { oldest, newest } = nodeVersions;

/** Returns the matches in the files whose path matches `paths`, as `file:match`. Fails if there are none. */
function findMatches(pattern: string, paths: RegExp): string[] {
  const matches = listSourceFiles()
    .filter((file) => paths.test(file))
    .flatMap(
      (file) =>
        readFileSync(file, "utf8")
          .match(new RegExp(pattern, "gm"))
          ?.map((match) => `${file}:${match}`) ?? [],
    );
  expect(matches).not.to.have.length(0);
  return matches;
}

describe("the Node.js that we develop on, and pin in generated projects", () => {
  it("doesn't confuse keys with escape sequences (nodejs/node#63785; needs the pinned Node.js)", function () {
    if (!hasPinnedNode && !process.env["CI"]) this.skip();
    expect(hasPinnedNode, "CI requires the pinned Node.js, but it wasn't installed").to.equal(true);
    const [first, second] = ["z\\", "z\n"].map((key) => JSON.stringify(JSON.stringify({ k: 1, [key]: 1 })));
    const script = `JSON.parse(${first}); JSON.stringify(Object.keys(JSON.parse(${second})))`;
    const keys = execFileSync("node_modules/node/bin/node", ["--print", script], { encoding: "utf8" });
    expect(JSON.parse(keys)).to.deep.equal(["k", "z\n"]);
  });
});

describe("the supported Node.js versions", () => {
  it("start at the oldest one in every package and template", () => {
    const ranges = findMatches('"node": "[>^].*"', /package\.json$/);
    expect(ranges.filter((range) => !range.endsWith(`">=${oldest}"`))).to.deep.equal([
      // This Node.js only starts the installation, which brings its own.
      'package.json:"node": ">=20"',
    ]);
  });

  it("start at the oldest one in documentation and messages", () => {
    const pattern = String.raw`(Node(\.js)?|Node \||Gatewright needs|OLDEST_NODE =) "?[0-9]+\.[0-9]+("| (or|and) (later|newer))`;
    // The changelog also describes older releases.
    const mentions = findMatches(pattern, /^(?!CHANGELOG\.md$)/);
    expect(mentions.filter((mention) => !mention.includes(oldest))).to.deep.equal([]);
  });

  it("start at the oldest one in the checks at startup", () => {
    const [major, minor] = oldest.split(".");
    const condition = `major > ${major} || (major === ${major} && minor >= ${minor})`;
    for (const file of [
      "packages/core/src/runtime/node-version.ts",
      "packages/plugin-namespace-tenancy/src/command/main.ts",
      "scripts/check-node.js",
    ]) {
      expect(readFileSync(file, "utf8").includes(condition), `${file} checks ${condition}`).to.equal(true);
    }
  });

  it("are the ends of the workflow's matrix and of the documented range", () => {
    const workflow = parse(readFileSync(".github/workflows/test.yml", "utf8"));
    const matrix: string[] = workflow.jobs["node-versions"].strategy.matrix.node;
    expect([matrix[0], matrix.at(-1)]).to.deep.equal([oldest, newest]);
    const [row] = findMatches(String.raw`^\| Node \|.*`, /^docs\/deploying\.md$/);
    expect(row).to.include(`| ${oldest}, `).and.include(`, ${newest} |`);
  });
});
