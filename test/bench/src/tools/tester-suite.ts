import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const THIS_CHECKOUT = join(import.meta.dirname, "../../../..");

/**
 * Writes a passing `PluginTester` suite of `size` different Pods, half of which are denied.
 *
 * @param checkout - the built repository whose tester runs the suite
 * @returns the arguments for `node`
 */
export async function writeTesterSuite(folder: string, size: number, checkout = THIS_CHECKOUT): Promise<string[]> {
  const locate = (name: string) => JSON.stringify(pathToFileURL(join(checkout, "packages", name, "dist/index.js")));
  const file = join(folder, `suite-${size}.test.mjs`);
  await writeFile(
    file,
    `import { definePlugin } from ${locate("core")};
import { creates, PluginTester } from ${locate("testing")};

const listImages = (pod) =>
  ["containers", "initContainers", "ephemeralContainers"].flatMap((list) => pod?.spec[list] ?? []).map((c) => c.image);

const plugin = definePlugin({
  name: "trusted-registry",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle({ object, oldObject }, { deny }) {
      const added = listImages(object).filter((image) => !listImages(oldObject).includes(image));
      if (added.some((image) => !image?.startsWith("registry.example.com/"))) deny("untrusted registry");
    },
  },
});

const createPod = (name, index, registry) =>
  creates({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: name + "-" + index, namespace: "shop", labels: { app: name + "-" + index, team: "team-" + (index % 7) } },
    spec: { containers: [{ name: "app", image: registry + "/app-" + index + ":1." + (index % 10) }] },
  });

const indexes = [...Array(${Math.ceil(size / 2)}).keys()];
PluginTester.run(plugin, {
  allows: indexes.map((index) => createPod("good", index, "registry.example.com")),
  denies: indexes.map((index) => ({ request: createPod("bad", index, "other.example.org"), message: "untrusted registry" })),
});
`,
  );
  return ["--test-reporter=dot", file];
}
