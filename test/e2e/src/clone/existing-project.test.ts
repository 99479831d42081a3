// Follows serve.md with the differences of the guide, in handwritten projects. `gatewright register` needs Pods, so only
// cluster/journey.ts runs it.
import { once } from "node:events";
import * as fs from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { delimiter, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { creates } from "@gatewright/testing";
import { type ControlPlane, findControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { writeKubeconfig } from "../../../../packages/kubernetes/test/kubeconfig.ts";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { deployWithoutNodes } from "../deploy-without-nodes.ts";
import { readDocumentedFile } from "../documented-file.ts";
import { buildImage } from "./build-image.ts";
import { commonJsPackage, esmWorkspace, getTierPlugin, type HandwrittenProject } from "./handwritten-projects.ts";
import { MANAGERS, type ManagerName, UsersMachine, writeFiles } from "./users-machine.ts";

const PAGE = "docs/guides/existing-project.md";
/** The blocks of the guide, and then those of the page whose differences it lists. */
const snippets = [PAGE, "docs/guides/serve.md"].flatMap((page) => findSnippets(page, fs.readFileSync(page, "utf8")));

/** The name and the namespace of the guide's installation. */
const NAME = "my-webhook";
const NAMESPACE = `${NAME}-system`;

const PACKAGES = "@gatewright/core @gatewright/server @gatewright/testing gatewright";

const findBlock = (part: string) =>
  snippets.find(({ code }) => code.includes(part))?.code ?? expect.fail(`${PAGE} has no block with "${part}"`);

const findLine = (start: string) =>
  findBlock(start)
    .split("\n")
    .find((line) => line.startsWith(start)) ?? expect.fail(`no line starts with "${start}"`);

function replace(source: string, part: string | RegExp, replacement: string): string {
  const result = source.replace(part, replacement);
  expect(result, `${PAGE} no longer has ${part}`).not.to.equal(source);
  return result;
}

/** Returns the source files of both pages in the project's style, plus a plugin that uses the project's own code. */
function getSources(project: HandwrittenProject): Record<string, string> {
  const sources: Record<string, string> = { "src/paid-tier.ts": getTierPlugin(project) };
  const blocks = snippets.filter(({ language }) => language === "ts").map(({ code }) => code);
  for (const code of [...blocks, readDocumentedFile("docs/guides/test.md", "integration.test.ts")]) {
    const [, name = ""] = /^\/\/ (?:src\/)?(.+)/.exec(code) ?? [];
    const withPlugin =
      name === "gatewright.config.ts"
        ? `import paidTier from "./paid-tier.js";\n${replace(code, "noHostNetwork()", "$&, paidTier()")}`
        : code;
    // Compile the integration test, but don't start another control plane for each package manager.
    sources[`src/${name.replace("integration.test", "integration")}`] = withPlugin
      .replaceAll(/\.[jt]s";/g, `${project.extension}";`)
      .replaceAll(/^await /gm, project === commonJsPackage ? "void " : "await ");
  }
  return sources;
}

function getDockerfile(manager: ManagerName, { member }: HandwrittenProject): string {
  const entryPoint = findBlock("ENTRYPOINT").replace("/app/dist", join("/app", member, "dist"));
  const lines = manager.startsWith("pnpm")
    ? findBlock("# pnpm").replace("pnpm@12", MANAGERS[manager].package)
    : findBlock(`# ${manager}`);
  return replace(replace(findBlock("FROM node"), /^RUN .*\n/m, lines), /^ENTRYPOINT .*\n/m, entryPoint);
}

for (const [manager, project] of [
  ["pnpm 12", esmWorkspace],
  ["pnpm 10", esmWorkspace],
  ["npm", esmWorkspace],
  ["Yarn 1", commonJsPackage],
  ["Yarn 4", commonJsPackage],
] as const) {
  // Each test continues where the previous one stopped.
  describe(`${PAGE}, with ${manager} in ${project.title}`, () => {
    const { command } = MANAGERS[manager];
    let machine: UsersMachine;
    let member: string;
    let plane: ControlPlane;

    before(async () => {
      machine = new UsersMachine();
      member = join(machine.repository, project.member);
      plane = await useControlPlane(`${import.meta.filename} ${manager}`);
      const { kubectl } = await findControlPlane();
      machine.env["PATH"] += `${delimiter}${dirname(kubectl)}`;
      await machine.installManager(manager);
      writeFiles(machine.repository, project.getFiles(command));
      await machine.sh(`${command} install`);
    });
    after(() => machine.remove());

    it("installs the packages", async () => {
      // until-release
      expect(findLine("npm run vendor")).to.equal(`npm run vendor -- ../my-app ${PACKAGES}`);
      /* after-release
       */
      await machine.expectVendor(`${project.member} ${PACKAGES}`);
    });

    it("builds and tests the plugin with the project's own scripts", async () => {
      const manifest = JSON.parse(machine.read(join(project.member, "package.json")));
      Object.assign(manifest.scripts, JSON.parse(findBlock('"scripts"')).scripts);
      writeFiles(member, { ...getSources(project), "package.json": manifest });
      await machine.sh(`${command} run build`, member);
      expect(await machine.sh(`${command} run test`, member)).to.match(/ pass 6$| 6 passing/m);
    });

    it("denies the guide's Pod in gatewright dev", async () => {
      // Other tests run at the same time, so the inspector's default port can be in use.
      const dev = machine.start(`${command} run webhook:dev ${command === "npm" ? "--" : ""} --port 0`, member);
      try {
        const [exportLine] = await dev.waitFor(/export KUBECONFIG=.*(?=\n)/);
        await dev.waitFor(/Inspector: http/);
        const { output } = await machine.start(`${exportLine}\n${findLine("kubectl run")}`, member).ended;
        expect(output).to.include("hostPID is not allowed");
      } finally {
        await dev.stop();
      }
    });

    it("deploys objects that the API server accepts", async () => {
      const deploy = deployWithoutNodes(`${command} run webhook:deploy`, command === "npm" ? "--" : "");
      const env = { KUBECONFIG: plane.kubeconfig };
      await machine.sh(`${findLine("export IMAGE")}\n${deploy}`, member, env);
      const { body } = await plane.request(`/apis/apps/v1/namespaces/${NAMESPACE}/deployments/${NAME}`);
      expect(body.spec.template.spec.containers[0].image).to.match(/:v\d+$/);
      const uninstall = await machine.start(`${command} run webhook:uninstall`, member, env).ended;
      // Without a terminal, it only lists the objects.
      expect(uninstall.output).to.include(`Deployment ${NAMESPACE}/${NAME}`).and.include("--yes");
    });

    it("builds an image without dev dependencies, whose server reviews requests", async () => {
      // There's no Pod here, so the server needs free ports, and a kubeconfig for its ServiceAccount.
      const config = machine.read(join(project.member, "src/gatewright.config.ts"));
      writeFiles(member, {
        // An earlier test has checked the types, which takes most of the build's time.
        "tsconfig.json": replace(
          machine.read(join(project.member, "tsconfig.json")),
          '"module"',
          '"noCheck": true, $&',
        ),
        "src/gatewright.config.ts": replace(
          config,
          "metrics: { port: 9090 }",
          "port: 0, cluster: { inCluster: false }",
        ),
      });
      writeFiles(machine.repository, {
        "webhook.Dockerfile": getDockerfile(manager, project),
        ".dockerignore": findBlock("**/.gatewright"),
      });
      fs.rmSync(join(member, "dist"), { recursive: true });
      const image = join(machine.home, "image");
      const main = await buildImage(machine.repository, image, (line) => machine.sh(line, image), "webhook.Dockerfile");
      // The image must not depend on anything outside itself.
      fs.rmSync(machine.repository, { recursive: true });
      const devTools = ["{.,packages/*}/node_modules/{gatewright,typescript}", "node_modules/.pnpm/gatewright@*"];
      expect(fs.globSync([...devTools, ".npmrc", ".yarnrc.yml"], { cwd: image })).to.deep.equal([]);

      const tokenPath = `/api/v1/namespaces/${NAMESPACE}/serviceaccounts/${NAME}/token`;
      const { token } = (await plane.request(tokenPath, { body: { spec: {} } })).body.status;
      const cluster = { server: plane.url, "certificate-authority": plane.caFile };
      const kubeconfig = await writeKubeconfig(machine.home, { cluster, user: { token }, namespace: NAMESPACE });
      const server = machine.start(`exec node ${main}`, image, { KUBECONFIG: kubeconfig, NODE_ENV: "production" });
      try {
        const [, port] = await server.waitFor(/"url":"[^"]+:(\d+)".*"msg":"listening"/);
        expect(await review(plane, Number(port), "paid")).to.include('"allowed":true');
        expect(await review(plane, Number(port), "free")).to.include("the tier must be paid");
      } finally {
        await server.stop("SIGKILL");
      }
    });
  });
}

/** Sends a Pod as the API server would, trusting only the CA that the server stored in its Secret. */
async function review(plane: ControlPlane, port: number, tier: string): Promise<string> {
  const secret = await plane.request(`/api/v1/namespaces/${NAMESPACE}/secrets/${NAME}-tls`);
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", labels: { tier } },
    spec: { containers: [{ name: "web", image: "nginx" }] },
  };
  const call = request(`https://127.0.0.1:${port}/validate/pods.example.com`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    ca: Buffer.from(secret.body.data["ca.crt"], "base64"),
    servername: `${NAME}.${NAMESPACE}.svc`,
    agent: false,
  }).end(JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: creates(pod) }));
  const [response] = (await once(call, "response")) as [IncomingMessage];
  return text(response);
}
