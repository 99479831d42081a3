import { fileURLToPath } from "node:url";
import { getPath } from "@gatewright/core/k8s";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import {
  addFinalizer,
  createMutator,
  listFindings,
  listNewDebugContainers,
  type Mutate,
  testMutator,
  useMirror,
} from "../../test/mutators.ts";
import { type Any, manifest, pod } from "../../test/naive-rules.ts";
import { workload } from "../../test/pull-policy.ts";
import { type ServedPlane, startServedPlane } from "../../test/served-control-plane.ts";
import { creates } from "../admission/requests.ts";
import { applyChanges, formatPath } from "../objects/changes.ts";
import { toDefaulted } from "../objects/shapes.ts";
import { listEntries, withVolume } from "./replaced-fields.ts";

const PODS = "/api/v1/namespaces/default/pods";
const crdFile = new URL("../../test/ferns.crd.yaml", import.meta.url);
const CREATE = { "v1/pods": ["CREATE"] };
const WRITE = { "v1/pods": ["CREATE", "UPDATE"] };
const DEBUG = { ...CREATE, "v1/pods/ephemeralcontainers": ["UPDATE"] };
const markFern: Mutate = ({ metadata }) => ((metadata.labels ??= {}).seen = "true");

/** Each broken mutator, and the same one after following the tester's advice. */
const MUTATORS = {
  "finalizer-broken": [WRITE, addFinalizer],
  "finalizer-fixed": [WRITE, (object) => object.metadata.deletionTimestamp || addFinalizer(object)],
  "debug-broken": [DEBUG, ({ spec }) => useMirror(spec.ephemeralContainers ?? spec.containers)],
  "debug-fixed": [
    DEBUG,
    ({ spec }, _context, request) => useMirror(request.oldObject ? listNewDebugContainers(request) : spec.containers),
  ],
  "secrets-broken": [CREATE, ({ spec }) => (spec.imagePullSecrets = [{ name: "ours" }])],
  "secrets-fixed": [
    CREATE,
    ({ spec }) =>
      (spec.imagePullSecrets ??= []).some(({ name }: Any) => name === "ours") ||
      spec.imagePullSecrets.push({ name: "ours" }),
  ],
  "version-broken": [{ "example.com/v1beta1/ferns": ["CREATE"] }, markFern],
  "version-fixed": [{ "example.com/v1/ferns": ["CREATE"] }, markFern],
  "version-unserved": [{ "example.com/v1alpha1/ferns": ["CREATE"] }, markFern],
} satisfies Record<string, [on: object, mutate: Mutate]>;
type Name = keyof typeof MUTATORS;

const toPlugin = (name: Name) => createMutator(MUTATORS[name][1], MUTATORS[name][0], name);
const findInTester = (name: Name) => listFindings(MUTATORS[name][1], creates(pod()), MUTATORS[name][0]);
const selectedBy = (name: Name, object: object) => ({ ...object, metadata: { name, labels: { mutator: name } } });

describe("PluginTester's findings for mutators that break a cluster", () => {
  let served: ServedPlane;
  before(async () => {
    const webhooks = (Object.keys(MUTATORS) as Name[]).map((name) => [
      `${name}.gatewright.dev`,
      { objectSelector: { matchLabels: { mutator: name } }, plugins: [toPlugin(name)()] },
    ]);
    served = await startServedPlane(import.meta.filename, { webhooks: Object.fromEntries(webhooks) });
  });
  after(() => served?.close());

  async function kubectl(command: string, input?: object): Promise<string> {
    const { exitCode, stdout, stderr } = await served.plane.kubectl(command.split(" "), input && { input });
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  }
  const create = async (object: object, flags = ""): Promise<Any> =>
    JSON.parse(await kubectl(`create -f - -o json${flags}`, object));

  for (const isFixed of [false, true]) {
    const state = isFixed ? "fixed" : "broken";
    describe(isFixed ? "after following the advice" : "before following the advice", () => {
      it(`${isFixed ? "deletes" : "can't delete"} a Pod with the plugin's finalizer`, async () => {
        const name = `finalizer-${state}` as const;
        await create(selectedBy(name, pod()));
        await kubectl(`delete pod ${name} --wait=false`);
        await kubectl(`patch pod ${name} --type=merge --patch={"metadata":{"finalizers":null}}`);
        expect((await served.plane.request(`${PODS}/${name}`)).status).to.equal(isFixed ? 404 : 200);
        expect(await findInTester(name)).to.deep.equal(isFixed ? [] : ["adds a finalizer"]);
      });

      it(`${isFixed ? "allows" : "rejects"} a second kubectl debug of an older Pod`, async () => {
        const name = `debug-${state}` as const;
        const debug = `debug ${name} --image=busybox --profile=general`;
        await create({ ...pod(), metadata: { name } });
        await kubectl(debug);
        await kubectl(`label pod ${name} mutator=${name}`);
        const { exitCode, stderr } = await served.plane.kubectl(debug.split(" "));
        if (isFixed) expect(exitCode, stderr).to.equal(0);
        else expect(stderr).to.include("may not be changed");
        expect(await findInTester(name)).to.deep.equal(isFixed ? [] : ["immutable spec.ephemeralContainers"]);
      });

      it(`${isFixed ? "keeps" : "loses"} the user's image pull secret`, async () => {
        const name = `secrets-${state}` as const;
        const { spec } = await create(selectedBy(name, pod({}, { imagePullSecrets: [{ name: "mine" }] })));
        expect(spec.imagePullSecrets.map((secret: Any) => secret.name)).to.deep.equal(
          isFixed ? ["mine", "ours"] : ["ours"],
        );
        expect(await findInTester(name)).to.deep.equal(isFixed ? [] : ["replaces spec.imagePullSecrets"]);
      });
    });
  }

  it("calls a hook for a listed version, even if it isn't served, but not for an unknown one", async () => {
    await kubectl(`apply -f ${fileURLToPath(crdFile)}`);
    await kubectl("wait crd ferns.example.com --for=condition=Established");
    const versions = { "version-broken": "v1beta1", "version-fixed": "v1", "version-unserved": "v1alpha1" };
    for (const [name, version] of Object.entries(versions) as [Name, string][]) {
      const { metadata } = await create(selectedBy(name, manifest("example.com/v1", "Fern", {})));
      const failure = await testMutator(toPlugin(name), creates(manifest(`example.com/${version}`, "Fern", {})), {
        crdFile,
      });
      expect(metadata.labels.seen, name).to.equal(name === "version-broken" ? undefined : "true");
      if (name === "version-broken") expect(failure).to.include("unknown version v1beta1");
      else expect(failure).to.equal("");
    }
  });

  it("sends only entries that the API server accepts and keeps", async () => {
    for (const object of [pod(), workload("Deployment", "a"), manifest("v1", "ServiceAccount", {})] as Any[]) {
      const entries = listEntries(toDefaulted(object));
      expect(entries).not.to.have.length(0);
      // The template's labels must match the selector, so they're never empty.
      for (const entry of entries.filter(({ path }) => getPath(object, ...path) === undefined)) {
        const stored = await create(applyChanges(object, withVolume(entry, object)), " --dry-run=server");
        expect(JSON.stringify(getPath(stored, ...entry.path)), formatPath(entry.path)).to.include("unrelated");
      }
    }
  });
});
