import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import type { Certificate } from "../certificate.ts";
import { compileServer } from "../other-checkout.ts";
import { type ServerProcess, startServer } from "../server-process.ts";

const TOKEN = "benchmark-token";

const findings = Array.from({ length: 5_000 }, (_, index) => ({
  id: `CVE-2027-${index}`,
  severity: ["low", "medium", "high"][index % 3],
  score: (index % 70) / 10,
  package: { name: `library-${index}`, version: `1.${index % 40}.0` },
  description: `A crafted input can make version 1.${index % 40} of library-${index} read past the end of one of its buffers.`,
}));

/** By the path of the request. `/hanging` gets no answer, and other paths get the small one. */
const ANSWERS: Record<string, Buffer> = {
  "/small": Buffer.from(JSON.stringify({ critical: 0, high: 2, scannedAt: "2027-01-01T00:00:00Z" })),
  "/large": Buffer.from(JSON.stringify({ critical: 0, findings })),
  "/vulnerable": Buffer.from(JSON.stringify({ critical: 1 })),
};

export interface Scanner extends Disposable {
  /** Starts `scanner-server.ts` with this service. */
  startWebhook(kind: string, port: number, hashSeed?: number): Promise<ServerProcess>;
  countConnections(): Promise<number>;
}

/** Starts an HTTPS service in this process, so that its CPU time doesn't count for a server. */
export async function startScanner({ certFile, keyFile }: Certificate): Promise<Scanner> {
  const tokenFile = join(dirname(certFile), "token");
  writeFileSync(tokenFile, TOKEN);
  const server = createServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) }, (request, response) => {
    const [path = ""] = request.url?.split("?") ?? [];
    if (request.headers.authorization !== `Bearer ${TOKEN}`) response.writeHead(401).end();
    else if (path !== "/hanging") response.end(ANSWERS[path] ?? ANSWERS["/small"]);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const script = compileServer("services/scanner-server.ts");
  return {
    startWebhook: (kind, port, hashSeed) =>
      startServer(kind, script, [certFile, keyFile, String(port), kind, url, tokenFile], port, hashSeed),
    countConnections: () => new Promise((resolve) => server.getConnections((_, count) => resolve(count))),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
