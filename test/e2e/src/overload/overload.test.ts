import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { Agent, request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createConversionBody, createReviewBody, joinItems, largestReviews, nestObjects } from "./large-reviews.ts";

const CONVERT = "/convert/widgets.shop.example.com";

/** The default memory limit in tools/cli/src/manifests/resources.ts. */
const DEFAULT_LIMIT = 2_048;

const resolvePath = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/**
 * Starts a server with the heap that the manifests derive from a memory limit, and checks its peak memory after each
 * test.
 */
function useServer(limitMebibytes: number) {
  let folder: string;
  let server: ChildProcess;
  let port: number;
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  before("start the server", async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-overload-"));
    const limit = `--max-old-space-size=${Math.floor(0.6 * limitMebibytes)}`;
    // V8 chooses this size in a container of this size. On a large machine, its young objects take 144 MiB more.
    const semiSpace = "--max-semi-space-size=16";
    server = fork(resolvePath("server-process.ts"), [folder], { execArgv: [limit, semiSpace] });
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
    expect(Number(kibibytes) / 1024).to.be.below(limitMebibytes);
  });

  /** Sends a review. Returns the status of the response. */
  async function send(path: string, body: Buffer, timeout = "30s"): Promise<number | undefined> {
    const headers = { "content-type": "application/json" };
    const sent = request({ port, path: `${path}?timeout=${timeout}`, method: "POST", headers, agent });
    sent.end(body);
    const [response] = await once(sent, "response");
    response.resume();
    await once(response, "end");
    return response.statusCode;
  }

  return { send, agent, getPort: () => port };
}

describe("a server with a memory limit of only 768Mi", () => {
  const { send } = useServer(768);

  it("handles the largest reviews of all shapes", async () => {
    for (const [shape, createBody] of largestReviews) {
      for (const phase of ["mutate", "validate"]) {
        expect(await send(`/${phase}/pods.gatewright.dev`, createBody()), shape).to.equal(200);
      }
    }
  });

  it("rejects a body whose numeric keys would exhaust the heap", async () => {
    for (const key of ["34", "3\\u0034"]) {
      const body = createReviewBody(
        "UPDATE",
        joinItems(850, () => nestObjects(900, key)),
      );
      expect(await send("/validate/pods.gatewright.dev", body), key).to.equal(413);
    }
  });

  it("survives eight audit mutators for numeric keys at the limit, and above it", async () => {
    const nest = (count: number) => joinItems(count, () => nestObjects(900, "34"));
    for (const body of [createReviewBody("UPDATE", nest(97), nest(240)), createReviewBody("UPDATE", nest(428), "")]) {
      expect(await send("/mutate/audit.gatewright.dev", body)).to.equal(200);
    }
  });

  it("handles 200 reviews of 40 KiB at the same time, with a plugin that waits for a second", async () => {
    const object = { metadata: { name: "a" }, data: { text: "a".repeat(40 * 1024) } };
    const configMapReview = {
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
    const body = Buffer.from(JSON.stringify(configMapReview));
    const sent = Array.from({ length: 200 }, () => send("/validate/slow.gatewright.dev", body));
    expect(new Set(await Promise.all(sent))).to.deep.equal(new Set([200]));
  });
});

for (const [shape, createContainers] of Object.entries({
  "sparse numeric keys": () => joinItems(850, () => `{${joinItems(43, (key) => `"${key}":0`)},"1150":0}`),
  "duplicate numeric keys": () => joinItems(850, () => `{${'"0":0,'.repeat(43)}"1150":0}`),
  "different keys": (review: number) =>
    joinItems(
      500,
      (object) => `{${joinItems(100, (key) => `"k${(review * 50_000 + object * 100 + key).toString(36)}":0`)}}`,
    ),
})) {
  describe(`100 concurrent deletions of objects with ${shape}`, () => {
    const { send } = useServer(768);

    it("are each reviewed or shed", async () => {
      const bodies = Array.from({ length: 100 }, (_, index) => createReviewBody("DELETE", createContainers(index)));
      const statuses = await Promise.all(bodies.map((body) => send("/validate/slow.gatewright.dev", body)));
      expect(new Set([...statuses, 429])).to.deep.equal(new Set([200, 429]));
    });
  });
}

describe("a server with the default resources and conversions", () => {
  const { send, agent, getPort } = useServer(DEFAULT_LIMIT);

  it("handles twelve concurrent conversions of objects full of huge numbers", async () => {
    const body = createConversionBody(170, 1_000, "1e308");
    const sent = Array.from({ length: 12 }, () => send(CONVERT, body));
    expect(new Set(await Promise.all(sent))).to.deep.equal(new Set([200]));
  });

  it("handles a conversion of the objects with the most values", async () => {
    expect(await send(CONVERT, createConversionBody(2, 786_000, "{}"), "300s")).to.equal(200);
  });

  it("converts two objects of 500,000 different keys between two versions that aren't the hub", async () => {
    const keys = joinItems(500_000, (index) => `{"k${index.toString(36)}":0}`);
    expect(await send(CONVERT, createConversionBody(2, 1, keys, "v3"), "300s")).to.equal(200);
  });

  it("converts or refuses each of five conversions of 19.7 MB", async () => {
    const body = createConversionBody(2, 1, `${`"${"a".repeat(2_500_000)}",`.repeat(3)}${"{},".repeat(780_000)}0`);
    const statuses = await Promise.all([1, 2, 3, 4, 5].map(() => send(CONVERT, body, "300s")));
    expect(new Set([...statuses, 503])).to.deep.equal(new Set([200, 503]));
  });

  it("handles three conversions of 20 MB and a large review at the same time", async () => {
    // A large integer makes the server parse twice, and a character outside of Latin-1 doubles the memory of the text.
    const body = createConversionBody(100, 1, `9007199254740993,"€${"a".repeat(150_000)}"${",{}".repeat(16_000)}`);
    const large = createReviewBody("UPDATE", "[],".repeat(699_999) + "[]");
    const sent = [...[1, 2, 3].map(() => send(CONVERT, body, "300s")), send("/validate/pods.gatewright.dev", large)];
    expect(await Promise.all(sent)).to.deep.equal([200, 200, 200, 200]);
  });

  it("stays alive if clients do not read the responses of their conversions", async () => {
    // The text fills the kernel's buffers, and the empty objects take 20 times their size in the heap.
    const body = createConversionBody(100, 1, `"${"a".repeat(50_000)}"${",{}".repeat(8_000)}`);
    const headers = { "content-type": "application/json" };
    const clients = [];
    for (let count = 0; count < 12; count++) {
      const sent = request({ port: getPort(), path: `${CONVERT}?timeout=30s`, method: "POST", headers, agent });
      clients.push(sent.on("error", () => {}).end(body));
      // The server can close the connection.
      await once(sent, "response").catch(() => {});
    }
    expect(await send("/validate/pods.gatewright.dev", createReviewBody("CREATE", "{}"))).to.equal(200);
    for (const client of clients) client.destroy();
  });

  it("responds to 100 reviews before half of 70 concurrent conversions have finished", async () => {
    const body = createConversionBody(1, 330_000, "{}");
    const attacker = new Agent({ rejectUnauthorized: false });
    const headers = { "content-type": "application/json" };
    const conversions = Array.from({ length: 70 }, () =>
      request({ port: getPort(), path: `${CONVERT}?timeout=30s`, method: "POST", headers, agent: attacker }).end(body),
    );
    let converted = 0;
    const responses = conversions.map((sent) =>
      once(sent, "response").then(
        () => converted++,
        () => {},
      ),
    );
    await Promise.race(responses);
    const reviews = Array.from({ length: 100 }, () =>
      send("/validate/pods.gatewright.dev", createReviewBody("CREATE", "{}"), "10s"),
    );
    try {
      expect(new Set(await Promise.all(reviews))).to.deep.equal(new Set([200]));
      expect(converted, "conversions before the last review").to.be.below(35);
    } finally {
      attacker.destroy();
    }
  });
});
