import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { AdmissionResponse } from "@gatewright/core";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { creates } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { type GatewrightProcess, startGatewright } from "../../test/serve-process.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const plugin = join(import.meta.dirname, "../../test/review/image-policy.ts");

/** The plugin denies both containers, with a `field` that its message doesn't mention. */
const pod = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "default" },
  spec: { containers: ["a", "b"].map((name) => ({ name, image: "nginx", imagePullPolicy: "Always" })) },
};

describe("gatewright review, compared with gatewright serve", () => {
  const folder = useConfigurationFolder();
  let server: GatewrightProcess | undefined;
  let serverMessage: string;

  before(async () => {
    const webhooks = { "pods.example.com": { plugins: [{ plugin }] } };
    await folder.write("gatewright.yaml", JSON.stringify({ host: "127.0.0.1", webhooks }));
    server = startGatewright(["serve", "--port", "0"], folder.path());
    const outgoing = request(`${await server.url()}/validate/pods.example.com`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      rejectUnauthorized: false,
      agent: false,
    }).end(JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: creates(pod) }));
    const [incoming] = (await once(outgoing, "response")) as [IncomingMessage];
    const { response } = (await json(incoming)) as { response: AdmissionResponse };
    expect(response.allowed).to.be.false;
    serverMessage = response.status?.message ?? "";
  });
  after(async () => {
    server?.child.kill("SIGKILL");
    await server?.ended;
  });

  async function review(format: string): Promise<string> {
    const terminal = createTestTerminal({ cwd: folder.path(), stdin: JSON.stringify(pod) });
    expect(await runGatewright(["review", "-", "--output", format], terminal), terminal.err()).to.equal(1);
    return terminal.out();
  }

  it("reports exactly the denials in the server's message", async () => {
    const { objects } = JSON.parse(await review("json")) as ReviewReport;
    const messages = objects.flatMap((object) => object.messages.map(({ message }) => message));
    expect(messages).to.have.lengthOf(2);
    expect(messages.join("; ")).to.equal(serverMessage);
  });

  for (const format of ["text", "sarif", "junit", "github"]) {
    it(`shows each denial in the server's words with --output ${format}`, async () => {
      const output = await review(format);
      for (const denial of serverMessage.split("; ")) expect(output).to.include(denial);
    });
  }
});
