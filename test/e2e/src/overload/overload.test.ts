import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { Agent, request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { largestReviews } from "./large-reviews.ts";

/** The memory limit of the container in the manifests. */
const MEMORY_LIMIT_MEBIBYTES = 768;

const pathOf = (path: string) => fileURLToPath(new URL(path, import.meta.url));

describe("a server with the heap limit of the manifests", () => {
  let folder: string;
  let server: ChildProcess;
  let port: number;
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  before("start the server", async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-overload-"));
    const manifests = pathOf("../../../../tools/cli/src/manifests/snapshots/least.yaml");
    const [limit = ""] = /--max-old-space-size=\d+/.exec(await readFile(manifests, "utf8")) ?? [];
    server = fork(pathOf("server-process.ts"), [folder], { execArgv: [limit] });
    [port] = await once(server, "message");
  });
  after(async () => {
    agent.destroy();
    server.disconnect();
    await once(server, "exit");
    await rm(folder, { recursive: true });
  });
  afterEach("check the memory of the server", async () => {
    const status = await readFile(`/proc/${server.pid}/status`, "utf8");
    const [, kibibytes] = /VmHWM:\s+(\d+) kB/.exec(status) ?? [];
    expect(Number(kibibytes) / 1024).to.be.below(MEMORY_LIMIT_MEBIBYTES);
  });

  /** Sends a review. Returns the status of the answer. */
  async function send(path: string, body: Buffer): Promise<number | undefined> {
    const headers = { "content-type": "application/json" };
    const sent = request({ port, path: `${path}?timeout=30s`, method: "POST", headers, agent });
    sent.end(body);
    const [answer] = await once(sent, "response");
    answer.resume();
    await once(answer, "end");
    return answer.statusCode;
  }

  it("answers the largest reviews of all shapes", async () => {
    for (const [index, [shape, review]] of [...largestReviews].entries()) {
      const phase = index % 2 === 0 ? "mutate" : "validate";
      expect(await send(`/${phase}/pods.gatewright.dev`, review()), shape).to.equal(200);
    }
  });

  it("answers 200 reviews of 40 KiB at the same time, with a plugin that waits for a second", async () => {
    const object = { metadata: { name: "a" }, data: { text: "a".repeat(40 * 1024) } };
    const review = {
      apiVersion: "admission.k8s.io/v1",
      kind: "AdmissionReview",
      request: {
        uid: "0ab1c2d3-4e5f-6071-8293-a4b5c6d7e8f9",
        kind: { group: "", version: "v1", kind: "ConfigMap" },
        resource: { group: "", version: "v1", resource: "configmaps" },
        name: "a",
        namespace: "default",
        operation: "CREATE",
        object,
        userInfo: { username: "alice" },
      },
    };
    const body = Buffer.from(JSON.stringify(review));
    const sent = Array.from({ length: 200 }, () => send("/validate/slow.gatewright.dev", body));
    expect(new Set(await Promise.all(sent))).to.deep.equal(new Set([200]));
  });
});
