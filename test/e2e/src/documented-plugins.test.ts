import { mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { PluginFactory } from "@gatewright/core";
import { createFakeCluster, creates, type PluginSuite, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { readSnippets } from "../../../scripts/snippets.ts";
import { firstPlugin } from "../../../tools/playground/test/first-plugin.ts";

const object = (apiVersion: string, kind: string, metadata: object, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name: "web", ...metadata },
  ...fields,
});
const pod = (spec: object, metadata: object = {}) =>
  object("v1", "Pod", metadata, { spec: { containers: [{ name: "web", image: "nginx" }], ...spec } });
const deployment = (labels?: object) => object("apps/v1", "Deployment", { labels });
const service = (name: string) => object("v1", "Service", { name }, { spec: { ports: [{ port: 80 }] } });
const createSuite = (allowed: object, denied: object): PluginSuite => ({
  allows: [creates(allowed)],
  denies: [{ request: creates(denied), message: /./ }],
});

/** The suites of the plugins whose page shows no test, by name. */
const SUITES: Readonly<Record<string, PluginSuite>> = {
  labels: createSuite(deployment({ team: "shop", tier: "gold" }), deployment({ tier: "gold" })),
  "owner-label": createSuite(deployment({ owner: "alice" }), deployment()),
  "no-host-network": createSuite(pod({}), pod({ hostNetwork: true })),
  "pod-rules": createSuite(
    pod({}, { labels: { logs: "standard" } }),
    pod(
      { containers: [{ name: "web", image: "nginx", securityContext: { privileged: true } }] },
      { labels: { logs: "standard" } },
    ),
  ),
  "reserved-names": createSuite(service("web"), service("admin")),
  "retired-hosts": {
    allows: [
      creates(service("web")),
      {
        request: creates(
          object("v1", "Service", {}, { spec: { type: "ExternalName", externalName: "old.example.com" } }),
        ),
        warnings: ["this host has been retired"],
      },
    ],
    cluster: () =>
      createFakeCluster({
        objects: [
          {
            apiVersion: "v1",
            kind: "ConfigMap",
            metadata: { name: "old", namespace: "gatewright-system", labels: { retired: "true" } },
            data: { host: "old.example.com" },
          },
        ],
      }),
  },
  "frozen-namespaces": {
    ...createSuite(pod({}), pod({}, { namespace: "old" })),
    cluster: () =>
      createFakeCluster({ objects: [object("v1", "Namespace", { name: "old", labels: { frozen: "true" } })] }),
  },
};

/** `readme-examples.test.ts` and `long-lived-connections.test.ts` run these plugins, with what else their pages show. */
const TESTED_ELSEWHERE = ["image-scanner", "no-host-path", "change-freeze"];

describe("the plugins in the documentation", () => {
  let folder: string;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-documented-"));
    // This package has core and zod.
    await symlink(resolve("packages/server/node_modules"), join(folder, "node_modules"));
  });
  after(() => rm(folder, { recursive: true }));

  const shown = [...readSnippets(), { file: "the playground and the site's first page", code: firstPlugin }];
  for (const [index, { file, code }] of shown.entries()) {
    const [, name] = /definePlugin\(\{\s*name: "([\w-]+)"/.exec(code) ?? [];
    // `clone/tutorial.test.ts` and `readme-examples.test.ts` test the plugins of these pages.
    if (file === "docs/tutorial.md" || file.startsWith("docs/guides/")) continue;
    const deniesWarnsOrMutates = /\b(?:deny|warn)\(|mutate:/.test(code);
    if (name === undefined || TESTED_ELSEWHERE.includes(name) || !deniesWarnsOrMutates) continue;
    it(`${name} in ${file} passes PluginTester`, async () => {
      expect(SUITES, "add a suite").to.have.property(name);
      const path = join(folder, `${index}.mts`);
      await writeFile(
        path,
        code.replace(/^const \w+ = definePlugin/m, "export default definePlugin").replace(/^await serve.*/m, ""),
      );
      const { default: plugin } = (await import(pathToFileURL(path).href)) as { default: PluginFactory };
      const tests: ((context: object) => Promise<void>)[] = [];
      PluginTester.describe = (_title, body) => body();
      PluginTester.it = (_title, body) => tests.push(body);
      try {
        PluginTester.run(plugin, SUITES[name] as never);
      } finally {
        Object.assign(PluginTester, { describe: undefined, it: undefined });
      }
      for (const test of tests) await test({ skip() {} });
    });
  }
});
