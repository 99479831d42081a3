import type { Kinds } from "@gatewright/kubernetes-types";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listNewImages } from "./list-new-images.ts";

const createPod = (image: string): Pick<Kinds["v1/pods"], "spec"> => ({
  spec: {
    initContainers: [{ name: "init", image }],
    containers: [{ name: "web", image: "web" }, { name: "none" }],
    ephemeralContainers: [{ name: "debug", image }],
    volumes: [{ name: "data" }, { name: "tools", image: { reference: image } }],
  },
});

describe("listNewImages(request)", () => {
  it("covers each list, and skips unchanged and missing images", () => {
    expect(listNewImages({ object: createPod("b"), oldObject: createPod("a") }).map(({ field }) => field)).to.eql([
      "spec.initContainers[0].image",
      "spec.ephemeralContainers[0].image",
      "spec.volumes[1].image.reference",
    ]);
  });

  it("lists an image that the Pod already has, if another container gets it", () => {
    const [oldObject, object] = [createPod("a"), createPod("web")];
    expect(listNewImages({ object, oldObject }).map(({ image }) => image)).to.deep.equal(["web", "web", "web"]);
  });

  it("reads only those containers and volumes of the old Pod that the new one has", () => {
    const oldObject = createPod("a");
    // Reading a field of these would throw.
    for (const list of [oldObject.spec.containers, oldObject.spec.volumes]) list?.push(null as never);
    expect(listNewImages({ object: createPod("a"), oldObject })).to.be.empty;
  });

  it("finds nothing in a deletion, and rejects another kind", () => {
    expect(listNewImages({ object: null, oldObject: createPod("a") })).to.be.empty;
    const object = { kind: "Deployment", spec: { template: createPod("a") } };
    expect(() => listNewImages({ object, oldObject: null } as never)).to.throw("needs a Pod, not Deployment");
  });

  it("lets a mutator replace an image", () => {
    const object = createPod("a");
    for (const { image, setImage } of listNewImages({ object, oldObject: null })) setImage(image.replace("a", "b"));
    expect(object).to.deep.equal(createPod("b"));
  });
});
