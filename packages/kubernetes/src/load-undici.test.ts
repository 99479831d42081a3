import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { after, before, describe } from "mocha";
import { itKeepsFetch } from "../test/application-fetch.ts";
import { writeKubeconfig } from "../test/kubeconfig.ts";

describe("loading undici", () => {
  const source = join(import.meta.dirname, "client/connect-cluster.ts");
  let folder: string;
  let kubeconfig: string;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-fetch-"));
    // With TLS, a kubeconfig also loads client-node.
    kubeconfig = await writeKubeconfig(folder, { cluster: { server: "https://127.0.0.1:1" } });
  });
  after(() => rm(folder, { recursive: true }));

  const connect = (file: string) => `
    const { connectCluster } = require(${JSON.stringify(file)});
    await require("node:assert").rejects(connectCluster(${JSON.stringify({ kubeconfig })}), /ECONNREFUSED/)`;

  describe("in connectCluster", () => itKeepsFetch(() => connect(source)));

  describe("in a bundle", () => {
    const getBundle = () => join(folder, "bundle.cjs");
    before(() =>
      build({
        entryPoints: [source],
        outfile: getBundle(),
        bundle: true,
        minify: true,
        platform: "node",
        logLevel: "error",
      }),
    );
    itKeepsFetch(() => connect(getBundle()));
  });

  describe("through client-node", () =>
    itKeepsFetch(() => `await import(${JSON.stringify(import.meta.resolve("./kubeconfig.ts"))})`));
});
