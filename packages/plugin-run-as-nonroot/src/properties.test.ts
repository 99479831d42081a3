import { definePlugin } from "@gatewright/core";
import { admit, createPipeline, creates, type Pipeline } from "@gatewright/testing";
import { expect } from "chai";
import * as fc from "fast-check";
import { after, before, describe, it } from "mocha";
import { type ContainerSecurity, createPod, type PodSecurity, withManagedFields } from "../test/pod.ts";
import plugin from "./index.ts";
import type { SecurityContext } from "./pod-security.ts";

const unset = fc.constantFrom(undefined, null);
const runAs: fc.Arbitrary<SecurityContext | null | undefined> = fc.oneof(
  unset,
  fc.record(
    {
      runAsNonRoot: fc.oneof(fc.boolean(), fc.constant(null)),
      runAsUser: fc.oneof(fc.constantFrom(0, 1, 1234, 2_147_483_647), fc.constant(null)),
      fsGroup: fc.constantFrom(0, 7),
    },
    { requiredKeys: [] },
  ),
);
const containerLists = (name: string, minLength: number): fc.Arbitrary<ContainerSecurity[]> =>
  fc.array(runAs, { minLength, maxLength: 3 }).map((all) =>
    all.map((own, index) => ({
      name: `${name}${index}`,
      ...(own === undefined ? {} : { securityContext: own }),
    })),
  );
const pods: fc.Arbitrary<PodSecurity> = fc
  .record({ own: runAs, init: containerLists("i", 0), main: containerLists("c", 1) })
  .map(({ own, init, main }) => ({
    ...(own === undefined ? {} : { securityContext: own }),
    ...(init.length === 0 ? {} : { initContainers: init }),
    containers: main,
  }));

/**
 * Returns the uid with which the kubelet starts a container. Uses the kubelet's rules, not the plugin's code
 * (`pkg/kubelet/kuberuntime/security_context_others.go`, verifyRunAsNonRoot).
 *
 * @param imageUid - uid of the user in the image
 */
function getStartUid(
  { securityContext }: PodSecurity,
  container: ContainerSecurity,
  imageUid: number,
): number | "rejected" {
  const settings = { ...withoutNulls(securityContext), ...withoutNulls(container.securityContext) };
  const uid = settings.runAsUser ?? imageUid;
  return settings.runAsNonRoot === true && uid === 0 ? "rejected" : uid;
}

function withoutNulls(settings: SecurityContext | null | undefined): SecurityContext {
  return Object.fromEntries(Object.entries(settings ?? {}).filter(([, value]) => value !== null));
}

const allContainers = ({ initContainers, containers }: PodSecurity) => [
  ...(initContainers ?? []),
  ...(containers ?? []),
];

const nonRoot = { name: "non-root", securityContext: { runAsNonRoot: true } };
const asksForRoot = { runAsNonRoot: false, runAsUser: 0 };

/** Creates an idempotent plugin that adds one container to each Pod. */
function createInjector(list: "containers" | "initContainers", own: SecurityContext | null | undefined) {
  const injected = { name: "injected", ...(own && { securityContext: withoutNulls(own) as object }) };
  return definePlugin({
    name: "injector",
    mutate: {
      on: { "v1/pods": ["CREATE"] },
      handle({ object: { spec } }) {
        if (!spec || spec[list]?.some(({ name }) => name === injected.name)) return;
        spec[list] = [...(spec[list] ?? []), injected];
      },
    },
  })();
}

describe("run-as-nonroot, for any Pod", () => {
  let lenient: Pipeline;
  let strict: Pipeline;
  let withoutUser: Pipeline;
  const open = (config: { strict: boolean; runAsUser?: null }) =>
    createPipeline({ webhooks: { "pods.gatewright.dev": { plugins: [plugin(config)] } } });
  before(async () => {
    lenient = await open({ strict: false });
    strict = await open({ strict: true });
    withoutUser = await open({ strict: false, runAsUser: null });
  });
  after(async () => {
    await lenient.close();
    await strict.close();
    await withoutUser.close();
  });

  /** Runs the mutating and the validating webhook. Returns the spec that would be stored, and the denials. */
  const create = async (pipeline: Pipeline, pod: PodSecurity) => {
    const { object, patches, status } = await admit(pipeline, creates(withManagedFields(createPod(pod))));
    return {
      spec: object?.["spec"] as PodSecurity,
      patches,
      denials: status?.details?.causes ?? [],
    };
  };

  const test = (name: string, check: (pod: PodSecurity) => Promise<void>) =>
    it(name, () => fc.assert(fc.property(pods, check), { examples: [[{ containers: [nonRoot] }]] }));

  test("is idempotent", async (pod) => {
    for (const pipeline of [lenient, strict]) {
      const first = await create(pipeline, pod);
      const second = await create(pipeline, first.spec);
      expect(second.patches).to.deep.equal([]);
      expect(second.denials).to.deep.equal(first.denials);
    }
  });

  test("never changes a field that the Pod or a container sets", async (pod) => {
    const { spec } = await create(lenient, pod);
    const [originals, mutated] = [pod, spec].map((podSpec) => [podSpec, ...allContainers(podSpec)]);
    expect(mutated).to.have.length(originals?.length ?? 0);
    for (const [index, { securityContext }] of (originals ?? []).entries()) {
      expect(mutated?.[index]?.securityContext ?? {}).to.include(withoutNulls(securityContext));
    }
  });

  test("does not change a Pod whose containers are all non-root by their own settings", async (pod) => {
    const toNonRoot = ({ name, securityContext }: ContainerSecurity) => ({
      name,
      securityContext: securityContext?.runAsUser ? securityContext : { runAsNonRoot: true },
    });
    const { patches } = await create(lenient, {
      ...pod,
      initContainers: [],
      containers: allContainers(pod).map(toNonRoot),
    });
    expect(patches).to.deep.equal([]);
  });

  test("starts each container with the same uid if a service mesh adds a root init container", async (pod) => {
    const meshInit = { name: "mesh-init", securityContext: asksForRoot };
    const meshPod = { ...pod, initContainers: [...(pod.initContainers ?? []), meshInit] };
    const [plain, meshed] = [await create(lenient, pod), await create(lenient, meshPod)];
    expect(meshed.denials).to.deep.equal(plain.denials);
    for (const container of allContainers(pod)) {
      expect(getStartUid(meshed.spec, container, 7)).to.equal(getStartUid(plain.spec, container, 7));
    }
  });

  it("gives the same result whether an injector runs before or after it", () => {
    const configs = fc.constantFrom({}, { strict: true }, { runAsUser: null });
    const lists = fc.constantFrom("containers", "initContainers");
    const property = fc.property(pods, runAs, lists, configs, async (pod, own, list, config) => {
      const [ours, injector] = [plugin(config), createInjector(list, own)];
      const results = [];
      for (const [first, second] of [
        [ours, injector],
        [injector, ours],
      ] as const) {
        const webhooks = { "a.gatewright.dev": { plugins: [first] }, "b.gatewright.dev": { plugins: [second] } };
        const pipeline = await createPipeline({ webhooks });
        const { spec, denials } = await create(pipeline, pod);
        await pipeline.close();
        results.push({ spec, denials });
      }
      expect(results[0]).to.deep.equal(results[1]);
    });
    const examples = [
      [{ containers: [nonRoot, { name: "plain" }] }, undefined, "containers", {}],
      [{ containers: [{ name: "plain" }] }, nonRoot.securityContext, "containers", {}],
      [{ containers: [{ name: "plain" }] }, { runAsUser: 0 }, "initContainers", {}],
      [{ securityContext: { runAsUser: 1 }, containers: [{ name: "plain" }] }, { runAsUser: 0 }, "containers", {}],
      [{ containers: [nonRoot] }, asksForRoot, "initContainers", {}],
      [{ containers: [{ name: "root", securityContext: asksForRoot }] }, nonRoot.securityContext, "containers", {}],
    ];
    return fc.assert(property, { examples: examples as never });
  });

  it("lets kubectl debug start a root image, unless the Pod itself sets runAsNonRoot", () => {
    const property = fc.property(pods, async (pod) => {
      if (pod.securityContext?.runAsNonRoot === true) return;
      const { spec, patches } = await create(lenient, pod);
      const uid = getStartUid(spec, { name: "debugger" }, 0);
      expect(uid).not.to.equal("rejected");
      if (patches.length > 0) expect(uid).to.equal(pod.securityContext?.runAsUser ?? 1234);
    });
    return fc.assert(property, { examples: [[{ containers: [nonRoot, { name: "plain" }] }]] });
  });

  test("denies the Pods that the kubelet would not start because of uid 0", async (pod) => {
    const { spec, denials } = await create(lenient, pod);
    const started = allContainers(spec).map((container) => getStartUid(spec, container, 7));
    if (denials.length === 0) expect(started).not.to.include("rejected");
    // Otherwise, the plugin denies only pods whose own settings contradict each other.
    const { runAsNonRoot, runAsUser } = spec.securityContext ?? {};
    if (!started.includes("rejected") && !(runAsNonRoot === true && runAsUser === 0)) {
      expect(denials).to.deep.equal([]);
    }
  });

  test("denies a Pod only because of a runAsNonRoot: true that its creator has set", async (pod) => {
    const setsNonRoot = [pod, ...allContainers(pod)].some(({ securityContext }) => securityContext?.runAsNonRoot);
    if (!setsNonRoot) expect((await create(lenient, pod)).denials).to.deep.equal([]);
  });

  for (const runAsUser of [1234, null]) {
    test(`starts a root image as root only if the Pod asks for root, with runAsUser: ${runAsUser}`, async (pod) => {
      const { spec, denials } = await create(runAsUser === null ? withoutUser : lenient, pod);
      if (denials.length > 0) return;
      for (const [index, container] of allContainers(pod).entries()) {
        const allowsRoot = [pod, container].some(
          ({ securityContext }) => securityContext?.runAsNonRoot === false || securityContext?.runAsUser === 0,
        );
        if (!allowsRoot) expect(getStartUid(spec, allContainers(spec)[index] as ContainerSecurity, 0)).not.to.equal(0);
      }
    });
  }

  test("admits no container that could start as root in strict mode", async (pod) => {
    const { spec, denials } = await create(strict, pod);
    const started = allContainers(spec).map((container) => getStartUid(spec, container, 0));
    if (denials.length === 0) expect(started).not.to.include(0);
    else {
      const inLenient = await create(lenient, pod);
      const startsAsRoot = allContainers(inLenient.spec).some((own) => getStartUid(inLenient.spec, own, 0) === 0);
      expect(startsAsRoot || inLenient.denials.length > 0).to.be.true;
    }
  });
});
