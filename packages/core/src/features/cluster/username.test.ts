import { expect } from "chai";
import { describe, it } from "mocha";
import { createUsernameLookup } from "./username.ts";

describe("createUsernameLookup(connection): () => Promise<string>", () => {
  it("caches the username, but retries after an error", async () => {
    const results = [Promise.reject(new Error("not now")), Promise.resolve("alice")];
    const getUsername = createUsernameLookup({ username: () => results.shift() ?? Promise.resolve("bob") });
    const rejected = await Promise.allSettled([getUsername(), getUsername()]);
    expect(rejected.map(({ status }) => status)).to.deep.equal(["rejected", "rejected"]);
    expect(await Promise.all([getUsername(), getUsername()])).to.deep.equal(["alice", "alice"]);
    expect(await getUsername()).to.equal("alice");
  });
});
