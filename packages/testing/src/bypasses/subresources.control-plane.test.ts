import { execFile } from "node:child_process";
import { delimiter, dirname } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { type ServedPlane, startServedPlane } from "../../test/served-control-plane.ts";
import { createThrowingPlugin, getSubresourceFailure, SUBRESOURCES } from "../../test/subresources.ts";
import { findControlPlane } from "../control-plane/index.ts";

describe("PluginTester: kubectl commands for subresources, on a real API server", () => {
  let served: ServedPlane;
  let env: NodeJS.ProcessEnv;

  before(async () => {
    const webhooks = SUBRESOURCES.map(([key, operation], index) => [
      `rule-${index}.example.com`,
      { plugins: [createThrowingPlugin(key, operation)()] },
    ]);
    served = await startServedPlane(import.meta.filename, { webhooks: Object.fromEntries(webhooks) });
    const { kubectl } = await findControlPlane();
    const PATH = `${dirname(kubectl)}${delimiter}${process.env["PATH"]}`;
    env = { ...process.env, KUBECONFIG: served.plane.kubeconfig, PATH };
  });

  after(() => served?.close());

  const run = (command = "") =>
    new Promise<Error | null>((resolve) => execFile("bash", ["-c", command], { env }, resolve));

  for (const [index, [key, operation, object]] of SUBRESOURCES.entries()) {
    it(`prints a command that reaches the handler for ${key}`, async () => {
      const failure = await getSubresourceFailure(key, operation, {
        ...object,
        metadata: { name: `subresource-${index}` },
      });
      const [create, send] = failure.match(/(?<=^ +)(?:printf|kubectl) .*/gm) ?? [];
      expect(await run(create)).to.equal(null);
      expect((await run(send))?.message).to.include(`failed calling webhook "rule-${index}.example.com"`);
    });
  }
});
