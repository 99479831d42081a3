import { Agent } from "node:https";
import { connect as connectPlain } from "node:net";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { extendedKeyUsage } from "../../test/build-certificate.ts";
import { createCa, issuePair, SERVER_AUTH } from "../../test/company-pki.ts";
import { type Authority, createAuthority, daysFromNow } from "../../test/test-authority.ts";
import { get, serve, type TestServer } from "../../test/tls-server.ts";
import { type CertificatePem, verifyCertificate } from "./certificate.ts";
import { applyCertificate, isClientAuthorized } from "./client-auth.ts";

describe("isClientAuthorized(socket, clients)", () => {
  let serverCa: Authority;
  let clientCa: Authority;
  let foreignCa: Authority;
  let pair: CertificatePem;
  let validClient: CertificatePem;
  let ca: string;

  before(async () => {
    [serverCa, clientCa, foreignCa] = (await Promise.all(
      ["Server CA", "Client CA", "Client CA"].map((name) => createAuthority(name)),
    )) as [Authority, Authority, Authority];
    pair = await serverCa.issue();
    validClient = await clientCa.issue({
      usage: "clientAuth",
      commonName: "kube-apiserver",
      hosts: ["api.example"],
    });
    ca = serverCa.cert;
  });

  /** Starts a server that requires client certificates with one of `names`, or with any name. */
  async function withServer(names: readonly string[] | undefined, use: (server: TestServer) => Promise<void>) {
    const server = await serve(pair, { ca: clientCa.cert, ...(names && { names }) });
    try {
      await use(server);
    } finally {
      await server.close();
    }
  }

  const status = async (server: TestServer, client: Partial<CertificatePem>, path = "/validate/x") =>
    (await get(server, { ca, path, ...client })).status;

  it("allows only clients with a valid certificate of the CA, and probes without a certificate", async () => {
    const usage = "clientAuth";
    const bad = {
      none: {},
      "of another CA of the same name": await foreignCa.issue({ usage }),
      "of the server's own CA": await serverCa.issue({ usage }),
      expired: await clientCa.issue({ usage, notAfter: daysFromNow(-0.5) }),
      "not yet valid": await clientCa.issue({ usage, notBefore: daysFromNow(1) }),
      "for servers": await clientCa.issue({ usage: "serverAuth" }),
    };
    await withServer(undefined, async (server) => {
      expect(await status(server, validClient)).to.equal(200);
      for (const [kind, client] of Object.entries(bad)) {
        expect(await status(server, client), kind).to.equal(403);
        expect(await status(server, client, "/healthz"), kind).to.equal(200);
      }
    });
  });

  for (const maxVersion of ["TLSv1.2", "TLSv1.3"] as const) {
    it(`gives each client the same response when it resumes its ${maxVersion} session`, async () => {
      const foreignClient = await foreignCa.issue({ usage: "clientAuth" });
      for (const names of [undefined, ["kube-apiserver"]]) {
        await withServer(names, async (server) => {
          for (const [client, expected] of [
            [{}, 403],
            [foreignClient, 403],
            [validClient, 200],
          ] as const) {
            const agent = new Agent({ ...client, ca, maxVersion });
            for (const resumed of [false, true, true]) {
              expect(await get(server, { agent, path: "/validate/x" })).to.include({ status: expected, resumed });
            }
          }
        });
      }
    });
  }

  it("trusts an intermediate CA without its root, but not the root's other CAs", async () => {
    const root = createCa("Root CA");
    const intermediate = createCa("Client CA", root);
    const expired = createCa("Expired CA", root, { days: [-2, -1] });
    const forServers = createCa("Server CA", root, { extensions: [extendedKeyUsage(SERVER_AUTH)] });
    const server = await serve(pair, { ca: expired.pem + forServers.pem + intermediate.pem });
    /** Sends the client's certificate with its whole chain. */
    const statusWithChain = (issuer: typeof root) => {
      const { cert, key } = issuePair(issuer, "kube-apiserver");
      return status(server, { cert: cert + issuer.pem + root.pem, key });
    };
    try {
      expect(await status(server, issuePair(intermediate, "kube-apiserver"))).to.equal(200);
      expect(await statusWithChain(intermediate)).to.equal(200);
      for (const issuer of [root, createCa("Other CA", root), createCa("Client CA", root), expired, forServers]) {
        expect(await statusWithChain(issuer)).to.equal(403);
      }
    } finally {
      await server.close();
    }
  });

  it("allows only certificates with one of `names` as Common Name or subject alternative name", async () => {
    const expected = { "kube-apiserver": 200, "api.example": 200, "KUBE-APISERVER": 403, "": 403 };
    for (const [name, response] of Object.entries(expected)) {
      await withServer(["other", name], async (server) => {
        expect(await status(server, validClient), name).to.equal(response);
        expect(await status(server, {}), name).to.equal(403);
      });
    }
    await withServer([], async (server) => {
      expect(await status(server, validClient)).to.equal(403);
    });
  });

  it("requires client certificates also after the server's certificate was replaced", async () => {
    await withServer(undefined, async (server) => {
      const next = verifyCertificate(await serverCa.issue());
      applyCertificate(server.server, next, server.clients);
      expect(await status(server, validClient)).to.equal(200);
      expect(await status(server, {})).to.equal(403);
      expect(await status(server, {}, "/healthz")).to.equal(200);
    });
  });

  it("rejects sockets without TLS if client certificates are required", () => {
    const socket = connectPlain({ port: 1, host: "127.0.0.1" }).on("error", () => {});
    expect(isClientAuthorized(socket, { ca: clientCa.cert })).to.equal(false);
    expect(isClientAuthorized(socket, undefined)).to.equal(true);
    socket.destroy();
  });
});
