import { cp, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse, parseAllDocuments } from "yaml";
import { describeWithHelm } from "../../../test/chart-renderer.ts";
import {
  bareInstallation,
  fullInstallation,
  plainInstallation,
  withConfiguration,
} from "../../../test/installations.ts";
import type { Installation } from "../installation.ts";

/** The values that `helm create` has too. */
const STANDARD_VALUES = {
  nodeSelector: { "example.com/pool": "" },
  tolerations: [{ key: "spot", operator: "Exists", effect: "NoExecute", tolerationSeconds: 1_000_000 }],
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: "pool", operator: "Exists" }] }],
      },
    },
  },
  podLabels: { "example.com/cost-center": "42" },
  podAnnotations: { "example.com/text": "@namespace {{ .Release.Name }}" },
  imagePullSecrets: [{ name: "mirror" }],
  serviceAccount: { annotations: { "example.com/role": "reader" } },
  volumes: [{ name: "company-ca", configMap: { name: "company-ca", defaultMode: 0o444 } }],
  volumeMounts: [{ name: "company-ca", mountPath: "/etc/company-ca", readOnly: true }],
};

/** Returns a line for each scalar, with its path. Paths have no list positions, so inserting changes no other line. */
function flatten(value: unknown, path = ""): string[] {
  if (typeof value !== "object" || value === null) return [`${path}=${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, item]) => flatten(item, Array.isArray(value) ? path : `${path}/${key}`));
}

const parseObjects = (text: string) => parseAllDocuments(text).flatMap((document) => document.toJS() ?? []);
const byKind = (objects: readonly { kind: string }[]) => objects.map((object) => ({ [object.kind]: object }));

describeWithHelm("the values of a Helm chart", ({ helm, write, render, rejection }, major) => {
  const createFolder = () => mkdtemp(join(dirname(write(bareInstallation)), "folder-"));

  /** Returns the lines that values add to the rendered objects, and those that they remove. */
  async function compare(installation: Installation, values: object) {
    const original = flatten(byKind(await render(installation)));
    const added = flatten(byKind(await render(installation, values)));
    const removed: string[] = [];
    for (const line of original) {
      if (added.includes(line)) added.splice(added.indexOf(line), 1);
      else removed.push(line);
    }
    return { added: added.toSorted(), removed };
  }

  for (const [key, value] of Object.entries(STANDARD_VALUES)) {
    it(`adds the same fields for ${key} as the chart of helm create, and drops nothing`, async () => {
      const reference = join(await createFolder(), "reference");
      await helm("create", reference);
      const renderReference = async (...args: string[]) =>
        flatten(byKind(parseObjects(await helm("template", reference, ...args))));
      const original = await renderReference();
      const lines = await renderReference("--set-json", `${key}=${JSON.stringify(value)}`);
      const added = lines.filter((line) => !original.includes(line)).toSorted();
      expect(added).not.to.be.empty;
      for (const installation of [fullInstallation, { ...bareInstallation, configText: undefined }]) {
        expect(await compare(installation, { [key]: value })).to.deep.equal({ added, removed: [] });
      }
    });
  }

  it("has no other Pods than those of the Deployment, which these values wouldn't reach", async () => {
    const lines = flatten(byKind(await render(fullInstallation)));
    expect(lines.filter((line) => line.includes("/image=")).map((line) => line.split("/")[1])).to.deep.equal([
      "Deployment",
    ]);
  });

  it("overrides the ports that are excluded from a mesh, also with an empty list", async () => {
    const key = "traffic.sidecar.istio.io/excludeInboundPorts";
    const path = `/Deployment/spec/template/metadata/annotations/${key}`;
    expect(await compare(bareInstallation, { podAnnotations: { [key]: "" } })).to.deep.equal({
      added: [`${path}=""`],
      removed: [`${path}="${bareInstallation.port}"`],
    });
  });

  it("adds environment variables, and replaces only those with the same name", async () => {
    const path = "/Deployment/spec/template/spec/containers/env";
    const env = [
      { name: "REGION", value: "eu" },
      { name: "NODE_EXTRA_CA_CERTS", value: "/other" },
    ];
    expect(await compare(fullInstallation, { env })).to.deep.equal({
      added: [`${path}/name="REGION"`, `${path}/value="/other"`, `${path}/value="eu"`],
      removed: [`${path}/value="/etc/x/ca.crt"`],
    });
  });

  it("uses priorityClassName for the Pods and their ResourceQuota", async () => {
    expect((await compare(plainInstallation, { priorityClassName: "high" })).added).to.deep.equal([
      '/Deployment/spec/template/spec/priorityClassName="high"',
      '/ResourceQuota/spec/scopeSelector/matchExpressions/values="high"',
    ]);
    const withoutClass = JSON.stringify(await render(plainInstallation, { priorityClassName: "" }));
    expect(withoutClass).not.to.match(/priorityClass|ResourceQuota/i);
  });

  it("treats null as an empty value", async () => {
    const values = Object.fromEntries([...Object.keys(STANDARD_VALUES), "env"].map((key) => [key, null]));
    expect(await compare(fullInstallation, values)).to.deep.equal({ added: [], removed: [] });
    for (const resources of [null, { limits: null }]) {
      expect(JSON.stringify(await render(plainInstallation, { resources }))).not.to.match(/2Gi|NODE_OPTIONS/);
    }
  });

  it("rejects values that would replace something that the server needs", async () => {
    for (const [values, message] of [
      [{ podLabels: { "app.kubernetes.io/instance": "a" } }, "podLabels: app.kubernetes.io/instance is reserved"],
      [{ podAnnotations: { "gatewright.dev/rbac-rules": "a" } }, "podAnnotations: gatewright.dev/rbac-rules is"],
      [{ env: [{ name: "NODE_OPTIONS", value: "" }] }, "env: NODE_OPTIONS is reserved"],
      [{ volumes: [{ name: "certificate", emptyDir: {} }] }, "volumes: the name certificate is already in use"],
      [{ volumeMounts: [{ name: "a", mountPath: "/etc/x" }] }, "volumeMounts: the mountPath /etc/x is already in use"],
      [{ patches: {} }, "additional properties 'patches'"],
    ] as const) {
      expect(await rejection(fullInstallation, values)).to.include(message);
    }
  });

  describe("in an umbrella chart", () => {
    async function writeUmbrella(dependencies: [Installation, object][], values: object): Promise<string> {
      const folder = await createFolder();
      for (const [installation] of dependencies) {
        await cp(write(installation), join(folder, "charts", installation.name), { recursive: true });
      }
      const chart = {
        apiVersion: "v2",
        name: "platform",
        version: "1.0.0",
        dependencies: dependencies.map(([{ name }, options]) => ({ name, version: "*", ...options })),
      };
      await writeFile(join(folder, "Chart.yaml"), JSON.stringify(chart));
      await writeFile(join(folder, "values.yaml"), JSON.stringify({ global: { domain: "example.com" }, ...values }));
      return folder;
    }

    it("is turned on and off by a condition or a tag", async () => {
      const dependency = { condition: "gatewright.enabled", tags: ["policies"] };
      for (const [values, isInstalled] of [
        [{}, true],
        [{ gatewright: { enabled: true }, tags: { policies: false } }, true],
        [{ gatewright: { enabled: false } }, false],
        [{ tags: { policies: false } }, false],
      ] as const) {
        const output = await helm("template", await writeUmbrella([[plainInstallation, dependency]], values));
        expect(output.includes("kind: Deployment"), JSON.stringify(values)).to.equal(isInstalled);
      }
    });

    it("renders the same objects beside the chart of another project", async () => {
      const other = { ...withConfiguration(plainInstallation, "", "another"), configText: undefined };
      const umbrella = await writeUmbrella(
        [plainInstallation, other].map((chart) => [chart, {}]),
        {},
      );
      const objects = parseObjects(await helm("template", umbrella, "--namespace", plainInstallation.namespace));
      expect(objects).to.have.deep.members([...(await render(plainInstallation)), ...(await render(other))]);
    });

    it("installs and upgrades under an alias, with the examples in values.yaml", async () => {
      const plane = await useControlPlane(`${import.meta.filename} ${major}`, { controllerManager: false });
      const text = await readFile(join(write(plainInstallation), "values.yaml"), "utf8");
      // Examples are the indented comments.
      const { dependencies, ...examples } = parse(text.match(/(?<=^# {3}).*/gm)?.join("\n") ?? "");
      expect(examples).to.include.keys("env", "volumes", "volumeMounts", "tolerations");
      const { webhooks, ...values } = examples;
      const [{ repository: _repository, ...dependency }] = dependencies;
      const umbrella = await writeUmbrella([[plainInstallation, dependency]], { webhooks });
      const release = ["platform", umbrella, "--namespace", "platform", "--kubeconfig", plane.kubeconfig];
      const readLive = async () => {
        const { stdout } = await plane.kubectl(["get", "deployment/gatewright", "-n", "platform", "-o", "json"]);
        return JSON.parse(stdout).spec.template;
      };
      await helm("install", ...release, "--create-namespace");
      const installed = await readLive();

      const resources = { limits: null };
      await helm("upgrade", ...release, "--set-json", `webhooks=${JSON.stringify(values)}`);
      const upgraded = await readLive();
      expect(flatten(upgraded)).to.include.members(flatten(installed));
      const [{ env, volumeMounts }] = upgraded.spec.containers;
      expect(env).to.include.deep.members(values.env);
      expect(volumeMounts).to.include.deep.members(values.volumeMounts);
      expect(upgraded.spec.tolerations).to.deep.equal(values.tolerations);

      // Helm handles null differently in the values of a subchart.
      await helm("upgrade", ...release, "--set-json", `webhooks=${JSON.stringify({ resources })}`);
      expect(JSON.stringify(await readLive())).not.to.match(/2Gi|NODE_OPTIONS|PROXY/);
    });
  });
});
