import type { ReviewReport } from "@gatewright/simulator/manifests";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  createPod,
  createServiceProject,
  type ProjectOptions,
  SCAN,
  useServices,
} from "../../test/review/service-project.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const FAILURE =
  'failed: service "scanner" cannot be reached (ECONNREFUSED); see the log, or review with a mock: --service scanner=FILE';

const pod = createPod("web");
const deployment = { ...pod, apiVersion: "apps/v1", kind: "Deployment", spec: { template: { spec: pod.spec } } };
const catching = (fallback = "") => `try { ${SCAN}; } catch { ${fallback} }`;
const createPods = (images: string[]) => images.map((image, index) => createPod(`web-${index}`, image));

describe("gatewright review with a service that fails", () => {
  const createFolder = useConfigFolders();
  const startService = useServices();

  async function run(objects: object[], project: ProjectOptions, args: string[]) {
    const stdin = objects.map((object) => JSON.stringify(object)).join("\n---\n");
    const terminal = createTestTerminal({ stdin, cwd: await createFolder(createServiceProject(project)) });
    const code = await runGatewright(["review", "-", ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }

  async function review(objects: object[], project: ProjectOptions, url?: string) {
    const { code, out, err } = await run(objects, project, [
      "-o",
      "json",
      ...(url ? ["--service", `scanner=${url}`] : []),
    ]);
    expect(out, err).not.to.equal("");
    const reviewed = (JSON.parse(out) as ReviewReport).objects;
    const messages = reviewed.flatMap((object) => object.messages.map(({ kind, message }) => `${kind}: ${message}`));
    return { code, err, results: reviewed.map(({ result }) => result), messages };
  }

  const projects: Record<string, ProjectOptions> = {
    "doesn't catch the error": {},
    "catches it and warns": { body: catching('context.warn("not scanned");') },
    "catches it and denies": { body: catching('context.deny("not scanned");') },
    "throws another error": { body: catching('throw new Error("not scanned");') },
    "catches it and never ends": { body: catching("await new Promise(() => {});") },
    "catches it with fetch": { body: 'await context.services.scanner.fetch("/").catch(() => {});' },
    "mutates in its fallback": { phase: "mutate", body: catching("request.object.spec.hostPID = true;") },
    "fails open": { body: catching(), webhook: { failurePolicy: "Ignore" } },
    "is in warn mode": { body: catching(), entry: { enforcement: "warn" } },
    "is a mutator in audit mode": { phase: "mutate", body: catching(), entry: { enforcement: "audit" } },
    "denies Pod templates": { body: catching(), entry: { podTemplates: "deny" } },
    "warns about Pod templates": { body: catching(), entry: { podTemplates: "warn" } },
  };
  for (const [name, project] of Object.entries(projects)) {
    it(`reports a Pod and a workload as unknown if the plugin ${name}`, async () => {
      const { code, results, messages } = await review([pod, deployment], project);
      expect(messages).to.deep.equal([`unknown: ${FAILURE}`, `unknown: ${FAILURE}`]);
      expect({ code, results }).to.deep.equal({ code: 1, results: ["unknown", "unknown"] });
    });
  }

  it("keeps a denial from before the failed call", async () => {
    const { results } = await review([pod], { body: `context.deny("no"); ${catching()}` });
    expect(results).to.deep.equal(["denied"]);
  });

  it("doesn't pass a workload whose denial couldn't be confirmed", async () => {
    let calls = 0;
    const { url } = await startService((response) =>
      response.writeHead(++calls === 1 ? 200 : 500).end('{"critical":1}'),
    );
    const { code, results } = await review([deployment], {}, url);
    expect({ code, results, calls }).to.deep.equal({ code: 1, results: ["unknown"], calls: 2 });
  });

  for (const [format, pattern] of Object.entries({
    text: /^\? .*"scanner" cannot be reached.*\n1 object: 1 unknown\n$/,
    github: /^::error .*"scanner" cannot be reached/,
    junit: /errors="1".*<error message="scan failed: service/s,
    sarif: /"level": "error"/,
  })) {
    it(`reports an error in the format ${format}, even in warn mode`, async () => {
      const { code, out } = await run([pod], { entry: { enforcement: "warn" } }, ["-o", format]);
      expect(out).to.match(pattern);
      expect(code).to.equal(1);
    });
  }

  it("stops calling a service that hangs, and still reviews the objects that don't need it", async () => {
    const { url, requests } = await startService(() => {});
    const body = `if (image === "skip") return; ${catching('context.deny("not scanned");')}`;
    const pods = createPods([...Array<string>(200).fill("app:1"), "skip"]);
    const { results, err } = await review(pods, { body, entry: { timeoutSeconds: 0.3 } }, url);
    expect(results.slice(0, -1)).to.deep.equal(Array(200).fill("unknown"));
    expect(results.at(-1)).to.equal("allowed");
    expect(requests.length).to.be.below(50);
    expect(err).to.include("failed 5 times in a row, so it isn't called again");
  });

  it("keeps calling a service that answers, even if only with errors, or only sometimes", async () => {
    const { url } = await startService((response, image) => {
      if (image === "reset") response.destroy();
      else response.writeHead(Number(image)).end("{}");
    });
    const images = [...Array<string>(6).fill("500"), ...Array.from({ length: 6 }, () => ["reset", "200"]).flat()];
    const { results } = await review(createPods(images), {}, url);
    expect(results).to.deep.equal(images.map((image) => (image === "200" ? "allowed" : "unknown")));
  });

  it("never writes to a service, even for a recorded request that wasn't a dry run", async () => {
    const { url, requests } = await startService((response) => response.end("{}"));
    const request = {
      uid: "1",
      kind: { group: "", version: "v1", kind: "Pod" },
      resource: { group: "", version: "v1", resource: "pods" },
      namespace: "shop",
      name: "recorded",
      operation: "CREATE",
      userInfo: { username: "alice" },
      object: createPod("recorded"),
      dryRun: false,
    };
    const recorded = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request };
    const body = 'await context.services.scanner.json("/reserve", { body: {} });';
    const { messages } = await review([pod, deployment, recorded], { body }, url);
    expect(messages.filter((message) => message.includes("may not POST"))).to.have.lengthOf(3);
    expect(requests).to.be.empty;
  });
});
