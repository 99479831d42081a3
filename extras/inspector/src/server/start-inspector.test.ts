import { once } from "node:events";
import { type IncomingMessage, type RequestOptions, request } from "node:http";
import { type Inspector, ReviewStore, startInspector } from "@gatewright/inspector";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { deniedPod } from "../../test/sample-reviews.ts";

describe("startInspector(options): Promise<Inspector>", () => {
  const store = new ReviewStore();
  let inspector: Inspector;
  before(async () => {
    inspector = await startInspector({
      store,
      port: 0,
      token: "secret",
      getState: () => ({ plugins: [] }),
      getRegistration: async () => ({ configurations: [] }),
      async replay(path) {
        if (path !== deniedPod().path) throw new Error("the replica has ended");
        return deniedPod();
      },
    });
  });
  after(() => inspector.close());

  const ownHost = () => `127.0.0.1:${inspector.port}`;

  /** Sends a request with the token, and returns the status, the headers and the text of the response. */
  async function call(path: string, headers: Record<string, string> = {}, body?: string) {
    const options: RequestOptions = {
      port: inspector.port,
      path,
      method: body === undefined ? "GET" : "POST",
      agent: false,
      headers: { Authorization: "Bearer secret", Host: ownHost(), ...headers },
    };
    const sent = request(options).end(body);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    let shown = "";
    for await (const part of response.setEncoding("utf8") as AsyncIterable<string>) {
      shown += part;
      // The response to `/api/events` never ends.
      const isEndless = response.headers["content-type"] === "application/x-ndjson";
      if (isEndless && shown.split("\n").length >= 2 + [...store.list()].length) break;
    }
    return { status: response.statusCode, headers: response.headers, text: shown };
  }

  it("rejects a foreign Host header, to prevent DNS rebinding", async () => {
    for (const host of ["evil.example.com", `127.0.0.1.evil.example.com:${inspector.port}`]) {
      for (const path of ["/", "/api/events"]) {
        expect((await call(path, { Host: host })).status, host).to.equal(403);
      }
    }
    expect((await call("/api/events", { Host: `localhost:${inspector.port}` })).status).to.equal(200);
  });

  it("rejects cross-origin requests, even with the token", async () => {
    for (const Origin of ["https://evil.example.com", "null", "http://127.0.0.1:1"]) {
      expect((await call("/api/events", { Origin })).status, Origin).to.equal(403);
      expect((await call("/api/review", { Origin }, "{}")).status, Origin).to.equal(403);
    }
    expect((await call("/api/events", { Origin: `http://${ownHost()}` })).status).to.equal(200);
  });

  it("sends no data without the right token", async () => {
    for (const Authorization of ["", "Bearer secre", "secret"]) {
      for (const path of ["/api/events", "/api/../api/events", "//api/events"]) {
        const { status, text: shown } = await call(path, { Authorization });
        expect(status, path).to.be.within(400, 499);
        expect(shown).not.to.include("state");
      }
    }
  });

  it("sends a strict Content-Security-Policy and other security headers", async () => {
    const { headers } = await call("/");
    const policy = String(headers["content-security-policy"]);
    expect(policy).to.match(/^default-src 'none'; script-src 'self';/);
    expect(policy).to.include("frame-ancestors 'none'").and.not.include("unsafe");
    expect(headers).to.include({
      "x-content-type-options": "nosniff",
      "cache-control": "no-store",
    });
    expect(headers).not.to.have.property("access-control-allow-origin");
  });

  it("returns 413 to a large body, and 400 to a body that is not a JSON object", async () => {
    // Only announce the body. The server closes the connection, so sending it could fail before the response is read.
    expect((await call("/api/review", { "Content-Length": "5000000" }, "")).status).to.equal(413);
    for (const body of ["", "{", "null", "1"]) {
      expect((await call("/api/review", {}, body)).status, body).to.equal(400);
    }
  });

  it("returns the result of a review, or 502 with the error if the request cannot be reviewed", async () => {
    const { request: given, path } = deniedPod();
    const response = await call("/api/review", {}, JSON.stringify({ path: "/no", request: given }));
    expect(response).to.include({ status: 502, text: "the replica has ended" });
    const reviewed = await call("/api/review", {}, JSON.stringify({ path, request: given }));
    expect(JSON.parse(reviewed.text)).to.have.property("result", "denied");
  });

  it("sends hostile names as JSON on one line", async () => {
    const name = '</script><img src=x onerror="alert(1)">\n{"type":"state"}\u2028';
    const { request: given } = deniedPod();
    store.add(deniedPod({ id: "hostile", request: { ...given, name } }));
    const { headers, text: shown } = await call("/api/events");
    expect(headers["content-type"]).to.equal("application/x-ndjson");
    const events = shown
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as object);
    expect(events.at(-1)).to.have.nested.property("review.request.name", name);
  });
});
