import { expect } from "chai";
import { describe, it } from "mocha";
import { findIdentityError } from "./check-identity.ts";

const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web" } };

describe("findIdentityError(source)", () => {
  it("names the field that has the wrong type", () => {
    for (const [change, message] of [
      [{ apiVersion: 1 }, "apiVersion must be a string, not a number"],
      [{ kind: ["Pod"] }, "kind must be a string, not a list"],
      [{ metadata: "name:web" }, "metadata must be a map, not a string"],
      [{ metadata: [{ name: "web" }] }, "metadata must be a map, not a list"],
      [{ metadata: { name: 123 } }, "metadata.name must be a string, not a number"],
      [{ metadata: { name: false } }, "metadata.name must be a string, not a boolean"],
      [{ metadata: { generateName: 1 } }, "metadata.generateName must be a string, not a number"],
      [{ metadata: { name: "web", namespace: {} } }, "metadata.namespace must be a string, not a map"],
    ] as const) {
      const field = message.split(" ")[0];
      expect(findIdentityError({ object: { ...pod, ...change } })).to.deep.equal({ field, message, isMissing: false });
    }
  });

  it("reports a field as missing only if it has no value", () => {
    for (const [object, field] of [
      ["text", "apiVersion"],
      [{ apiVersion: 1 }, "kind"],
      [{ ...pod, metadata: null }, "metadata.name"],
      [{ ...pod, metadata: { name: null } }, "metadata.name"],
    ] as const) {
      expect(findIdentityError({ object })).to.include({ field, isMissing: true });
    }
  });

  it("accepts a generateName, an empty namespace, and a boolean that kustomize reads as a string", () => {
    const metadata = { generateName: "web-", namespace: null };
    expect(findIdentityError({ object: { ...pod, metadata } })).to.equal(undefined);
    const object = { ...pod, metadata: { name: "web", namespace: false } };
    expect(findIdentityError({ object, isKustomized: true })).to.equal(undefined);
  });
});
