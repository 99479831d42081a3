import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { creates } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { startGatewright } from "../../test/serve-process.ts";
import { testCertificate } from "../../test/test-ca.ts";
import { checkOutcomes } from "./check-outcomes.ts";
import { parseLog } from "./server-log.ts";

const THROW = 'throw new Error("no")';
const IGNORED = "0 denials, 0 errors, at least 1 ignored errors";

/** Each plugin's name, enforcement and handler, and the expected status and counts. */
const CASES = [
  ["throws-in-warn-mode", "warn", THROW, "warning", IGNORED],
  ["throws-in-audit-mode", "audit", THROW, "warning", IGNORED],
  ["throws", "enforce", THROW, "error", "0 denials, 1 errors"],
  ["throws-late", "enforce", `setTimeout(() => { ${THROW} })`, "warning", IGNORED],
  ["misses-a-rejection", "enforce", 'Promise.reject(new GatewrightError("GW_CLUSTER", "no"))', "warning", IGNORED],
  ["denies-late", "enforce", 'setTimeout(() => deny("no"))', "warning", IGNORED],
  ["denies-with-line-separators", "enforce", String.raw`deny("}\u2028}\u2029")`, "ok", "1 denials, 0 errors"],
] as const;

const toModule = (name: string, code: string) => `
import { definePlugin, GatewrightError } from "${import.meta.resolve("@gatewright/core")}";
const validate = { on: { "v1/secrets": ["CREATE"] }, handle(_, { deny }) { ${code}; } };
export default definePlugin({ name: "${name}", validate });`;

async function sendReview(url: string): Promise<void> {
  const review = {
    apiVersion: "admission.k8s.io/v1",
    kind: "AdmissionReview",
    request: creates({ apiVersion: "v1", kind: "Secret", metadata: { name: "a", namespace: "default" } }),
  };
  const headers = { "Content-Type": "application/json" };
  const outgoing = request(url, { method: "POST", headers, agent: false, rejectUnauthorized: false });
  const [response] = (await once(outgoing.end(JSON.stringify(review)), "response")) as [IncomingMessage];
  await text(response);
}

describe("checkOutcomes(log, pods), with the log of a real server", () => {
  const createFolder = useConfigFolders();
  let log = "";
  before(async () => {
    const webhooks = Object.fromEntries(
      CASES.map(([name, enforcement]) => [
        `${name}.example.com`,
        { plugins: [{ plugin: `./${name}.mjs`, enforcement }] },
      ]),
    );
    const tls = { files: { cert: "tls.crt", key: "tls.key" } };
    const folder = await createFolder({
      ...(await testCertificate()),
      ...Object.fromEntries(CASES.map(([name, , code]) => [`${name}.mjs`, toModule(name, code)])),
      "gatewright.yaml": JSON.stringify({ host: "127.0.0.1", port: 0, tls, webhooks }),
    });
    const { child, ended, url } = startGatewright(["serve"], folder);
    child.stdout?.on("data", (chunk: string) => (log += chunk));
    try {
      for (const name of Object.keys(webhooks)) await sendReview(`${await url()}/validate/${name}`);
      const isLogged = () => CASES.every(([name]) => log.includes(`"plugin":"${name}"`));
      await waitUntil(isLogged, { what: "a log line for each plugin" });
    } finally {
      child.kill("SIGKILL");
      await ended;
    }
  });

  for (const [name, , , status, counts] of CASES) {
    it(`reports a plugin that ${name.replaceAll("-", " ")}`, () => {
      const lines = log.split("\n").filter((line) => line.includes(`"${name}"`));
      expect(checkOutcomes(parseLog(lines.join("\n")), new Map())).to.deep.equal([
        { subject: "last hour", status, details: `${name}: ${counts}` },
      ]);
    });
  }
});
