import { connectCluster } from "@gatewright/kubernetes";
import protectedObjects from "@gatewright/policies/protected-objects";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, beforeEach, describe, it } from "mocha";
import { useTestBed } from "./test-fixture.ts";

const GROUP = "serving.example.com";
const CUSTOM = `services.${GROUP}`;
const LABEL = "gatewright.dev/protected";

describe("protected-objects' advice for a custom resource whose plural is services", () => {
  const bed = useTestBed();
  const kubectl = (command: string) => bed.kubectl(command.split(" "));
  const tryToDelete = (object: string) => kubectl(`delete ${object} --dry-run=server`);

  before(async () => {
    const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }];
    const spec = { group: GROUP, scope: "Namespaced", names: { kind: "Service", plural: "services" }, versions };
    const body = { metadata: { name: CUSTOM }, spec };
    await bed.plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body });
    const custom = { apiVersion: `${GROUP}/v1`, kind: "Service", metadata: { name: "db" } };
    await waitUntil(async () => (await bed.kubectl(["create", "-f", "-"], custom)).exitCode === 0);
    await kubectl("create service clusterip db --tcp=80");
  });
  beforeEach(async () => {
    await kubectl(`label --overwrite services/db ${CUSTOM}/db ${LABEL}=true`);
    const cluster = () => connectCluster({ kubeconfig: bed.plane.kubeconfig });
    await bed.serve([protectedObjects({ resources: ["v1/services", `${GROUP}/v1/services`] })], {
      server: { cluster },
    });
  });
  after(() => kubectl(`delete crd ${CUSTOM}`));

  async function expectOnlyCustomUnprotected(): Promise<void> {
    expect((await tryToDelete("services/db")).stderr).to.include("db is protected");
    expect(await tryToDelete(`${CUSTOM}/db`)).to.include({ exitCode: 0 });
  }

  it("keeps its labeled CRD, which isn't in resources", async () => {
    await kubectl(`label crd ${CUSTOM} ${LABEL}=true`);
    const { stderr } = await tryToDelete(`crd ${CUSTOM}`);
    await kubectl(/kubectl (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr));
    expect(stderr).to.include("(Forbidden)").and.include(`${CUSTOM} is protected`);
    expect(await tryToDelete(`crd ${CUSTOM}`)).to.include({ exitCode: 0 });
  });

  it("has a command that unprotects it, and not the core Service of the same name", async () => {
    const { stderr } = await tryToDelete(`${CUSTOM}/db`);
    await kubectl(/kubectl (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr));
    await expectOnlyCustomUnprotected();
  });

  it("lists it in the denial for its namespace, by a name that kubectl tells from the core Service", async () => {
    const { stderr } = await tryToDelete(`namespace ${bed.namespace}`);
    await kubectl(`label ${/ from Service db, (.*)/.exec(stderr)?.[1] ?? expect.fail(stderr)} ${LABEL}-`);
    await expectOnlyCustomUnprotected();
  });
});
