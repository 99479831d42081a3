import { once } from "node:events";
import { createServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { delimiter, join } from "node:path";
import { mock } from "node:test";
import type { V1ContainerState } from "@kubernetes/client-node";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { type WebSocket, WebSocketServer } from "ws";
import { createCa, issuePair } from "../../../../packages/core/test/company-pki.ts";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { connectToPods } from "./pod-client.ts";

describe("connectToPods(terminal, options, timeoutMs)", () => {
  const folder = useConfigurationFolder();
  const server = createServer();
  const sockets = new WebSocketServer({ server, handleProtocols: () => "v4.channel.k8s.io" });
  async function writeKubeconfig(file: string, { port }: AddressInfo) {
    const cluster = { server: `http://127.0.0.1:${port}`, "insecure-skip-tls-verify": true };
    const clusters = [{ name: "a", cluster }];
    const contexts = [{ name: "a", context: { cluster: "a", user: "a" } }];
    const config = { clusters, contexts, users: [{ name: "a" }], "current-context": "a" };
    await folder.write(file, JSON.stringify(config));
  }
  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    await writeKubeconfig("kubeconfig", server.address() as AddressInfo);
  });
  afterEach(() => {
    mock.timers.reset();
    server.removeAllListeners("request");
  });
  after(() => server.close());

  it("also reads the log of the container before the last restart", async () => {
    let isWaiting = false;
    // Like an API server, which returns the previous log until the next container starts.
    server.on("request", ({ url = "" }, response) => {
      response.setHeader("Content-Type", "text/plain");
      if (!url.includes("container=hook")) response.statusCode = 400;
      response.end(/previous=true/.test(url) || isWaiting ? "old" : "new");
    });
    const client = await connectToPods({ cwd: folder.path() }, { kubeconfig: "kubeconfig" });
    const lastState = { terminated: { exitCode: 137, containerID: "containerd://1" } };
    const readLog = (state: V1ContainerState) => {
      const status = { name: "hook", image: "x", imageID: "", ready: true, restartCount: 1 };
      const containerStatuses = [{ ...status, state, lastState }];
      return client.readLog({
        metadata: { name: "a", namespace: "b" },
        spec: { containers: [{ name: "hook" }] },
        status: { containerStatuses },
      });
    };
    expect(await readLog({ running: {} })).to.equal("old\nnew");
    isWaiting = true;
    expect(await readLog({ waiting: { reason: "CrashLoopBackOff" } })).to.equal("old");
  });

  it("finds the time of the oldest line in a log", async () => {
    server.on("request", ({ url = "" }, response) => {
      response.setHeader("Content-Type", "text/plain");
      const isOldestLine = url.includes("timestamps=true") && !url.includes("sinceSeconds");
      response.end(isOldestLine && url.includes("/pods/a/") ? '2027-01-08T10:00:00.123456789Z {"level":3' : "");
    });
    const client = await connectToPods({ cwd: folder.path() }, { kubeconfig: "kubeconfig" });
    const findLogStart = (name: string) => client.findLogStart({ metadata: { name, namespace: "b" } });
    expect(await findLogStart("a")).to.deep.equal(new Date("2027-01-08T10:00:00.123Z"));
    expect(await findLogStart("silent")).to.equal(undefined);
  });

  for (const [what, status, body, expected] of [
    ["the message of a Status", 403, '{"kind": "Status", "message": "User \\"a\\" \\u0026 b"}', 'User "a" & b'],
    ["a body that is not JSON", 502, "no upstream\n", "no upstream"],
    ["the HTTP status text after a 401", 401, "{}", "Unauthorized"],
  ] as const) {
    it(`rejects with ${what}`, async () => {
      server.on("request", (_, response) => response.writeHead(status).end(body));
      const client = await connectToPods({ cwd: folder.path() }, { kubeconfig: "kubeconfig" });
      expect(await client.list("a", "").catch((error: Error) => error.message)).to.equal(expected);
    });
  }

  it("uses the same cluster and user as kubectl if KUBECONFIG has several files", async () => {
    const api = createHttpsServer(issuePair(createCa("CA"), "API server"), ({ headers }, response) => {
      response.setHeader("Content-Type", "application/json");
      response.end(JSON.stringify({ items: [{ metadata: { name: headers.authorization } }] }));
    });
    await once(api.listen(0, "127.0.0.1"), "listening");
    const { port } = api.address() as AddressInfo;
    const createConfig = (name: string, user: object) =>
      JSON.stringify({
        clusters: [{ name, cluster: { server: `https://127.0.0.1:${port}`, "insecure-skip-tls-verify": true } }],
        contexts: [{ name, context: { cluster: name, user: name } }],
        users: [{ name, user }],
        "current-context": name,
      });
    await folder.write("token", "first");
    await folder.write("first", createConfig("first", { tokenFile: "token" }));
    await folder.write("second", createConfig("second", { token: "second" }));
    const { KUBECONFIG } = process.env;
    process.env["KUBECONFIG"] = ["first", "second"].map((file) => join(folder.path(), file)).join(delimiter);
    try {
      const client = await connectToPods({ cwd: folder.path() }, {});
      const [pod] = await client.list("a", "");
      expect(pod?.metadata?.name).to.equal("Bearer first");
    } finally {
      if (KUBECONFIG === undefined) delete process.env["KUBECONFIG"];
      else process.env["KUBECONFIG"] = KUBECONFIG;
      api.close();
    }
  });

  const notRespondingError = "the Pod is not responding";

  it("gives up on a port forward or a log if the kubelet never responds", async () => {
    const silent = createTcpServer((socket) => socket.on("error", () => {}).resume());
    await once(silent.listen(0, "127.0.0.1"), "listening");
    await writeKubeconfig("silent", silent.address() as AddressInfo);
    const client = await connectToPods({ cwd: folder.path() }, { kubeconfig: "silent" }, 100);
    const containers = [{ name: "a", ports: [{ name: "https", containerPort: 8443 }] }];
    const pod = { metadata: { name: "a", namespace: "b" }, spec: { containers } };
    const calls = [client.get(pod, "https", "readyz"), client.connect(pod, 8400), client.readLog(pod)];
    const messages = await Promise.all(calls.map((call) => call.catch((error: Error) => error.message)));
    silent.close();
    expect(messages).to.deep.equal([notRespondingError, notRespondingError, notRespondingError]);
  });

  // The text is from containerd.
  const refused =
    'error forwarding port 8443 to pod 5f1c, uid : failed to execute portforward in network namespace "/var/run/netns/cni-1": failed to connect to localhost:8443 inside namespace "5f1c", IPv4: dial tcp4 127.0.0.1:8443: connect: connection refused IPv6 dial tcp6: address localhost: no suitable address found';
  // The first byte is the channel: 0 for data, 1 for errors. The first message of a channel is the port.
  for (const [name, what, messages, error] of [
    ["https", "accepts the connection, and sends nothing", [], notRespondingError],
    ["metrics", "accepts the connection, and sends nothing", [], notRespondingError],
    [
      "metrics",
      "sends only a part of the response",
      ["\0ab", "\0HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\na"],
      notRespondingError,
    ],
    [
      "https",
      "refuses the connection",
      ["\u0001ab", `\u0001${refused}`],
      "port 8443 of the Pod refused the connection",
    ],
  ] as const) {
    it(`rejects a GET if port ${name} ${what}`, async () => {
      const options = { kubeconfig: "kubeconfig" };
      const client = await connectToPods({ cwd: folder.path() }, options, 100);
      const containers = [{ name: "a", ports: [{ name, containerPort: 8443 }] }];
      const pod = { metadata: { name: "a", namespace: "b" }, spec: { containers } };
      mock.timers.enable({ apis: ["setTimeout"] });
      const connected = once(sockets, "connection");
      const failed = client.get(pod, name, "readyz").catch((cause: Error) => cause.message);
      const [socket] = (await connected) as [WebSocket];
      await once(socket, "message");
      const closed = once(socket, "close");
      for (const message of messages) socket.send(Buffer.from(message));
      if (error === notRespondingError) {
        // The pong shows that the client has received the messages.
        socket.ping();
        await once(socket, "pong");
        mock.timers.tick(100);
      }
      expect(await failed).to.equal(error);
      await closed;
    });
  }
});
