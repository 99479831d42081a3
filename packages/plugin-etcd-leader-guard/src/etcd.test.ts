import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { altNames, basicConstraints, build, commonName } from "../../core/test/build-certificate.ts";
import { ignoreCallDeadlines } from "../test/call-deadlines.ts";
import { withMembers } from "./etcd.ts";

describe("withMembers(config, deadline, use), with TLS to an IP address", () => {
  ignoreCallDeadlines();
  const createCa = () => build({ subject: commonName("CA"), extensions: [basicConstraints(true)] });
  const ca = createCa();
  let dir: string;
  before(async () => {
    dir = await mkdtemp(join(tmpdir(), "gatewright-etcd-tls-"));
    await writeFile(join(dir, "ca.crt"), ca.pem);
  });
  after(() => rm(dir, { recursive: true }));

  /**
   * Calls a server at 127.0.0.1 with a certificate for `name`. Returns the SNI of the calls that reached it, and of all
   * handshakes. If `tls` is null, the option is omitted.
   */
  async function call(name: string, tls: { serverName?: string } | null = {}, issuer = ca) {
    const { pem: cert, key } = build({ extensions: [altNames(name)] }, issuer);
    const received: unknown[] = [];
    const handshakes: string[] = [];
    const SNICallback = (servername: string, done: (error: null) => void) => {
      handshakes.push(servername);
      done(null);
    };
    const options = { cert, key: key.export({ type: "pkcs8", format: "pem" }), SNICallback };
    const server = createSecureServer(options, (req, res) => {
      received.push((req.socket as { servername?: unknown }).servername);
      res.writeHead(404).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const members = { "etcd-0": `https://127.0.0.1:${(server.address() as AddressInfo).port}` };
    const config = { name: "main", namespace: "etcd", members, leader: "deny" } as const;
    const caFile = join(dir, "ca.crt");
    const tlsConfig = tls && { tls: { caFile, ...tls } };
    const [member] = await withMembers({ ...config, ...tlsConfig }, Date.now() + 60_000, async (all) => all);
    await new Promise((resolve) => server.close(resolve));
    return { received, handshakes, problem: member && "problem" in member ? member.problem : "" };
  }

  // Node.js rejects an IP address as SNI, so these tests check what the server receives.
  it("accepts a certificate for the address in the URL, without sending the address as SNI", async () => {
    expect((await call("127.0.0.1")).received).to.deep.equal(["etcd.invalid"]);
  });

  it("accepts a certificate for the address in serverName, without sending the address as SNI", async () => {
    expect((await call("10.0.0.7", { serverName: "10.0.0.7" })).received).to.deep.equal(["etcd.invalid"]);
  });

  it("verifies an https: URL without the tls option, and doesn't send the address as SNI", async () => {
    const { received, handshakes } = await call("127.0.0.1", null);
    expect(handshakes).to.include("etcd.invalid");
    expect(received).to.deep.equal([]);
  });

  it("sends and verifies a DNS name in serverName", async () => {
    const tls = { serverName: "etcd.example.com" };
    expect((await call("etcd.example.com", tls)).received).to.deep.equal(["etcd.example.com"]);
    expect((await call("127.0.0.1", tls)).received).to.deep.equal([]);
  });

  for (const name of ["10.0.0.7", "localhost", "etcd.invalid"]) {
    it(`rejects a certificate for ${name}`, async () => {
      const { received, problem } = await call(name);
      expect(received).to.deep.equal([]);
      expect(problem).to.include("IP: 127.0.0.1 is not in the cert's list");
    });
  }

  it("rejects a certificate of another CA", async () => {
    expect((await call("127.0.0.1", {}, createCa())).received).to.deep.equal([]);
  });
});
