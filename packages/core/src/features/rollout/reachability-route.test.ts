import { expect } from "chai";
import { describe, it } from "mocha";
import { createReview, plugin } from "../../../test/reviews.ts";
import { useServers } from "../../../test/servers.ts";
import { REACHABILITY_PATH, REACHED } from "./reachability.ts";

describe("the webhook for the reachability check", () => {
  const start = useServers();

  it("allows each request with a warning, and closes the connection", async () => {
    const server = await start([plugin("deny", { validate: (_, { deny }) => deny("no") })]);
    const headers = { "Content-Type": "application/json" };
    const call = { method: "POST", headers, body: createReview({ uid: "1" }) };
    const response = await server.call(REACHABILITY_PATH, call);
    expect(JSON.parse(response.body).response).to.deep.equal({
      uid: "1",
      allowed: true,
      warnings: [REACHED],
    });
    expect(response.headers.connection).to.equal("close");
  });
});
