import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import { expect } from "chai";
import { before, describe, it } from "mocha";

/** Source code that makes a request with the header or the body `SECRET` fail. */
const FAILURES = {
  axios: "axios.post(url, body, { headers, proxy: false })",
  axiosRefused: "axios.post(closedUrl, body, { headers, proxy: false })",
  got: "got.post(url, { headers, json: body })",
  fetch: "fetch(closedUrl, { headers })",
  clientNode: "kubeConfig.makeApiClient(CoreV1Api).createNamespace({ body })",
  wrapped: 'axios.get(url, { headers, proxy: false }).catch((cause) => { throw new Error("no scan", { cause }); })',
  aggregate: "Promise.any([axios.get(url, { headers, proxy: false })])",
  otherRealm: 'Promise.reject(Object.assign(runInNewContext("new Error()"), { headers }))',
  requestAsCause: 'Promise.reject(new Error("no scan", { cause: { headers } }))',
};

/** Source code that logs `error`. */
const CALLS = {
  err: 'log.error({ err: error }, "failed")',
  otherKey: 'log.warn({ error }, "failed")',
  array: 'log.error({ errors: [error] }, "failed")',
  child: 'log.child({ plugin: "a" }).child({ uid: "b" }).error({ reason: error }, "failed")',
  binding: 'log.child({ plugin: "a" }).child({ error }).error("failed")',
  settled: 'log.warn({ results: await Promise.allSettled([1, Promise.reject(error)]) }, "failed")',
  instance: 'log.warn({ scan: new (class { last = { error } })() }, "failed")',
  toJSON: 'log.warn({ scan: new (class { #error = error; toJSON() { return [this.#error] } })() }, "failed")',
  cycle: '{ const scan = { errors: [[error]] }; scan.self = scan; log.warn({ scan }, "failed") }',
  nestedBinding: 'log.child({ scan: { error } }).error("failed")',
  nestedFormatted: 'log.error("failed: %j", { errors: [error] })',
  bare: "log.error(error)",
  asMessage: "log.error({}, error)",
  formatted: 'log.error("failed: %o", error)',
};

describe("the errors of HTTP clients in the server's log", () => {
  let lines: string[];

  before(async () => {
    await using backend = createServer((_request, response) => response.writeHead(403).end());
    await once(backend.listen(0, "127.0.0.1"), "listening");
    const script = `
      import { runInNewContext } from "node:vm";
      import { createLogger } from "@gatewright/core/logger";
      import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
      import axios from "axios";
      import got from "got";
      const log = createLogger();
      const url = "http://127.0.0.1:${(backend.address() as AddressInfo).port}";
      const closedUrl = "http://127.0.0.1:2";
      const headers = { authorization: "Bearer SECRET" };
      const body = { metadata: { name: "SECRET" } };
      const kubeConfig = new KubeConfig();
      kubeConfig.loadFromClusterAndUser({ name: "a", server: url, skipTLSVerify: true }, { name: "a", token: "SECRET" });
      for (const fail of [${Object.values(FAILURES)
        .map((code) => `() => ${code}`)
        .join()}]) {
        const error = await fail().catch((error) => error);
        ${Object.values(CALLS).join(";")};
      }`;
    const options = { cwd: import.meta.dirname, maxBuffer: 2 ** 26 };
    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], options);
    lines = stdout.trim().split("\n");
  });

  function getLine(failure: string, call: string): string {
    const calls = Object.keys(CALLS);
    const index = Object.keys(FAILURES).indexOf(failure) * calls.length + calls.indexOf(call);
    return lines[index] ?? expect.fail("the line is missing");
  }

  for (const [call, code] of Object.entries(CALLS)) {
    it(`have a stack, but no data of the request, after ${code}`, () => {
      const failures = Object.keys(FAILURES);
      expect(failures.filter((failure) => getLine(failure, call).includes("SECRET"))).to.deep.equal([]);
      expect(failures.filter((failure) => !getLine(failure, call).includes("Error"))).to.deep.equal([]);
      expect(getLine("axios", call)).to.include("status code 403").and.include("    at ");
    });
  }

  const explanations: Partial<Record<keyof typeof FAILURES, object>> = {
    axios: { type: "AxiosError", code: "ERR_BAD_REQUEST", status: 403 },
    axiosRefused: { code: "ECONNREFUSED" },
    got: { type: "HTTPError", code: "ERR_NON_2XX_3XX_RESPONSE", status: 403 },
    fetch: { message: "fetch failed", "cause.code": "ECONNREFUSED" },
    clientNode: { type: "ApiException", code: 403 },
    wrapped: { message: "no scan", "cause.status": 403 },
    aggregate: { "aggregateErrors[0].status": 403 },
  };
  for (const [failure, fields] of Object.entries(explanations)) {
    it(`keep the code, the status and the causes: ${failure}`, () => {
      expect(JSON.parse(getLine(failure, "otherKey")).error).to.nested.include(fields);
    });
  }
});
