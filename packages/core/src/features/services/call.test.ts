import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { toFetchCall, toJsonCall } from "./call.ts";

const BASE = "https://scanner.example.com/api";

const resolvers = {
  json: (input: string) => toJsonCall(BASE, input, {}).url,
  fetch: (input: string) => toFetchCall(BASE, input, {}).call.url,
};

for (const [method, resolve] of Object.entries(resolvers)) {
  describe(`the URL of services.NAME.${method}()`, () => {
    it("is a path below the service's URL, or a whole URL below it", () => {
      expect(resolve("/scan/a b").href).to.equal(`${BASE}/scan/a%20b`);
      expect(resolve("/v1.2/..a/.well-known/a%2Fb").href).to.equal(`${BASE}/v1.2/..a/.well-known/a%2Fb`);
      expect(resolve(`${BASE}/scan?page=2&from=../a`).href).to.equal(`${BASE}/scan?page=2&from=../a`);
      expect(resolve(BASE).href).to.equal(BASE);
    });

    const escapes = [
      "",
      "scan",
      "/..",
      "/a/../b",
      "/a/./b",
      "/a/%2e%2E/b",
      "/a/..%2Fb",
      "/a/..%5cb",
      "/a\\..\\b",
      "/a/..;/b",
      "/a/..%3B/b",
      "/a/.\t./b",
      "/a/.. ",
      "/a\r\nx-admin: 1",
      "//other.example.com",
      "/\\other.example.com",
      "https://other.example.com/api/scan",
      "https://scanner.example.com.other.example.com/api/scan",
      "https://scanner.example.com/api@other.example.com",
      "https://scanner.example.com:8443/api/scan",
      "http://scanner.example.com/api/scan",
      "https://:password@scanner.example.com/api/scan",
      "https://scanner.example.com/api-admin",
      "https://scanner.example.com/api/../admin",
    ];
    for (const input of escapes) {
      it(`can't be ${JSON.stringify(input)}`, () => {
        expect(() => resolve(input))
          .to.throw(/^the path /)
          .with.property("code", "GW_INVALID_ARGUMENT");
      });
    }

    it("stays below the plugin's own path for any text, even after a server has decoded it", async () => {
      const parts = fc.constantFrom(
        ".",
        "..",
        "/",
        "\\",
        "%2e",
        "%2F",
        "%5C",
        "%",
        ";",
        "@",
        ":",
        " ",
        "\t",
        "?",
        "#",
        "a",
      );
      await fc.assert(
        fc.property(fc.string({ unit: parts }), (text) => {
          let url: URL;
          try {
            url = resolve(`/images/${text}`);
          } catch (error) {
            expect(error).to.have.property("code", "GW_INVALID_ARGUMENT");
            return;
          }
          const decoded = new URL(url.pathname.replaceAll(/%(?:2e|2f|5c)/gi, decodeURIComponent), url);
          expect(decoded.href).to.match(/^https:\/\/scanner\.example\.com\/api\/images\//);
        }),
        { numRuns: 2_000 },
      );
    });

    it("doesn't quote an invalid header, which can be a key", () => {
      const headers = { "x-key": "s3cr3t\nx" };
      const create = () => (method === "json" ? toJsonCall : toFetchCall)(BASE, "/", { headers });
      expect(create).to.throw(/^a header has an invalid name or value, such as one with a line break$/);
    });
  });
}

describe("the options of services.NAME.json()", () => {
  it("encodes the query, repeats the key of a list, and leaves out undefined", () => {
    const query = { image: "a&admin=1#b", tag: ["x", "y"], limit: 0, all: false, after: undefined };
    expect(toJsonCall(BASE, "/scan", { query }).url.search).to.equal(
      "?image=a%26admin%3D1%23b&tag=x&tag=y&limit=0&all=false",
    );
  });

  it("appends to the query of a whole URL without changing it", () => {
    const { url } = toJsonCall(BASE, `${BASE}/scan?sig=a%20b,c#top`, { query: { name: "a b\uD800" } });
    expect(url.href).to.equal(`${BASE}/scan?sig=a%20b,c&name=a%20b%EF%BF%BD`);
  });

  const errors = {
    "the path has ? or #": ["/scan/a?admin=1", {}],
    'unknown key "schmea" (did you mean "schema"?)': ["/", { schmea: {} }],
    "cacheSeconds needs readOnly: true": ["/", { body: {}, cacheSeconds: 1 }],
    "cacheSeconds must be a number of 0 or more": ["/", { cacheSeconds: Number.NaN }],
    "query must be a plain object": ["/", { query: new URLSearchParams({ a: "1" }) }],
    "GET can't have a body": ["/", { method: "get", body: {} }],
  } as const;
  for (const [message, [path, options]] of Object.entries(errors)) {
    it(`reports: ${message}`, () => {
      expect(() => toJsonCall(BASE, path, options as never)).to.throw(message);
    });
  }
});
