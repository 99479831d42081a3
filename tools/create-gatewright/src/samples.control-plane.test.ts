import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { type ControlPlane, startControlPlane, startTestServer } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createProject } from "./create-project.ts";
import { builtinResources } from "./resource.ts";

/** For each resource, a JSONPath template and its output for a sample that grants and exposes nothing. */
const EXPECTED_FIELDS = {
  "v1/services": ["{.spec.type}{.spec.selector}", "ClusterIP"],
  "v1/persistentvolumeclaims": ["{.spec.volumeName}", ""],
  "networking.k8s.io/v1/ingresses": ["{.spec}", '{"rules":[{"host":"example.com"}]}'],
  "rbac.authorization.k8s.io/v1/rolebindings": ["{.subjects}", ""],
  "rbac.authorization.k8s.io/v1/clusterrolebindings": ["{.subjects}", ""],
};

describe("the samples of a new project", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await startControlPlane();
    symlinkSync(join(import.meta.dirname, "../node_modules"), join(plane.dir, "node_modules"));
  });
  after(() => plane?.stop());

  for (const [key, [jsonPath, stdout]] of Object.entries(EXPECTED_FIELDS)) {
    it(`are valid ${key}, which the plugin allows and denies`, async () => {
      const folder = join(plane.dir, key);
      createProject(folder, { template: "validate", resource: builtinResources.get(key)! });
      const { default: requireTeam } = await import(join(folder, "plugins/require-team.ts"));
      const webhooks = { "team.example.com": { plugins: [requireTeam()] } };
      const server = await startTestServer(plane, { webhooks, log: "silent" });
      const create = (file: string) =>
        plane.kubectl(["create", "-f", join(folder, "samples", file), "-o", `jsonpath=${jsonPath}`]);
      try {
        expect((await create("without-team.yaml")).stderr).to.include("the label is required");
        expect(await create("with-team.yaml")).to.include({ stderr: "", exitCode: 0, stdout });
      } finally {
        await server.close();
      }
    });
  }
});
