import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { build } from "../../../packages/core/test/build-certificate.ts";
import { createClients } from "./load.ts";

const BODY = '{"name":"größe"}';

describe("createClients", () => {
  let server: Server;
  let bodies: string[];
  let connections: number;

  afterEach(() => server[Symbol.asyncDispose]());

  /** Starts a server, and sends it two loads of five reviews from two clients. Returns the number of responses. */
  async function sendLoads(respond: (response: ServerResponse) => void): Promise<number> {
    bodies = [];
    connections = 0;
    const { pem, key } = build({});
    server = createServer({ cert: pem, key: key.export({ type: "pkcs8", format: "pem" }) }, (request, response) => {
      void text(request).then(
        (body) => {
          bodies.push(body);
          respond(response);
        },
        () => response.destroy(),
      );
    });
    server.on("connection", () => connections++);
    await once(server.listen(0, "127.0.0.1"), "listening");
    using clients = createClients(`https://127.0.0.1:${(server.address() as AddressInfo).port}/`, 2);
    return (await clients.send(BODY, { reviews: 5 })) + (await clients.send(BODY, { reviews: 5 }));
  }

  it("keeps its connections across loads, with responses that arrive in several parts", async () => {
    expect(await sendLoads((response) => response.end("ö".repeat(100_000)))).to.equal(10);
    expect(bodies).to.deep.equal(Array.from({ length: 10 }, () => BODY));
    expect(connections).to.equal(2);
  });

  it("reconnects after a response that ends the connection", async () => {
    expect(await sendLoads((response) => response.setHeader("connection", "close").end("{}"))).to.equal(10);
    expect(connections).to.equal(10);
  });

  it("fails if the status is not 200", async () => {
    const error = await sendLoads((response) => response.writeHead(503, { "content-length": 0 }).end()).catch(String);
    expect(error).to.include("503");
  });

  it("fails if a connection closes before the response", async () => {
    expect(await sendLoads((response) => response.destroy()).catch(String)).to.include("the connection failed");
  });
});
