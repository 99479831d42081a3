import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, utimesSync } from "node:fs";
import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { join } from "node:path";
import { mock } from "node:test";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { ensureDevelopmentCertificate } from "@gatewright/core/tls";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createTemporaryFolder, type TemporaryFolder } from "../../test/control-plane/folders.ts";
import { controlPlaneVersions, findControlPlane } from "./find-control-plane.ts";
import { getPlatform } from "./platform.ts";

const sha256 = (content: string | Buffer) => createHash("sha256").update(content).digest("hex");

(process.platform === "linux" ? describe : describe.skip)("the download of the official releases (Linux only)", () => {
  let folder: TemporaryFolder;
  let server: Server;
  /** The content by path. */
  let files: Map<string, string | Buffer>;
  /** Each of these handles one request for kubectl, instead of the mirror. */
  let faults: RequestListener[];
  const serveFile: RequestListener = (request, response) => {
    const fault = request.url?.endsWith("/kubectl") ? faults.shift() : undefined;
    if (fault) return fault(request, response);
    const content = files.get(request.url ?? "");
    response.statusCode = content === undefined ? 404 : 200;
    response.end(content);
  };
  const lines: string[] = [];
  const options = () => {
    const { port } = server.address() as AddressInfo;
    const at = `http://127.0.0.1:${port}`;
    return {
      env: { HOME: folder.path },
      log: (line: string) => void lines.push(line),
      releases: { kubernetes: `${at}/kubernetes`, etcd: `${at}/etcd` },
    };
  };

  beforeEach(async () => {
    folder = createTemporaryFolder();
    lines.length = 0;
    const { kubernetes, etcd } = controlPlaneVersions;
    const { os, arch } = getPlatform();
    files = new Map();
    faults = [];
    for (const name of ["kube-apiserver", "kube-controller-manager", "kubectl"]) {
      const path = `/kubernetes/v${kubernetes}/bin/${os}/${arch}/${name}`;
      files.set(path, `#!/bin/sh\necho ${name}\n`);
      files.set(`${path}.sha256`, sha256(`#!/bin/sh\necho ${name}\n`));
    }
    const release = `etcd-v${etcd}-${os}-${arch}`;
    folder.executable(`${release}/etcd`, "#!/bin/sh\necho etcd\n");
    folder.executable(`${release}/etcdctl`);
    const tar = execFileSync("tar", ["-czf", "-", "-C", folder.path, release]);
    files.set(`/etcd/v${etcd}/${release}.tar.gz`, tar);
    files.set(`/etcd/v${etcd}/SHA256SUMS`, `${sha256("other")}  other.tar.gz\n${sha256(tar)}  ${release}.tar.gz\n`);
    server = createServer(serveFile).listen(0, "127.0.0.1");
    await once(server, "listening");
  });
  afterEach(() => {
    mock.reset();
    server.closeAllConnections();
    server.close();
    folder.remove();
  });

  const getError = (overrides = {}) =>
    findControlPlane({ ...options(), ...overrides }).then(
      () => "no error",
      (error: Error) => error.message,
    );

  it("downloads the binaries only once", async () => {
    const found = await findControlPlane(options());
    for (const [name, file] of [
      ["etcd", found.etcd],
      ["kube-apiserver", found.kubeApiserver],
      ["kubectl", found.kubectl],
      ["kube-controller-manager", found.kubeControllerManager ?? ""],
    ] as const) {
      expect(execFileSync(file, { encoding: "utf8" })).to.equal(`${name}\n`);
    }
    expect(lines[0]).to.match(/^Downloading Kubernetes .*about 300 MB, first run only/);
    files.clear();
    expect(await findControlPlane(options())).to.deep.equal(found);
  });

  it("leaves the cache empty if a checksum differs", async () => {
    const [path = ""] = [...files.keys()].filter((file) => file.endsWith("/kubectl"));
    files.set(path, "changed");
    expect(await getError()).to.include(`${sha256("changed")}, but the published`);
    const cache = join(folder.path, ".cache/gatewright/control-plane");
    expect(readdirSync(cache)).to.deep.equal([]);
  });

  it("reports why a download failed, and retries only after an hour", async () => {
    const published = files;
    files = new Map();
    const message = await getError();
    expect(message).to.match(/the download failed \(.*: 404 Not Found\)/);
    const failures = join(folder.path, ".cache/gatewright/failed-downloads");
    expect(message).to.include(failures);
    files = published;
    expect(await getError()).to.equal(message);
    const past = new Date(Date.now() - 3_700_000);
    for (const name of readdirSync(failures)) utimesSync(join(failures, name), past, past);
    expect(await getError()).to.equal("no error");
  });

  const dropAtOnce: RequestListener = ({ socket }) => void socket.destroy();
  const dropInBody: RequestListener = ({ socket }, response) => {
    response.writeHead(200, { "content-length": 100 }).write("partial", () => socket.destroy());
  };

  it("retries a file twice after a dropped connection", async () => {
    faults = [dropAtOnce, dropInBody];
    expect(readFileSync((await findControlPlane(options())).kubectl, "utf8")).to.equal("#!/bin/sh\necho kubectl\n");
  });

  const permanentFaults: Record<string, RequestListener[]> = {
    "other side closed": [dropAtOnce, dropInBody, dropAtOnce],
    "403 Forbidden": [(_, response) => void response.writeHead(403).end()],
    "but the published checksum": [(_, response) => void response.end("changed")],
  };
  for (const [text, handlers] of Object.entries(permanentFaults)) {
    it(`gives up after "${text}", although the next attempt would succeed`, async () => {
      faults = [...handlers];
      expect(await getError()).to.include(text);
    });
  }

  it("doesn't retry a DNS error", async () => {
    const cause = Object.assign(new Error("getaddrinfo EAI_AGAIN"), { code: "EAI_AGAIN" });
    const fetch = mock.method(globalThis, "fetch", () => Promise.reject(new TypeError("fetch failed", { cause })));
    expect(await getError()).to.include("EAI_AGAIN");
    expect(fetch.mock.callCount()).to.equal(1);
  });

  it("waits 15 s for a response, and doesn't retry after that", async () => {
    const timers = mock.method(globalThis, "setTimeout");
    faults = [() => timers.mock.calls.findLast((call) => call.arguments[1] === 15_000)?.arguments[0]?.()];
    expect(await getError()).to.include("kubectl: no response in 15 s");
  });

  describe("with HTTPS_PROXY", () => {
    // Only the proxy can reach this host.
    const releases = { kubernetes: "https://mirror.invalid/kubernetes", etcd: "https://mirror.invalid/etcd" };
    const defaultCas = getCACertificates();
    let tunnels: Socket[];
    let tunnelsToDrop: number;
    const viaProxy = (password: string, env = {}) => {
      const HTTPS_PROXY = `http://alice:${password}@127.0.0.1:${(server.address() as AddressInfo).port}`;
      return { releases, env: { HOME: folder.path, HTTPS_PROXY, ...env } };
    };

    beforeEach(async () => {
      const tls = await ensureDevelopmentCertificate({ folder: join(folder.path, "tls"), hosts: ["mirror.invalid"] });
      setDefaultCACertificates([readFileSync(tls.caFile, "utf8")]);
      const mirror = createHttpsServer({ cert: readFileSync(tls.certFile), key: readFileSync(tls.keyFile) }, serveFile);
      tunnels = [];
      tunnelsToDrop = 0;
      server.on("connect", ({ headers }, socket: Socket) => {
        tunnels.push(socket.on("error", () => {}));
        if (tunnelsToDrop-- > 0) {
          socket.destroy();
        } else if (headers["proxy-authorization"] === `Basic ${btoa("alice:s3cr@t")}`) {
          socket.write("HTTP/1.1 200 OK\r\n\r\n");
          mirror.emit("connection", socket);
        } else {
          socket.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
        }
      });
    });
    afterEach(() => {
      setDefaultCACertificates(defaultCas);
      for (const socket of tunnels) socket.destroy();
    });

    it("downloads through the proxy, and retries if the proxy or the mirror drops a connection", async () => {
      tunnelsToDrop = 1;
      faults = [dropInBody];
      expect(await getError(viaProxy("s3cr%40t"))).to.equal("no error");
    });

    it("gives up if the proxy drops every connection", async () => {
      tunnelsToDrop = Infinity;
      expect(await getError(viaProxy("s3cr%40t"))).to.include("through the proxy");
      expect(tunnels).to.have.length(3);
    });

    it("chooses the proxy again after a redirect", async () => {
      faults = [
        ({ url }, response) => void response.writeHead(302, { location: `https://mirror.invalid${url}` }).end(),
      ];
      expect(await getError({ env: viaProxy("s3cr%40t").env })).to.equal("no error");
      expect(tunnels).to.have.length(1);
    });

    it("connects directly to a host in NO_PROXY, and forgets that failure when the variables change", async () => {
      mock.method(globalThis, "fetch", () => Promise.reject(new Error("no direct access")));
      expect(await getError(viaProxy("s3cr%40t", { NO_PROXY: ".invalid" }))).to.include("no direct access");
      expect(tunnels).to.deep.equal([]);
      expect(await getError(viaProxy("s3cr%40t"))).to.equal("no error");
    });

    it("keeps the password out of the error, the log and the cache, even if conda prints it", async () => {
      folder.executable("bin/conda", '#!/bin/sh\necho "error: cannot use $HTTPS_PROXY" >&2\nexit 1\n');
      const message = await getError(viaProxy("hunter2", { PATH: join(folder.path, "bin") }));
      expect(message).to.match(/through the proxy 127\.0\.0\.1:\d+: .*407/);
      expect(lines.join()).to.include("cannot use http://127.0.0.1");
      const failures = join(folder.path, ".cache/gatewright/failed-downloads");
      const cached = readdirSync(failures).map((name) => readFileSync(join(failures, name), "utf8"));
      expect([message, ...lines, ...cached].join()).not.to.include("hunter2");
    });

    it("keeps the password out of the error if a slash in it makes it look like a port", async () => {
      expect(await getError(viaProxy("12345/x")))
        .to.include("through the proxy 127.0.0.1:")
        .and.not.include("alice:12345");
    });

    it("leaves the process's own fetch with its built-in dispatcher, even before its first use", () => {
      const script = `
        const { fetchFile } = await import(${JSON.stringify(import.meta.resolve("./fetch-file.ts"))});
        await fetchFile("https://mirror.invalid", { env: { HTTPS_PROXY: "127.0.0.1:1" } }).catch(() => {});
        const undici = await import(${JSON.stringify(import.meta.resolve("undici"))});
        process.stdout.write(String(globalThis[Symbol.for("undici.globalDispatcher.1")] instanceof undici.Dispatcher));`;
      expect(execFileSync(process.execPath, ["--input-type=module", "-e", script], { encoding: "utf8" })).to.equal(
        "false",
      );
    });

    it("leaves the dispatcher of the process's own fetch alone", () => {
      const script = `
        const { fetchFile } = await import(${JSON.stringify(import.meta.resolve("./fetch-file.ts"))});
        const key = Symbol.for("undici.globalDispatcher.1");
        const own = (globalThis[key] = { dispatch() {} });
        await fetchFile("https://mirror.invalid", { env: { HTTPS_PROXY: "127.0.0.1:1" } }).catch(() => {});
        process.stdout.write(String(globalThis[key] === own));`;
      expect(execFileSync(process.execPath, ["--input-type=module", "-e", script], { encoding: "utf8" })).to.equal(
        "true",
      );
    });
  });
});
