import { setTimeout } from "node:timers/promises";
import { inspect } from "node:util";
import { gzipSync } from "node:zlib";
import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { describe, it } from "mocha";
import * as v from "valibot";
import { z } from "zod";
import { podRequest } from "../../../test/reviews.ts";
import { schemas } from "../../../test/standard-schemas.ts";
import { catchError } from "../../../test/test-authority.ts";
import { TOKEN, until, useServices } from "../../../test/test-service.ts";
import { ServiceError } from "../../diagnostics/errors.ts";
import { redactError } from "../../diagnostics/redact-error.ts";
import type { Service } from "../../plugin/service-types.ts";
import { formatPluginErrors } from "../../review/wire/encode-review.ts";
import type { LoadedPlugin } from "../../webhook/loaded-plugin.ts";
import type { SecretGuard } from "../../webhook/running-plugin.ts";

const SCAN = { type: "object", required: ["critical"], properties: { critical: { type: "number" } } } as const;

describe("context.services", () => {
  const { startService, startCaller, defer } = useServices();
  const start = async (options?: Parameters<typeof startCaller>[1]) => {
    const service = await startService();
    return { service, ...(await startCaller(service.settings, options)) };
  };

  it("sends JSON with the token, over one connection", async () => {
    const { service, call } = await start();
    expect(await call((scanner) => scanner.json("/scan", { query: { image: "a/b" } }))).to.deep.equal({ count: 1 });
    await call((scanner) => scanner.json("/batch", { body: ["é"], readOnly: true, headers: { "X-Team": "a" } }));
    const [first, second] = service.received;
    expect(first).to.include({ method: "GET", url: "/api/scan?image=a%2Fb", port: second?.port });
    expect(first?.headers).to.include({ authorization: `Bearer ${TOKEN}`, "user-agent": "gatewright" });
    expect(second).to.include({ method: "POST", body: '["é"]' });
    expect(second?.headers).to.include({ "content-type": "application/json", "x-team": "a" });
  });

  it("ignores a plugin's Host and Authorization headers", async () => {
    const { service, call } = await start();
    const headers = { Host: "other.example.com", Authorization: "Bearer placeholder" };
    await call((scanner) => Promise.all([scanner.json("/", { headers }), scanner.fetch("/", { headers })]));
    expect(service.received).to.have.length(2);
    for (const request of service.received) {
      expect(request.headers).to.include({ host: `127.0.0.1:${service.port}`, authorization: `Bearer ${TOKEN}` });
    }
  });

  it("sends the body of a DELETE as a body, and not as another request", async () => {
    const { service, call } = await start({ sideEffects: "NoneOnDryRun" });
    const body = "GET /admin HTTP/1.1\r\nHost: a\r\n\r\n";
    await call((scanner) => scanner.fetch("/claims", { method: "DELETE", body }));
    expect(service.received.map((request) => request.body)).to.deep.equal([body]);
  });

  describe("failures", () => {
    const failures = [
      { status: 302, problem: "answered 302, and redirects aren't followed", isOutage: false },
      { status: 401, problem: "rejected the token (401)", isOutage: false },
      { status: 500, problem: "answered 500", isOutage: false },
      ...[429, 502, 503, 504].map((status) => ({ status, problem: `answered ${status}`, isOutage: true })),
    ];
    for (const { status, problem, isOutage } of failures) {
      it(`rejects ${status} in both methods, even if it's accepted, and doesn't retry`, async () => {
        const { service, call } = await start();
        service.answer = (response) => response.writeHead(status, { location: "/api/other" }).end("{}");
        const calls = [
          (scanner: Service) => scanner.json("/", { acceptStatuses: [status] }),
          (scanner: Service) => scanner.fetch("/"),
        ];
        for (const send of calls) {
          const expected = { message: `service "scanner" ${problem}`, code: "GW_SERVICE", service: "scanner" };
          expect(await catchError(() => call(send))).to.include({ ...expected, status, isOutage });
        }
        expect(service.received).to.have.length(2);
      });
    }

    it("logs how it has sent a rejected token", async () => {
      const { service, review, log } = await start();
      service.answer = (response) => response.writeHead(401).end();
      await review((scanner) => scanner.json("/"));
      expect(log.lines[0]?.["cause"]).to.include("token was sent in Authorization, after Bearer; tokenHeader names");
    });

    it("logs no path for a plugin that has received a Secret", async () => {
      // The real guard would also redact the uncaught errors of later tests.
      const createSecretGuard = ({ log }: LoadedPlugin) =>
        ({
          log,
          setupLog: log,
          startRead() {},
          startReview: () => log,
          redact: (error) => redactError(error),
        }) satisfies SecretGuard;
      const server = { registry: new Registry(), registersWebhooks: false, convertedResources: [], createSecretGuard };
      const { review, log } = await startCaller(() => Response.error(), { host: { server } });
      await review((scanner) => scanner.json("/passwords/hunter2"));
      expect(log.lines[0]).to.include({ message: 'service "scanner" cannot be reached' });
      expect(inspect(log.lines)).not.to.include("hunter2");
    });

    it("returns a 401 if the plugin sends its own credentials", async () => {
      const service = await startService();
      const { call } = await startCaller({ url: service.settings.url, caFile: service.settings.caFile });
      service.answer = (response) => response.writeHead(401).end();
      expect(await call(async (scanner) => (await scanner.fetch("/")).status)).to.equal(401);
    });

    it("accepts 16 MiB, but no more", async () => {
      const { service, call } = await start();
      service.answer = (response, { url }) => response.end("1".padEnd(2 ** 24 + (url.endsWith("more") ? 1 : 0)));
      expect(await call((scanner) => scanner.json("/"))).to.equal(1);
      const error = await catchError(() => call((scanner) => scanner.fetch("/more")));
      expect(error.message).to.equal('service "scanner" sent over 16 MiB');
    });

    it("doesn't take a truncated answer for a whole one", async () => {
      const { service, call } = await start();
      service.answer = (response) => response.writeHead(200).write("[]", () => response.destroy());
      expect(await catchError(() => call((scanner) => scanner.json("/")))).to.include({ isOutage: true });
    });

    it("retries a read once if its connection fails, but never a write", async () => {
      const { service, call } = await start({ sideEffects: "NoneOnDryRun" });
      service.answer = (response) => (service.received.length === 2 ? response.end("true") : response.destroy());
      expect(await call((scanner) => scanner.json("/"))).to.equal(true);
      const error = await catchError(() => call((scanner) => scanner.json("/")));
      expect(error.message).to.equal('service "scanner" cannot be reached (ECONNRESET)');
      await catchError(() => call((scanner) => scanner.json("/", { body: {} })));
      expect(service.received.map(({ method }) => method)).to.deep.equal(["GET", "GET", "GET", "GET", "POST"]);
    });

    it("tells the user which service failed and how, even through an SDK's error", async () => {
      const { review } = await startCaller({ url: "http://127.0.0.1:1/private" });
      const outcome = await review((scanner) =>
        scanner.fetch("/users/bob").catch((cause: unknown) => Promise.reject(new Error("SDK failed", { cause }))),
      );
      expect(outcome.denials).to.deep.equal([]);
      expect(formatPluginErrors(podRequest({ uid: "1" }), outcome)).to.equal(
        'plugin "caller" failed (GW_SERVICE: service "scanner" cannot be reached (ECONNREFUSED)): CREATE pods, review 1',
      );
    });

    it("reports an error whose cause can't be read as the plugin's own", async () => {
      const { review } = await startCaller(() => null);
      const { proxy, revoke } = Proxy.revocable({}, {});
      revoke();
      const { errors } = await review(() => Promise.reject(new Error("failed", { cause: proxy })));
      expect(errors[0]?.code).to.equal("GW_PLUGIN_ERROR");
    });

    it("leaves no unhandled rejection if a request's text makes a call invalid, or a call is awaited late", async () => {
      const { review, log } = await startCaller(() => Response.error());
      const unhandled: unknown[] = [];
      const onUnhandled = (error: unknown) => unhandled.push(error);
      process.on("unhandledRejection", onUnhandled);
      defer(() => process.off("unhandledRejection", onUnhandled));
      const outcomes = [
        await review((scanner) => Promise.all(["a", ".."].map((image) => scanner.json(`/${image}`).then(String)))),
        await review(async (scanner) => {
          const [first, second] = [scanner.json("/a"), scanner.fetch("/b")];
          return [await first, await second];
        }),
      ];
      await setTimeout(10);
      expect(outcomes.map(({ errors }) => errors[0]?.code)).to.deep.equal(["GW_INVALID_ARGUMENT", "GW_SERVICE"]);
      expect([unhandled, log.written().length]).to.deep.equal([[], 1]);
    });

    it("asks for no compression, and rejects a compressed answer", async () => {
      const { service, call } = await start();
      service.answer = (response) => response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync("blocked"));
      const error = await catchError(() =>
        call((scanner) => scanner.fetch("/", { headers: { "accept-encoding": "gzip" } })),
      );
      expect(error.message).to.equal('service "scanner" answered 200 with a compressed body');
      expect(service.received[0]?.headers).to.include({ "accept-encoding": "identity" });
    });

    it("warns of a failure in warn mode", async () => {
      const { review } = await startCaller(() => Response.error(), { enforcement: "warn" });
      const { errors, warnings } = await review((scanner) => scanner.json("/"));
      expect(errors).to.deep.equal([]);
      expect(inspect(warnings)).to.include('did not check this request: service "scanner" cannot be reached');
    });

    it("has the token in no error or log line, even if the service echoes it", async () => {
      const { service, review, log } = await start();
      const echoes: (typeof service.answer)[] = [
        (response, { headers }) => response.end(headers.authorization),
        (response, { headers }) => response.end(JSON.stringify({ critical: headers.authorization })),
        (response) => response.end(JSON.stringify({ [TOKEN]: "a" })),
        (response, { headers }) => response.writeHead(500, headers.authorization).end(headers.authorization),
        (response, { headers }) => response.writeHead(302, { location: `/?${TOKEN}` }).end(headers.authorization),
        (response, { headers }) => response.socket?.end(`${headers.authorization}\r\n\r\n`),
      ];
      for (service.answer of echoes) {
        for (const schema of [
          SCAN,
          { type: "object", additionalProperties: false } as const,
          v.record(v.string(), v.number()),
        ]) {
          let client: unknown;
          const outcome = await review((scanner) => (client = scanner).json("/", { schema }));
          expect(outcome.errors[0]?.cause).to.be.instanceOf(ServiceError);
          const everything = inspect([outcome, client, log.lines], { depth: null, showHidden: true });
          expect(everything).not.to.include(TOKEN.slice(0, 6)).and.not.to.include("Buffer");
        }
      }
    });
  });

  describe("json()", () => {
    const rejected = {
      "answered 404": [404, '{"critical":0}'],
      "answered 304": [304, ""],
      "answered 200, but not with JSON": [200, "<html>"],
      "answered 200, and the body doesn't match the schema": [200, '{"critical":"0"}'],
      "answered 204, and the body doesn't match the schema": [204, ""],
      "answered 409, and the body doesn't match the schema": [409, "{}"],
    } as const;
    for (const [problem, [status, body]] of Object.entries(rejected)) {
      it(`rejects if the service ${problem}`, async () => {
        const { service, call } = await start();
        service.answer = (response) => response.writeHead(status).end(body);
        const error = await catchError(() =>
          call((scanner) => scanner.json("/", { schema: SCAN, acceptStatuses: [409] })),
        );
        expect(error).to.include({ message: `service "scanner" ${problem}`, status, isOutage: false });
      });
    }

    it("returns accepted statuses, null for an empty body, and JSON after a byte order mark", async () => {
      const { service, call } = await start();
      service.answer = (response, { url }) => response.writeHead(404).end(url.endsWith("empty") ? "" : "\uFEFF[1]");
      const options = { acceptStatuses: [404] };
      const answers = await call((scanner) =>
        Promise.all([scanner.json("/empty", options), scanner.json("/", options)]),
      );
      expect(answers).to.deep.equal([null, [1]]);
    });

    for (const [library, schema] of Object.entries(schemas)) {
      it(`returns the output of a ${library} schema, and says where an answer differs`, async () => {
        const { call } = await startCaller(({ url }) => ({ rules: [{ image: url.endsWith("bad") ? 1 : "a" }] }));
        expect(await call((scanner) => scanner.json("/", { schema }))).to.deep.include({ rules: [{ image: /a/g }] });
        const { cause } = await catchError(() => call((scanner) => scanner.json("/bad", { schema })));
        expect(cause).to.include({ message: "/rules/0/image: is missing or invalid" });
      });
    }

    it("logs the path and the shape of an answer that matches no part of a union", async () => {
      const { review, log } = await startCaller(() => ({ message: "no route", [TOKEN]: [1] }));
      const schema = z.union([z.object({ critical: z.number() }), z.object({ error: z.string() })]);
      await review((scanner) => scanner.json("/v2/scan", { schema, query: { signature: "a" } }));
      expect(log.lines[0]?.["cause"]).to.equal("GET /v2/scan: the body: is { message: string, …: array }");
    });

    it("applies a JSON Schema with $async", async () => {
      const { review } = await startCaller(() => ({}));
      const { errors } = await review((scanner) => scanner.json("/", { schema: { ...SCAN, $async: true } }));
      expect(errors[0]).to.include({ code: "GW_SERVICE" });
    });

    it("applies a JSON Schema that changes between calls, with its defaults", async () => {
      const { call } = await startCaller(() => ({ owner: "a" }));
      const schema = {
        properties: { owner: { const: "a" }, at: { type: "string", format: "date-time", default: "" } },
      };
      expect(await call((scanner) => scanner.json("/", { schema }))).to.deep.equal({ owner: "a", at: "" });
      schema.properties.owner.const = "b";
      expect(await catchError(() => call((scanner) => scanner.json("/", { schema })))).to.be.instanceOf(ServiceError);
    });
  });

  describe("fetch()", () => {
    it("takes a Request, and returns a 404 with its headers and URL", async () => {
      const { service, call } = await start();
      service.answer = (response, { body }) => response.writeHead(404, ["link", "<a>", "link", "<b>"]).end(body);
      const response = (await call(({ url, fetch }) =>
        fetch(new Request(`${url}/scan?a=1`, { method: "POST", body: "text" }), { readOnly: true }),
      )) as Response;
      expect([response.status, response.url, response.headers.get("link"), await response.text()]).to.deep.equal([
        404,
        `${service.settings.url}/scan?a=1`,
        "<a>, <b>",
        "text",
      ]);
    });

    it("ends with the plugin's own signal, which is an outage only if it's a timeout", async () => {
      const { service, call } = await start();
      service.hang();
      const controller = new AbortController();
      const aborted = catchError(() => call((scanner) => scanner.fetch("/", { signal: controller.signal })));
      await until(() => service.received.length === 1);
      controller.abort();
      expect(await aborted).to.include({ name: "AbortError" });
      await until(async () => (await service.countConnections()) === 0);
      const timedOut = await catchError(() =>
        call((scanner) => scanner.fetch("/", { signal: AbortSignal.timeout(1) })),
      );
      expect(timedOut).to.include({ isOutage: true });
    });
  });

  describe("writes", () => {
    const ignore = (write: (scanner: Service) => unknown) => async (scanner: Service) => {
      await Promise.try(write, scanner).catch(() => {});
    };
    const writes = [
      (scanner: Service) => scanner.json("/", { body: {} }),
      (scanner: Service) => scanner.json("/", { readOnly: false }),
      (scanner: Service) => scanner.fetch("/", { method: "put" }),
      (scanner: Service) => scanner.fetch(new Request(scanner.url, { method: "DELETE" })),
    ];
    const forbidden = [
      ["without sideEffects", {}, false, "GW_UNDECLARED_ACCESS"],
      ["in a dry run", { sideEffects: "NoneOnDryRun" }, true, "GW_DRY_RUN_WRITE"],
    ] as const;
    for (const [situation, options, dryRun, code] of forbidden) {
      it(`fails a plugin that writes ${situation}, even if it catches the error`, async () => {
        const { service, review } = await start(options);
        for (const write of writes) expect((await review(ignore(write), { dryRun })).errors[0]).to.include({ code });
        expect(service.received).to.deep.equal([]);
      });
    }

    it("writes with NoneOnDryRun, unless the plugin isn't enforced", async () => {
      for (const enforcement of ["enforce", "warn", "audit"] as const) {
        const { service, review } = await start({ sideEffects: "NoneOnDryRun", enforcement });
        for (const write of writes) await review(write);
        expect(service.received).to.have.length(enforcement === "enforce" ? writes.length : 0);
      }
    });

    it("throws for a call after the review", async () => {
      const { call } = await start();
      const scanner = (await call((client) => client)) as Service;
      const { code, message } = await catchError(() => scanner.json("/"));
      expect(code).to.equal("GW_CONTEXT_ENDED");
      expect(message).to.include("called services.scanner() after its review had finished");
    });
  });
});
