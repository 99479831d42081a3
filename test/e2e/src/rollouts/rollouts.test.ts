// Tests the deployment guide's promise and its table of changes, with two replicas and a real API server.
import { readFileSync } from "node:fs";
import { type ControlPlane, startControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { Installation } from "./installation.ts";
import { autoscalers, pods, type Release, type Traffic } from "./releases.ts";

const GUIDE = "docs/upgrading.md";

interface Change {
  readonly from: Release;
  readonly to: Release;
  /** The releases after each of the two rollouts that the guide advises. */
  readonly advised?: readonly [Release, Release];
  readonly traffic?: Traffic;
}

/** Changes that the table doesn't list. Each one is rolled out, and then rolled back. */
const seamless: Record<string, Change> = {
  "changes an option": { from: "enforcing", to: "another uid" },
  "narrows a mutator's selector": { from: "enforcing", to: "another selector" },
  "changes an option, and excludes a namespace": { from: "enforcing", to: "another uid and exclusion" },
  "ends a team's own listing of a mutator": { from: "a team's own uid", to: "renamed" },
  "changes `paths`": { from: "enforcing", to: "custom paths" },
  "renames a webhook": { from: "enforcing", to: "renamed" },
  "adds plugins": { from: "lenient", to: "with other plugins" },
  "adds webhooks": { from: "lenient", to: "with other webhooks" },
  "replaces a listing with one for another namespace": { from: "open gate", to: "closed gate elsewhere" },
  "moves a plugin to an existing webhook": { from: "plugin in a", to: "plugin in b" },
  "moves a plugin to a new webhook": { from: "grouped", to: "plugin alone in b" },
  "moves a mutator that a validator requires": { from: "mutator in a", to: "mutator in b" },
  "moves a plugin with side effects": { from: "lock in a", to: "lock in b" },
  "changes a split by API version": { from: "split", to: "split the other way", traffic: autoscalers },
  "gives one webhook's path to another": { from: "two paths", to: "swapped paths" },
  "gives one webhook's name to another": { from: "plugin alone in b", to: "swapped names" },
};

/** Examples for each row, by its first cell. */
const examples: Record<string, readonly Change[]> = {
  "Add, remove or enforce a plugin that requires its own mutation, or change its exceptions or skipped namespaces": [
    { from: "lenient", to: "with a strict webhook" },
    { from: "enforcing", to: "warning" },
    { from: "enforcing", to: "with an exception" },
    { from: "enforcing", to: "with a skipped namespace" },
  ],
  "Change a plugin's options together with its selectors, other than for namespaces' names": [
    { from: "enforcing", to: "another uid and selector", advised: ["another uid", "another uid and selector"] },
  ],
  "Change the API version that a plugin selects": [
    { from: "v1", to: "v2", advised: ["both versions", "v2 in another webhook"], traffic: autoscalers },
  ],
  "With manual registration, move a plugin, or give one webhook's path to another": [
    { from: "plugin in a", to: "plugin in b", advised: ["plugin in both", "plugin in b"] },
  ],
  "With manual registration, remove a webhook, or change its name, its `paths` or a plugin's API version": [
    { from: "enforcing", to: "custom paths" },
    { from: "enforcing", to: "renamed" },
    { from: "v1", to: "v2", traffic: autoscalers },
  ],
};

function readTable(): { change: string; effect: string }[] {
  const [table = ""] = /^\| Change \| Effect \|.*?\n\n/ms.exec(readFileSync(GUIDE, "utf8")) ?? [];
  const rows = table.trim().split("\n").slice(2);
  return rows.map((row) => {
    const [, change = "", effect = ""] = row.split("|").map((cell) => cell.trim());
    return { change, effect };
  });
}

describe(`as ${GUIDE} says, a rollout and its rollback`, () => {
  let plane: ControlPlane;
  let installation: Installation;

  before(async () => {
    // The Deployment controller would overwrite the status that the test sets.
    plane = await startControlPlane({ controllerManager: false });
    installation = new Installation(plane);
    await installation.start();
  });

  after(async () => {
    await installation?.close();
    await plane?.stop();
  });

  async function expectSeamless(releases: readonly Release[] | undefined, traffic: Traffic, options = {}) {
    for (const release of releases ?? expect.fail("the example needs the advised releases")) {
      const { problems } = await installation.rollOut(release, traffic, options);
      expect(problems, release).to.deep.equal([]);
    }
  }

  /** The check for each value in the table's second column. */
  const checks: Record<string, (change: Change & { traffic: Traffic }) => Promise<void>> = {
    async "Can briefly deny valid requests"({ from, to, traffic }) {
      for (const release of [to, from]) {
        const { problems } = await installation.rollOut(release, traffic);
        expect(problems, release).to.deep.equal(["denies a valid object"]);
      }
    },
    async "Valid requests can fail during the rollout"({ from, to, advised, traffic }) {
      expect((await installation.rollOut(to, traffic)).problems).to.deep.equal(["fails a request"]);
      expect(["fails a request"]).to.include.members((await installation.rollOut(from, traffic)).problems);
      await expectSeamless(advised, traffic);
    },
    async "Needs two rollouts"({ from, to, advised, traffic }) {
      const { problems } = await installation.rollOut(to, traffic, { isManual: true });
      expect(problems).to.deep.equal(["admits a forbidden object"]);
      await installation.deploy(from);
      await expectSeamless(advised, traffic, { isManual: true });
    },
    async "Needs `gatewright register`"({ from, to, traffic }) {
      for (const release of [to, from]) {
        const { problemsBeforeRegistration } = await installation.rollOut(release, traffic, { isManual: true });
        expect(problemsBeforeRegistration, release).to.deep.equal(["fails a request"]);
      }
    },
  };

  for (const [change, { from, to, traffic = pods }] of Object.entries(seamless)) {
    it(`is seamless if it ${change}`, async () => {
      await installation.deploy(from);
      await expectSeamless([to, from], traffic);
    });
  }

  it("keeps a moved plugin enforced while the API server refuses the new webhooks", async () => {
    await installation.deploy("plugin in a");
    await expectSeamless(["plugin in b, with a typo"], pods, { isRefused: true });
    await expectSeamless(["plugin in b"], pods);
  });

  const rows = readTable();

  it("has an example for each row of the table", () => {
    expect(rows.map(({ change }) => change)).to.deep.equal(Object.keys(examples));
  });

  for (const { change, effect } of rows) {
    it(`${change}: ${effect.toLowerCase()}`, async () => {
      const check = checks[effect] ?? expect.fail(`there is no check for "${effect}"`);
      for (const example of examples[change] ?? expect.fail("this row has no example")) {
        await installation.deploy(example.from);
        await check({ traffic: pods, ...example });
      }
    });
  }
});
