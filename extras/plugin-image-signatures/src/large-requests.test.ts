import { expect } from "chai";
import { describe, it } from "mocha";
import { toVerifiableImage } from "./images.ts";
import { getAnnotationName, readAnnotation } from "./known-images.ts";
import { keepSecretNames } from "./pull-secrets.ts";
import { LookupQueue } from "./scheduling.ts";

describe("image-signatures: large and forged requests", () => {
  it("takes no list for an image or a signature", () => {
    const digest = `sha256:${"0".repeat(64)}`;
    const metadata = { annotations: { [getAnnotationName(digest)]: [["text"]] } };
    expect(readAnnotation({ metadata } as never, digest)).to.equal(undefined);
    expect(toVerifiableImage([["nginx"]] as never)).to.equal(undefined);
  });

  it("keeps 16 names of pull secrets, and none that no Secret can have", () => {
    const names = Array.from({ length: 20 }, (_, index) => `secret-${index}`);
    const imagePullSecrets = ["x".repeat(254), ...names].map((name) => ({ name }));
    expect(keepSecretNames({ imagePullSecrets })).to.deep.equal(names.slice(0, 16));
  });

  it("lets 4,096 lookups wait, and then drops one of the namespace with the most", async () => {
    const queue = new LookupQueue();
    const registry = Promise.withResolvers<string>();
    const run = (namespace: string) => queue.run(namespace, Date.now() + 60_000, () => registry.promise).catch(String);
    // Eight lookups of each namespace start at once.
    const others = Array.from({ length: 8 + 1 }, () => run("other"));
    const flood = Array.from({ length: 8 + 4_096 }, () => run("flood"));
    registry.resolve("found");
    const results = await Promise.all([...flood, ...others]);
    expect(results[8]).to.include("too many other images are waiting");
    expect(results.filter((result) => result !== "found")).to.have.length(1);
  });
});
