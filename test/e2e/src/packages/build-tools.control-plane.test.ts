import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { basename, join, resolve } from "node:path";
import { json } from "node:stream/consumers";
import type { AdmissionRequest } from "@gatewright/core";
import { type EtcdCluster, startEtcd } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { creates, deletes } from "@gatewright/testing";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { readDocumentedFile } from "../documented-file.ts";
import { createEmptyProject, type PackedProject, registry } from "./packed-project.ts";

const PAGE = "docs/guides/existing-project.md";
const snippets = findSnippets(PAGE, readFileSync(PAGE, "utf8"));
const commands = snippets
  .filter(({ language }) => language === "sh")
  .flatMap(({ code }) => code.trim().split(/(?<!\\)\n/));

function findCommand(part: string): string {
  const found = commands.filter((command) => command.includes(part));
  expect(found, `commands with "${part}" in ${PAGE}`).to.have.length(1);
  return found.join();
}

/** The packages that a NestJS project already has. */
const NEST_PACKAGES = [
  "@nestjs/common@12",
  "@nestjs/core@12",
  "@nestjs/platform-express@12",
  "@types/node@26",
  "typescript@5.8",
];

/** The settings that a NestJS project typically has. */
const NEST_TSCONFIG = {
  compilerOptions: {
    module: "nodenext",
    target: "es2023",
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    skipLibCheck: true,
    strict: true,
    outDir: "dist",
  },
  files: ["app.ts"],
};

/** The files of the page, and those that it takes from other guides. */
const FILES = {
  "app.ts": readDocumentedFile(PAGE, "app.ts"),
  "jest.config.json": readDocumentedFile(PAGE, "jest.config.json"),
  "tsconfig.json": JSON.stringify(NEST_TSCONFIG),
  "no-host-network.ts": readDocumentedFile("docs/guides/serve.md", "no-host-network.ts"),
  "main.ts": readDocumentedFile("docs/guides/serve.md", "main.ts").replace("await serve({", "void serve({ port: 0,"),
  "services.ts": readDocumentedFile("docs/guides/test.md", "plugins/services.ts"),
  "services.test.ts": readDocumentedFile("docs/guides/test.md", "plugins/services.test.ts"),
};

const NAMESPACE = "build-tools";

const createPod = (name: string, spec: object = {}) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: NAMESPACE },
  spec: { containers: [{ name: "web", image: "127.0.0.1:1/shop/web" }], ...spec },
});

/** Returns a `main.ts` that uses every package that can run in a server. Each plugin has its own webhook. */
function generateFullServerSource(etcd: EtcdCluster): string {
  const { exports } = JSON.parse(readFileSync("extras/policies/package.json", "utf8"));
  const policies = Object.keys(exports).filter((name) => name !== "./package.json");
  const members = Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint]));
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signedBy = [{ publicKey: publicKey.export({ type: "spki", format: "pem" }) }];
  return `
    import { serve } from "@gatewright/core";
    import { withInspector } from "@gatewright/inspector";
    import etcdGuard from "@gatewright/plugin-etcd-leader-guard";
    import signatures from "@gatewright/plugin-image-signatures";
    import quota from "@gatewright/plugin-namespace-quota";
    import tenancy from "@gatewright/plugin-namespace-tenancy";
    import nonroot from "@gatewright/plugin-run-as-nonroot";
    import noLatestTag from "@gatewright/policies/no-latest-tag";
    import { defineConfig } from "@gatewright/server";
    ${policies.map((name) => `import "@gatewright/policies${name.slice(1)}";`).join("\n")}

    const clusters = [{ name: "main", namespace: "${NAMESPACE}", members: ${JSON.stringify(members)} }];
    const rules = [{ images: ["127.0.0.1:1/shop"], signedBy: ${JSON.stringify(signedBy)} }];
    void serve(withInspector(defineConfig({
      port: Number(process.env.PORT),
      cluster: {},
      webhooks: {
        "etcd.example.com": { plugins: [etcdGuard({ clusters })] },
        "signatures.example.com": { plugins: [signatures({ rules })] },
        "quota.example.com": { plugins: [quota({ rules: [{ quota: { pods: 1 } }] })] },
        "tenancy.example.com": { plugins: [tenancy({ allowedNames: ["*"], administrators: ["group:system:masters"] })] },
        "nonroot.example.com": { plugins: [nonroot()] },
        "tags.example.com": { plugins: [noLatestTag()] },
      },
    }), 0));`;
}

describe(`${PAGE}, with the packed packages`, () => {
  let plane: ControlPlane;
  let project: PackedProject;
  let etcd: EtcdCluster;
  let child: ChildProcess | undefined;

  const runShell = (command: string, folder = ".") => project.expectRun("sh", "-c", `cd ${folder} && ${command}`);

  /** Writes files of the page into a folder of the project, which shares the project's `node_modules`. */
  function writeRecipe(folder: string, type: "module" | "commonjs", files: (keyof typeof FILES)[]): string {
    const path = join(project.folder, folder);
    mkdirSync(path, { recursive: true });
    writeFileSync(join(path, "package.json"), JSON.stringify({ type }));
    for (const file of ["no-host-network.ts", ...files] as const) writeFileSync(join(path, file), FILES[file]);
    return path;
  }

  /** Starts a process, and waits until it prints its URL. Rejects with the output if the process exits. */
  async function start(cwd: string, file: string) {
    const env = { ...project.env, PORT: "0", KUBECONFIG: plane.kubeconfig };
    const started = spawn(process.execPath, [file], { cwd, env });
    child = started;
    let output = "";
    const port = await new Promise<string>((onListening, reject) => {
      for (const stream of [started.stdout, started.stderr]) {
        stream.on("data", (text) => {
          output += text;
          const [, printedPort] = /(?:"url":"|Listening on )https:[^"\s]+:(\d+)["\n]/.exec(output) ?? [];
          if (printedPort !== undefined) onListening(printedPort);
        });
      }
      started.once("close", () => reject(new Error(output)));
    });
    async function review(path: string, admission: AdmissionRequest) {
      const call = request(`https://127.0.0.1:${port}/${path}`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        rejectUnauthorized: false,
        agent: false,
      });
      const apiVersion = "admission.k8s.io/v1";
      call.end(JSON.stringify({ apiVersion, kind: "AdmissionReview", request: admission }));
      const [response] = (await once(call, "response")) as [IncomingMessage];
      const body = (await json(response)) as {
        response?: { allowed: boolean; patch?: string; status?: { message: string } };
      };
      expect(response.statusCode, JSON.stringify(body)).to.equal(200);
      return body.response;
    }
    return { output, review };
  }

  async function expectHostNetworkDenied({ review }: Awaited<ReturnType<typeof start>>) {
    const path = "validate/pods.example.com";
    expect(await review(path, creates(createPod("web")))).to.include({ allowed: true });
    const denied = await review(path, creates(createPod("web", { hostNetwork: true })));
    expect(denied?.status?.message).to.include("host network is not allowed");
  }

  before(async () => {
    project = createEmptyProject();
    writeFileSync(join(project.folder, "package.json"), "{}");
    const tools = commands.flatMap((command) => /^npm install --save-dev (.*)/.exec(command)?.[1]?.split(" ") ?? []);
    // npm's cache is by URL, so it has nothing for the test's registry with its random port.
    project.env["npm_config_registry"] = process.env["npm_config_registry"];
    project.env["npm_config_prefer_offline"] = "true";
    const tarballs = registry.tarballs.map((tarball) => resolve(tarball));
    await project.expectRun("npm", "install", ...tarballs, ...NEST_PACKAGES, ...tools);

    plane = await useControlPlane(import.meta.filename);
    etcd = await startEtcd({ members: 3 });
    const kubectl = async (args: string[], input?: object) => {
      const options = input && { input };
      const result = await plane.kubectl([`--namespace=${NAMESPACE}`, ...args], options);
      expect(result.exitCode, result.stderr).to.equal(0);
    };
    await kubectl(["create", "namespace", NAMESPACE]);
    await kubectl(["create", "serviceaccount", "etcd"]);
    const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
    for (const { name } of etcd.members) {
      await kubectl(["create", "-f-"], createPod(name, { serviceAccountName: "etcd" }));
      await kubectl(["patch", "pod", name, "--subresource=status", "-p", JSON.stringify({ status })]);
    }
  });
  afterEach(async () => {
    if (child?.kill("SIGKILL")) await once(child, "close");
    child = undefined;
  });
  after(async () => {
    await etcd?.stop();
    project?.remove();
  });

  for (const bundle of ["dist/main.cjs", "dist/main.mjs"]) {
    describe(`esbuild's ${bundle}`, () => {
      const file = basename(bundle);

      /** Bundles the page's server or `main`, and returns a folder outside of the project with only the bundle. */
      async function build(main?: string, command = findCommand(bundle)): Promise<string> {
        const source = writeRecipe("esbuild", "module", ["main.ts"]);
        if (main !== undefined) writeFileSync(join(source, "main.ts"), main);
        expect(await runShell(command, "esbuild")).not.to.include("WARNING");
        const target = join(project.folder, "../deployed");
        rmSync(target, { recursive: true, force: true });
        cpSync(join(source, bundle), join(target, file));
        return target;
      }

      it("reviews requests without node_modules", async () => {
        await expectHostNetworkDenied(await start(await build(), file));
      });

      it("runs the plugins and the inspector, with an API server and etcd", async () => {
        const folder = await build(generateFullServerSource(etcd));
        mkdirSync(join(folder, "node_modules"));
        symlinkSync(join(project.folder, "node_modules/etcd3"), join(folder, "node_modules/etcd3"));
        const { output, review } = await start(folder, file);

        const leader = createPod((await etcd.leader()).name);
        const deletion = await review("validate/etcd.example.com", deletes(leader));
        expect(deletion?.status?.message).to.match(/First transfer the leadership to etcd-\d/);
        const pod = creates(createPod("web"));
        const unverified = await review("mutate/signatures.example.com", pod);
        expect(unverified?.status?.message).to.match(/cannot check.*127\.0\.0\.1:1/);
        expect(await review("mutate/nonroot.example.com", pod)).to.have.property("patch");
        expect(await review("validate/tags.example.com", pod)).to.include({ allowed: false });

        const [, port] = /"inspectorPort":(\d+)/.exec(output) ?? [];
        const script = await fetch(`http://127.0.0.1:${port}/main.js`);
        expect(script.status).to.equal(200);
        expect(await script.text()).to.include("/events");
      });

      it("fails to start if etcd3 is bundled, and names the esbuild flag that excludes it", async () => {
        const command = findCommand(bundle).replace("--external:etcd3", "");
        const folder = await build(generateFullServerSource(etcd), command);
        const error = await start(folder, file).catch((reason: Error) => reason.message);
        expect(error).to.match(/cannot load the package etcd3.*--external:etcd3/);
      });
    });
  }

  it("reviews requests in a NestJS application with CommonJS", async () => {
    const folder = writeRecipe("nest", "commonjs", ["app.ts", "tsconfig.json"]);
    await runShell("npx tsc", "nest");
    expect(readFileSync(join(folder, "dist/app.js"), "utf8")).to.include('require("@gatewright/core")');
    // A server without the option `tls` writes a certificate for this machine.
    const script = `
      const plugins = [require("./dist/no-host-network.js").default()];
      const options = { port: 0, webhooks: { "pods.example.com": { plugins } } };
      require("@gatewright/core").createServer(options).then(() => process.exit());`;
    await runShell(`node -e '${script}' && cp .gatewright/tls.* .`, "nest");
    await expectHostNetworkDenied(await start(folder, "dist/app.js"));
  });

  it("keeps the types of cluster reads with the oldest supported TypeScript and skipLibCheck", async () => {
    const { typeScriptVersion } = JSON.parse(readFileSync("packages/core/package.json", "utf8"));
    expect(readFileSync(PAGE, "utf8")).to.include(`| \`commonjs\` | ${typeScriptVersion} or later |`);
    const source = `
      import { definePlugin } from "@gatewright/core";
      export default definePlugin({
        name: "reader",
        reads: { "v1/namespaces": ({ metadata }) => ({ team: metadata.labels?.["team"] }) },
        validate: {
          on: { "v1/pods": ["CREATE"] },
          async handle({ namespace }, { cluster, deny }) {
            const kept = await cluster.get("v1/namespaces", namespace);
            // @ts-expect-error: the plugin keeps no such field
            deny(kept?.tier);
            deny(kept?.team ?? "");
          },
        },
      });`;
    writeFileSync(join(writeRecipe("oldest", "commonjs", []), "reader.ts"), source);
    const options = "--noEmit --strict --skipLibCheck --module commonjs --target es2022 --types node";
    await runShell(`npx --yes --package typescript@${typeScriptVersion} tsc ${options} *.ts`, "oldest");
  });

  it("runs PluginTester in vitest", async () => {
    writeRecipe("vitest", "module", ["services.ts", "services.test.ts"]);
    const output = await runShell(`NO_COLOR=1 ${findCommand("npx vitest")}`, "vitest");
    expect(output).to.match(/Tests +6 passed/);
  });

  for (const version of [30, 29]) {
    it(`runs PluginTester in Jest ${version}, in projects of both module formats`, async () => {
      if (version === 29) await project.expectRun("npm", "install", "jest@29");
      expect(await runShell("npx jest --version")).to.match(new RegExp(`^${version}\\.`));
      for (const type of ["module", "commonjs"] as const) {
        writeRecipe("jest", type, ["services.ts", "services.test.ts", "jest.config.json"]);
        expect(await runShell(findCommand("npx jest"), "jest")).to.match(/Tests: +6 passed/);
      }
    });
  }
});
