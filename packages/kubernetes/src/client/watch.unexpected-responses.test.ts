import type { ServerResponse } from "node:http";
import { ClusterError } from "@gatewright/core";
import type { WatchEvent } from "@gatewright/core/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { useFaultyServers } from "../../test/faulty-server.ts";

const added = { type: "ADDED", object: { metadata: { name: "web" } } };
const line = (value: unknown) => `${JSON.stringify(value)}\n`;
const status = {
  kind: "Status",
  code: 410,
  reason: "Expired",
  message: "too old resource version",
};

/** Responses of an API server, and the error that the caller of a watch gets. */
const responses: Record<string, [respond: (to: ServerResponse) => void, error: object]> = {
  "an incomplete event": [(to) => to.end(line(added) + line(added).slice(0, 20)), { status: 0, reason: "Unreachable" }],
  "an event of the type ERROR": [
    (to) => to.end(line(added) + line({ type: "ERROR", object: status })),
    { status: 410, reason: "Expired" },
  ],
  "a line that is not an event": [(to) => to.end(`${line(added)}<html>\n`), { reason: "InternalError" }],
};

describe("watch(resource, options)", () => {
  const startFaultyServer = useFaultyServers();
  const { signal } = new AbortController();
  const options = { resourceVersion: "1", timeoutSeconds: 60, signal };

  /** Returns the events of a watch, and the error that ended it. */
  async function watch(respond: (to: ServerResponse) => void, limits = {}) {
    const { cluster } = await startFaultyServer((_request, response) => respond(response), limits);
    const events: WatchEvent[] = [];
    try {
      for await (const event of await cluster.watch("v1/pods", options)) events.push(event);
      return { events };
    } catch (error) {
      return { events, error };
    }
  }

  for (const [what, [respond, expected]] of Object.entries(responses)) {
    it(`returns the earlier events, and throws an error for ${what}`, async () => {
      const { events, error } = await watch(respond);
      expect(events).to.deep.equal([added]);
      expect(error).to.be.instanceOf(ClusterError).and.include(expected);
    });
  }

  it("fails if the API server rejects the watch, or does not respond within timeoutMs", async () => {
    const rejected = await watch((to) => to.writeHead(410).end(JSON.stringify(status)));
    expect(rejected.error).to.include({ status: 410, reason: "Expired" });
    const silent = await watch(() => {}, { timeoutMs: 50 });
    expect(silent.error).to.include({ status: 0, reason: "Timeout" });
  });
});
