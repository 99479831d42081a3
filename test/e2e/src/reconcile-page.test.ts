import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { definePlugin } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { reconcile } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";

const PAGE = "docs/reference/reconcile.md";
const RESOURCE = "example.com/v1/announcements";
const LARGE_ID = '"id":1234567890123456789';

const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
const crd = {
  metadata: { name: "announcements.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Announcement", plural: "announcements" },
    versions: [{ name: "v1", served: true, storage: true, schema, subresources: { status: {} } }],
  },
};

describe(`the finalizer example in ${PAGE}`, () => {
  let folder: string;
  before("write the code into files", async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-reconcile-"));
    await writeFile(join(folder, "package.json"), JSON.stringify({ type: "module" }));
    await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
    for (const { code } of findSnippets(PAGE, await readFile(PAGE, "utf8"))) {
      const name = /^\/\/ (\S+\.ts)\n/.exec(code)?.[1];
      if (name !== undefined) await writeFile(join(folder, name), code);
    }
  });
  after(() => rm(folder, { recursive: true }));

  it("passes the page's test", async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [join(folder, "announcements.test.ts")]);
    expect(stdout).to.include("pass 1");
  });

  it("sets the status, cleans up, and removes only its own finalizer on a real API server", async () => {
    const plugin = (await import(pathToFileURL(join(folder, "announcements.ts")).href)).default;
    const plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body: crd });
    await plane.kubectl(["wait", "--for=condition=Established", `crd/${crd.metadata.name}`]);
    const cluster = await connectCluster({ kubeconfig: plane.kubeconfig });
    try {
      const namespace = "default";
      const metadata = { name: "a", namespace, finalizers: ["example.com/other"] };
      const object = { apiVersion: "example.com/v1", kind: "Announcement", metadata, spec: { text: "hello" } };
      const created = await cluster.create(RESOURCE, object, { fieldManager: "test" });
      const path = "/apis/example.com/v1/namespaces/default/announcements/a";
      await plane.kubectl(["patch", "announcements", "a", "--type=merge", `--patch={"spec":{${LARGE_ID}}}`]);
      const name = `announcement-${created.metadata?.uid}`;
      const getAnnouncement = () => cluster.get(RESOURCE, "a", { namespace });
      const getConfigMap = () => cluster.get("v1/configmaps", name, { namespace: cluster.namespace });

      await reconcile(plugin(), { cluster });
      expect(await getAnnouncement()).to.deep.nested.include({
        "metadata.finalizers": ["example.com/other", "example.com/delete-configmap"],
        "status.configMap": name,
      });
      expect(await getConfigMap()).to.have.nested.property("data.text", "hello");

      await cluster.delete(RESOURCE, "a", { namespace });
      await reconcile(plugin(), { cluster });
      expect(await getConfigMap()).to.equal(undefined);
      expect(await getAnnouncement()).to.have.deep.nested.property("metadata.finalizers", ["example.com/other"]);
      expect((await plane.request(path)).text).to.include(LARGE_ID);
    } finally {
      await cluster.close();
    }
  });
});

describe(`as ${PAGE} says, a key from \`watches\``, () => {
  it("finds a cluster-scoped object despite a namespace, and can be made up", async () => {
    const plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await plane.kubectl(["create", "configmap", "child", "--namespace=default"]);
    const cluster = await connectCluster({ kubeconfig: plane.kubeconfig });
    const calls = new Set<string>();
    const plugin = definePlugin({
      name: "parents",
      reads: { "v1/namespaces": () => "exists", "v1/configmaps": { namespaces: ["default"], keep: () => true } },
      reconcile: {
        resource: "v1/namespaces",
        watches: { "v1/configmaps": ({ namespace }) => ["kube-public", "all"].map((name) => ({ name, namespace })) },
        handle: ({ name, namespace, object }) => void calls.add(`${namespace}/${name} ${object}`),
      },
    });
    await reconcile(plugin(), { cluster }).finally(() => cluster.close());
    expect([...calls].filter((call) => /kube-public|all/.test(call))).to.have.members([
      "undefined/kube-public exists",
      "default/all undefined",
    ]);
  });
});
