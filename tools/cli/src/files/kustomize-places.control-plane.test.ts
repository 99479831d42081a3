import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { findControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useConfigurations } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { runGatewright } from "../run-gatewright.ts";

/** Denies images with the tag `latest`, more than two replicas, the label `bad`, and a Pod without `runAsNonRoot`. */
const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
export default definePlugin({
  name: "policy",
  validate: {
    on: { "apps/v1/deployments": ["CREATE"] },
    handle({ object }, { deny }) {
      const { replicas, template } = object.spec;
      const { containers, securityContext } = template.spec;
      if (replicas > 2) deny("replicas", { field: "spec.replicas" });
      for (const [index, { image }] of containers.entries()) {
        const field = \`spec.template.spec.containers[\${index}].image\`;
        if (image.endsWith(":latest")) deny("image", { field });
      }
      if (object.metadata.labels?.bad) deny("label", { field: 'metadata.labels["bad"]' });
      const field = "spec.template.spec.securityContext.runAsNonRoot";
      if (!securityContext?.runAsNonRoot) deny("root", { field });
    },
  },
});
`;
const BASE = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: a } }
  template:
    metadata: { labels: { app: a } }
    spec:
      securityContext: { runAsNonRoot: true }
      containers:
        - name: web
          image: example.com/web:1
`;
const toPatch = (spec: string) => `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: ${spec}\n`;
const toPod = (spec: string) => toPatch(`\n  template:\n    spec:\n      ${spec}`);
const LATEST = toPod("containers:\n        - name: web\n          image: example.com/web:latest");
const indent = (text: string, by: string) => text.trimEnd().replaceAll(/^/gm, by);

/** Files of an overlay, and the expected denial with its position. Without a file name, it is the kustomization. */
const overlays: Readonly<Record<string, readonly [kustomization: string, expected: string, file?: string]>> = {
  patch: ["patches: [{ path: patch.yaml }]", "patch.yaml:9:18 image", LATEST],
  strategic: ["patchesStrategicMerge: [patch.yaml]", "patch.yaml:9:18 image", LATEST],
  inline: [`patches:\n  - patch: |-\n${indent(LATEST, "      ")}`, ":12:24 image"],
  quoted: [`patches: [{ patch: ${JSON.stringify(LATEST)} }]`, ":2:20 image"],
  json: [
    "patches: [{ path: patch.yaml, target: { kind: Deployment } }]",
    "patch.yaml:1:47 replicas",
    "- { op: replace, path: /spec/replicas, value: 5 }",
  ],
  inlineJson: [
    "patches:\n  - target: { kind: Deployment, name: w.* }\n    patch: |-\n      - op: replace\n        path: /spec/template/spec/containers/0/image\n        value: example.com/web:latest",
    ":7:16 image",
  ],
  removed: ["patches: [{ path: patch.yaml }]", "patch.yaml:7:24 root", toPod("securityContext: null")],
  images: ["images: [{ name: example.com/web, newTag: latest }]", ":2:43 image"],
  selected: [
    `patches: [{ patch: ${JSON.stringify(LATEST)} }, { path: patch.yaml, target: { labelSelector: app=b } }]`,
    ":2:20 image",
    LATEST,
  ],
  replacements: [
    `replacements:
  - source: { kind: Deployment, name: web, fieldPath: spec.template.spec.containers.0.image, options: { delimiter: ":" } }
    targets: [{ select: { kind: Service }, fieldPaths: [metadata.name] }]
  - source: { kind: Deployment, name: web, fieldPath: metadata.labels.tag }
    targets: [{ select: { kind: Deployment }, fieldPaths: ["spec.template.spec.containers.[name=web].image"] }]
labels: [{ pairs: { tag: "example.com/web:latest" } }]`,
    ":5:5 image",
  ],
  replicas: ["replicas: [{ name: web, count: 3 }]", ":2:32 replicas"],
  origin: [
    "commonAnnotations: { config.kubernetes.io/origin: 'path: missing' }\nreplicas: [{ name: web, count: 3 }]",
    ":3:32 replicas",
  ],
  labels: ["labels: [{ pairs: { bad: 'yes' } }]", ":2:26 label"],
  sidecar: [
    "namePrefix: my-\npatches: [{ path: patch.yaml }]",
    "patch.yaml:9:18 image",
    toPod("containers:\n        - name: sidecar\n          image: example.com/sidecar:latest"),
  ],
};

describe("gatewright review, for a field that a kustomization sets", () => {
  const folder = useConfigurations();
  const write = async (file: string, text: string) => {
    await mkdir(dirname(join(folder.path(), file)), { recursive: true });
    await folder.write(file, text);
  };
  const review = async (path: string): Promise<string[]> => {
    const PATH = dirname((await findControlPlane()).kubectl);
    const terminal = createTestTerminal({ cwd: folder.path(), env: { PATH } });
    await runGatewright(["review", path, "-o", "json"], terminal);
    const { objects, errors } = JSON.parse(terminal.out()) as ReviewReport;
    expect(errors).to.deep.equal([]);
    return objects.flatMap(({ messages }) =>
      messages.map(({ place, message }) => {
        return `${place.file}:${place.line}:${place.column} ${message}`;
      }),
    );
  };

  before(async () => {
    const config = "webhooks: { a.example.com: { plugins: [plugin: ./plugin.mjs] } }";
    await write("gatewright.yaml", config);
    await write("plugin.mjs", PLUGIN);
    await write("base/kustomization.yaml", "resources: [web.yaml]");
    await write("base/web.yaml", BASE);
  });

  it("shows the patch or transformer in the kustomization", async () => {
    const expected: string[] = [];
    for (const [name, [text, place, file]] of Object.entries(overlays)) {
      await write(`all/${name}/kustomization.yaml`, `resources: [../../base]\n${text}\n`);
      if (file !== undefined) await write(`all/${name}/patch.yaml`, file);
      expected.push(`all/${name}/${place.startsWith(":") ? "kustomization.yaml" : ""}${place}`);
    }
    expect(await review("all")).to.have.members(expected);
  });

  it("shows the last change over several levels and components", async () => {
    const component = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n";
    await write("levels/part/kustomization.yaml", `${component}replicas: [{ name: web, count: 4 }]`);
    await write(
      "levels/middle/kustomization.yaml",
      "resources: [../../base]\ncomponents: [../part]\nnamePrefix: a-\npatches: [{ path: patch.yaml }]",
    );
    await write("levels/middle/patch.yaml", LATEST);
    await write(
      "levels/top/kustomization.yaml",
      "resources: [../middle]\nnamePrefix: b-\nimages: [{ name: example.com/web, newName: example.com/other }]",
    );
    expect(await review("levels/top")).to.have.members([
      "levels/part/kustomization.yaml:3:32 replicas",
      "levels/top/kustomization.yaml:3:44 image",
    ]);
  });

  it("shows the patch of a transformer in another folder, and ignores a missing patch", async () => {
    const toTransformer = (kind: string, rest: string) =>
      `apiVersion: builtin\nkind: ${kind}\nmetadata: { name: ${kind.toLowerCase()} }\n${rest}\n`;
    await write(
      "far/kustomization.yaml",
      "resources: [../base]\ntransformers: [transformers/t.yaml, transformers/other.yaml]",
    );
    const target = "target: { kind: Deployment }";
    await write("far/transformers/t.yaml", toTransformer("PatchTransformer", `path: patches/patch.yaml\n${target}`));
    // kustomize ignores the field `path` of this kind.
    await write(
      "far/transformers/other.yaml",
      toTransformer(
        "PrefixTransformer",
        'prefix: a-\nfieldSpecs: [{ path: metadata/name }]\npath: "missing\\n::error::a"',
      ),
    );
    await write("far/patches/patch.yaml", LATEST);
    expect(await review("far")).to.deep.equal(["far/patches/patch.yaml:9:18 image"]);
  });

  it("shows the resource if a patch sets only other fields", async () => {
    await write("own/web.yaml", BASE.replace("web:1", "web:latest"));
    await write("own/kustomization.yaml", "resources: [web.yaml]\npatches: [{ path: patch.yaml }]");
    await write("own/patch.yaml", toPod("containers:\n        - name: first\n          image: a:1"));
    expect(await review("own")).to.deep.equal(["own/web.yaml:13:18 image"]);
  });
});
