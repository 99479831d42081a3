import { mkdir, symlink } from "node:fs/promises";
import { basename, join } from "node:path";
import { findControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { type Folder, openFolder } from "../test/server-process.ts";

describe("the example server without kube-controller-manager, as on macOS", () => {
  let folder: Folder;
  before(async () => {
    folder = await openFolder();
  });
  after(() => folder.close());

  it("says what is missing, and shows a decision of each plugin", async () => {
    const { etcd, kubeApiserver, kubectl } = await findControlPlane();
    const assets = join(folder.path, "assets");
    await mkdir(assets);
    for (const file of [etcd, kubeApiserver, kubectl]) await symlink(file, join(assets, basename(file)));
    const { greeting } = await folder.start([], { PORT: "0", KUBEBUILDER_ASSETS: assets });
    expect(greeting)
      .to.include("kube-controller-manager is missing")
      .and.include('{"runAsNonRoot":true,"runAsUser":1234}')
      .and.include('denied: user "bob" is not a member')
      .and.include("configmap/first created")
      .and.include("denied: exceeded quota")
      .and.include("is the leader; 3 of 3 voters are healthy");
  });
});
