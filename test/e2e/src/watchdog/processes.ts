import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { creates } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before } from "mocha";

// Texts that the tests look for in a response or in the log.
export const ALLOWED = '"allowed":true';
export const TIMEOUT = "GW_PLUGIN_TIMEOUT";
export const BLOCKED = "plugin code blocked the event loop";

/** A user who sends requests for many namespaces. */
export const CONTROLLER = "system:serviceaccount:kube-system:replicaset-controller";

interface StartServerOptions {
  /** @default "server-process.ts" */
  script?: string;
  /** Options of Node.js. */
  flags?: readonly string[];
  /** Arguments of the script. They follow the folder for its certificate. */
  args?: readonly string[];
  env?: NodeJS.ProcessEnv;
}

/** Returns functions that start the scripts of this folder. Their processes are killed after each test. */
export function useProcesses() {
  let folder: string;
  const children: ChildProcess[] = [];
  const killAll = (): void => {
    for (const child of children.splice(0)) child.kill("SIGKILL");
  };
  before(async () => (folder = await mkdtemp(join(tmpdir(), "gatewright-watchdog-"))));
  after(() => rm(folder, { recursive: true }));
  afterEach(killAll);

  function startProcess(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const child = spawn(process.execPath, args, { cwd: import.meta.dirname, env: { ...process.env, ...env } });
    children.push(child);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
    }
    return {
      child,
      exited: once(child, "exit"),
      /** Shuts the process down, and returns its complete output. While a server runs, lines can be in transit. */
      async stopAndReadOutput(): Promise<string> {
        const closed = once(child, "close");
        expect(child.kill("SIGTERM"), `the process is still running. Its output:\n${output}`).to.equal(true);
        // The logger is only flushed if the process exits by itself.
        expect(await closed, output).to.deep.equal([0, null]);
        return output;
      },
      async waitForOutput(pattern: RegExp): Promise<RegExpExecArray> {
        const hasMatchedOrExited = () => pattern.test(output) || child.stdout.closed;
        await waitUntil(hasMatchedOrExited, { what: String(pattern), timeoutMs: 100_000 });
        expect(output).to.match(pattern);
        return pattern.exec(output) as RegExpExecArray;
      },
    };
  }

  /** Starts a server, and waits until it logs its URL. Returns the process together with a client for it. */
  async function startServer({
    script = "server-process.ts",
    flags = [],
    args = [],
    env = {},
  }: StartServerOptions = {}) {
    const started = startProcess([...flags, script, folder, ...args], env);
    const [, url] = await started.waitForOutput(/"url":"(https.*?)"/);
    return { ...started, ...createClient(url ?? "") };
  }

  return { startProcess, startServer, killAll };
}

function createClient(url: string) {
  const call = async (method: string, path: string, body?: object) => {
    const headers = { "content-type": "application/json" };
    const options = { method, headers, rejectUnauthorized: false, agent: false };
    const [response] = await once(request(url + path, options).end(JSON.stringify(body)), "response");
    return { status: response.statusCode as number, body: await text(response) };
  };
  const post = async (path: string, body: object) => (await call("POST", path, body)).body;
  /** Sends a review of a ConfigMap that has the fields of `content`, and returns the body of the response. */
  const review = (path: string, content: object, username: string, namespace = "shop", { isUpdate = false } = {}) => {
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, ...content };
    const update = isUpdate && { operation: "UPDATE", oldObject: object };
    const admissionRequest = { ...creates(object), ...update, namespace, userInfo: { username } };
    return post(path, { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: admissionRequest });
  };
  /** Makes a webhook's plugins run one of the actions in server-process.ts. */
  const send = (webhook: string, action: string, user = "alice", namespace?: string) =>
    review(`/validate/${webhook}.example.com`, { data: { do: action } }, user, namespace);
  /** Returns the status and the body of the liveness probe, such as `200 ok`. */
  const probe = async () => {
    const { status, body } = await call("GET", "/healthz");
    return `${status} ${body}`;
  };
  return { url: new URL(url), call, post, review, send, probe };
}
