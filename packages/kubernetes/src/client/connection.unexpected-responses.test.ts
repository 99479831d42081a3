import type { ServerResponse } from "node:http";
import { ClusterError } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { useFaultyServers } from "../../test/faulty-server.ts";

const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web", namespace: "team-a" } };
const path = "/api/v1/namespaces/team-a/pods/web";
const inTeamA = { namespace: "team-a" };
const asTest = { fieldManager: "test" };
const retry = { "retry-after": "0" };

function send(response: ServerResponse, code: number, body: unknown, headers = {}): void {
  response.writeHead(code, headers);
  response.end(typeof body === "string" ? body : JSON.stringify(body));
}

const rejection = (promise: Promise<unknown>): Promise<Error> =>
  promise.then(
    () => expect.fail("the call did not fail"),
    (error: Error) => error,
  );

describe("a connection to a faulty API server", () => {
  const startFaultyServer = useFaultyServers();

  it("uses the path of the server's URL as a prefix", async () => {
    const asked: (string | undefined)[] = [];
    const prefix = "/k8s/clusters/c-1";
    const faulty = await startFaultyServer(({ url }, response) => (asked.push(url), send(response, 200, pod)), {
      prefix,
    });
    await faulty.cluster.get("v1/pods", "web", inTeamA);
    expect(asked).to.deep.equal([prefix + path]);
  });

  it("times out after timeoutMs, even in the middle of a response", async () => {
    const faulty = await startFaultyServer((_request, response) => response.write('{"kind":'));
    const error = await rejection(faulty.cluster.get("v1/pods", "web", { ...inTeamA, timeoutMs: 50 }));
    expect(error).to.be.instanceOf(ClusterError).and.include({ status: 0, reason: "Timeout" });
    expect(error.message).to.equal(`GET ${faulty.url}${path}: no complete response within 0.05 s`);
  });

  it("rejects with the signal's reason after an abort, and with Unreachable after close()", async () => {
    const asked = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const faulty = await startFaultyServer(() => asked.shift()?.resolve());
    const caller = new AbortController();
    const [first, second] = asked;
    const aborted = rejection(faulty.cluster.list("v1/pods", { signal: caller.signal }));
    await first?.promise;
    const reason = new Error("the review is over");
    caller.abort(reason);
    expect(await aborted).to.equal(reason);
    const closed = rejection(faulty.cluster.list("v1/pods"));
    await second?.promise;
    await faulty.cluster.close();
    for (const error of [await closed, await rejection(faulty.cluster.list("v1/pods"))]) {
      expect(error).to.include({ status: 0, reason: "Unreachable" });
      expect(error.message).to.match(/pods: the connection to the cluster is closed$/);
    }
  });

  /** Calls a server that fails once, and then sends a Pod. Returns the methods of all requests, and any error. */
  async function callWithOneFailure(
    fail: (response: ServerResponse) => void,
    method: "get" | "create",
  ): Promise<[methods: string, error: unknown]> {
    const asked: string[] = [];
    const faulty = await startFaultyServer((request, response) => {
      if (asked.push(`${request.method}`) === 1) fail(response);
      else send(response, 200, pod);
    });
    const call =
      method === "get" ? faulty.cluster.get("v1/pods", "web", inTeamA) : faulty.cluster.create("v1/pods", pod, asTest);
    const error = await call.then(
      () => undefined,
      (reason: unknown) => reason,
    );
    return [asked.join(" "), error];
  }

  it("retries any call after a 429 with Retry-After, but only a GET after a 503 or a closed connection", async () => {
    const tooManyRequests = (response: ServerResponse) => send(response, 429, "", retry);
    const unavailable = (response: ServerResponse) => send(response, 503, "", retry);
    const disconnect = (response: ServerResponse) => response.destroy();
    expect(await callWithOneFailure(tooManyRequests, "create")).to.deep.equal(["POST POST", undefined]);
    expect(await callWithOneFailure(unavailable, "get")).to.deep.equal(["GET GET", undefined]);
    expect(await callWithOneFailure(disconnect, "get")).to.deep.equal(["GET GET", undefined]);
    for (const [fail, reason] of [
      [unavailable, "ServiceUnavailable"],
      [disconnect, "Unreachable"],
    ] as const) {
      const [methods, error] = await callWithOneFailure(fail, "create");
      expect(methods).to.equal("POST");
      expect(error).to.include({ reason });
    }
  });

  it("does not retry if Retry-After exceeds timeoutMs", async () => {
    const late = (response: ServerResponse) => send(response, 429, "", { "retry-after": "61" });
    const [methods, error] = await callWithOneFailure(late, "get");
    expect(methods).to.equal("GET");
    expect(error).to.include({ status: 429, retryAfterSeconds: 61 });
  });

  it("reports the first line of an error page, and explains a 200 that is not JSON", async () => {
    for (const [code, said] of [
      [502, /: 502 BadGateway: <html>$/],
      [200, /: 200, but the response is not JSON: check that/],
    ] as const) {
      const faulty = await startFaultyServer((_request, response) => send(response, code, "<html>\n<p>"));
      const { message } = await rejection(faulty.cluster.get("v1/pods", "web", inTeamA));
      expect(message).to.match(said);
    }
  });

  it("returns undefined for a missing object, but fails for an unknown resource", async () => {
    const faulty = await startFaultyServer((request, response) => {
      const details = request.url?.includes("configmaps") ? { name: "web" } : {};
      send(response, 404, { kind: "Status", reason: "NotFound", code: 404, details });
    });
    expect(await faulty.cluster.get("v1/configmaps", "web", inTeamA)).to.equal(undefined);
    const error = await rejection(faulty.cluster.get("v1/pods", "web", inTeamA));
    expect(error).to.include({ status: 404, reason: "NotFound" });
  });
});

describe("list(resource, options)", () => {
  const startFaultyServer = useFaultyServers();

  it("requests smaller pages for large objects", async () => {
    const limits: number[] = [];
    const faulty = await startFaultyServer((request, response) => {
      const query = new URL(request.url ?? "", "http://odd").searchParams;
      const [from, limit] = [Number(query.get("continue") ?? 0), Number(query.get("limit"))];
      limits.push(limit);
      const items = Array.from({ length: Math.min(limit, 1_000 - from) }, (_, index) => ({
        metadata: { name: `${from + index}` },
        // The first object is larger than a page, and the next 8 have a megabyte each.
        data: "x".repeat(from + index === 0 ? 9e6 : from + index < 9 ? 1e6 : 10),
      }));
      const next = from + items.length;
      const metadata = next < 1_000 ? { continue: String(next) } : {};
      send(response, 200, { kind: "ConfigMapList", apiVersion: "v1", metadata, items });
    });
    const { items } = await faulty.cluster.list("v1/configmaps");
    expect(items.map(({ metadata }) => Number(metadata?.name))).to.deep.equal([
      ...Array.from({ length: 1_000 }).keys(),
    ]);
    expect(limits.slice(0, 6)).to.deep.equal([500, 63, 8, 1, 1, 2]);
    expect(limits.at(-1)).to.equal(500);
  });

  it("starts again from the first page if the continue token has expired", async () => {
    const asked: string[] = [];
    const faulty = await startFaultyServer((request, response) => {
      asked.push(new URL(request.url ?? "", "http://odd").search);
      const sendList = (names: string[], metadata: object) => {
        const items = names.map((name) => ({ metadata: { name } }));
        send(response, 200, { kind: "PodList", apiVersion: "v1", metadata, items });
      };
      if (asked.length === 1) sendList(["a", "b"], { resourceVersion: "1", continue: "c" });
      else if (asked.length === 3) sendList(["b", "c"], { resourceVersion: "2" });
      else send(response, 410, { kind: "Status", code: 410, reason: "Expired" });
    });
    const object = { apiVersion: "v1", kind: "Pod" };
    expect(await faulty.cluster.list("v1/pods", { labelSelector: "a=b" })).to.deep.equal({
      items: ["b", "c"].map((name) => ({ ...object, metadata: { name } })),
      kind: "Pod",
      resourceVersion: "2",
    });
    const first = "?labelSelector=a%3Db&limit=500";
    expect(asked).to.deep.equal([first, `${first}&continue=c`, first]);
  });
});
