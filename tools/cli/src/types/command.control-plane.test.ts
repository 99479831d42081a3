import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createServer, definePlugin, type ValidateRequest } from "@gatewright/core";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, registerServer, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { compileProject } from "../../test/compile-project.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import { builtinTypes, findBuiltinType } from "./builtin-types.ts";
import type { Schema } from "./schema.ts";

const FILE = join(import.meta.dirname, "../../test/reminders.yaml");
const API = "/apis/office.example.com/v1";

async function run(...args: string[]) {
  const terminal = createTestTerminal();
  const code = await runGatewright(["types", ...args], terminal);
  return { code, out: terminal.out(), err: terminal.err() };
}

describe("gatewright types, on a real API server", () => {
  let plane: ControlPlane;

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    for (const document of parseAllDocuments(readFileSync(FILE, "utf8"))) {
      const body = document.toJS();
      const { status, text } = await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body });
      expect(status, text).to.equal(201);
      const list = () => plane.request(`${API}/${body.spec.names.plural}`);
      await waitUntil(async () => expect((await list()).status).to.equal(200), { what: "the CRD" });
    }
  });

  it("writes the same text for the CRDs in a cluster as for their file", async () => {
    const cluster = ["--cluster", "--kubeconfig", plane.kubeconfig];
    const { out } = await run(...cluster, "reminders.office.example.com", "calendars.office.example.com");
    expect(out)
      .to.include("ReminderV1")
      .and.equal((await run(FILE)).out);
  });

  it("exits with 2 for a CRD that the cluster does not have", async () => {
    const cluster = ["--cluster", "--kubeconfig", plane.kubeconfig];
    const missing = await run(...cluster, "reminder.office.example.com");
    expect(missing).to.include({ code: 2, out: "" });
    expect(missing.err).to.include("the cluster has no CustomResourceDefinition reminder.office.example.com");
  });

  it("recognizes each built-in type in the schemas of the API server", async function () {
    const schemas: Record<string, Schema> = JSON.parse((await plane.request("/openapi/v3/api/v1")).text).components
      .schemas;
    const { gitVersion } = (await plane.request("/version")).body;
    const kinds = readFileSync(new URL("../../../../packages/kubernetes-types/src/kinds.ts", import.meta.url), "utf8");
    // The header of kinds.ts names the Kubernetes version that the types were generated from. Skip other versions,
    // whose schemas can have different fields.
    if (!kinds.includes(` ${gitVersion} `)) this.skip();
    // A CRD has no references, so controller-gen copies each schema.
    const expand = (schema: Schema): Schema =>
      JSON.parse(JSON.stringify(schema), (key, value) => {
        // These defaults only show that Go has no pointer for a field.
        if (key === "default") return undefined;
        if (value?.allOf !== undefined) return value.allOf[0];
        const name = value?.$ref?.split("/").at(-1);
        if (name === undefined) return value;
        if (/\.(?:Quantity|IntOrString)$/.test(name)) return { "x-kubernetes-int-or-string": true };
        return name.endsWith(".ObjectMeta") ? { type: "object" } : expand(schemas[name] ?? {});
      });
    for (const name of Object.keys(builtinTypes)) {
      const [, schema = {}] = Object.entries(schemas).find(([key]) => key.endsWith(`.v1.${name}`)) ?? [];
      expect(findBuiltinType(expand(schema))).to.equal(name);
    }
  });

  it("generates types that the requests from a real API server satisfy", async () => {
    const on = { "office.example.com/v1/*/*": ["*"], "v1/namespaces": ["CREATE"], "v1/configmaps": ["*"] } as const;
    const seen: ValidateRequest<typeof on>[] = [];
    const handle = (request: ValidateRequest<typeof on>) => void seen.push(JSON.parse(JSON.stringify(request)));
    const plugin = definePlugin({
      name: "recorder",
      mutate: { on: { "office.example.com/v1/*/*": ["CREATE", "UPDATE"] }, handle },
      validate: { on, handle },
    });
    const server = await createServer({
      port: 0,
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      webhooks: { "types.example.com": { plugins: [plugin()] } },
    });
    const { unregister } = await registerServer(plane, server);
    try {
      const reminders = `${API}/namespaces/shop/reminders`;
      const reminder = { apiVersion: "office.example.com/v1", kind: "Reminder", spec: { schedule: "a", note: null } };
      await plane.request("/api/v1/namespaces", { body: { metadata: { name: "shop" } } });
      await plane.request("/api/v1/namespaces/shop/configmaps", { body: { metadata: { name: "a" } } });
      await plane.request(reminders, { body: { ...reminder, metadata: { name: "a" } } });
      await plane.request(`${reminders}/a/scale`, { method: "PATCH", body: { spec: { replicas: 2 } } });
      await plane.request(`${reminders}/a/status`, { method: "PATCH", body: { status: { replicas: 2 } } });
      await plane.request(reminders, { method: "DELETE" });
      const calendar = { apiVersion: "office.example.com/v1", kind: "Calendar", metadata: { generateName: "a-" } };
      await plane.request(`${API}/calendars`, { body: calendar });
      // A mutator can receive a cluster-scoped custom resource without `metadata`, which the API server only rejects
      // afterwards. packages/kubernetes-types/README.md documents this exception to the types.
      const { status } = await plane.request(`${API}/calendars`, { body: { ...calendar, metadata: undefined } });
      expect(status).to.equal(422);
      // Remove that request from `seen`, because it wouldn't pass the type check below.
      expect(seen.pop()?.object).to.have.keys("apiVersion", "kind");
    } finally {
      await unregister();
      await server.close();
    }

    const keyOf = ({ resource: { group, version, resource }, subResource }: (typeof seen)[number]) =>
      [group, version, resource, subResource].filter(Boolean).join("/");
    expect(
      new Set(seen.map((request) => `${request.operation} ${keyOf(request)} ${request.namespace}`)),
    ).to.include.keys(
      "CREATE v1/namespaces shop",
      "CREATE v1/configmaps shop",
      "CREATE office.example.com/v1/reminders shop",
      "UPDATE office.example.com/v1/reminders/scale shop",
      "UPDATE office.example.com/v1/reminders/status shop",
      "DELETE office.example.com/v1/reminders shop",
      "CREATE office.example.com/v1/calendars undefined",
    );
    const statements = seen.map(
      (request) => `(${JSON.stringify(request)}) satisfies ValidateRequest<{ "${keyOf(request)}": ["*"] }>;`,
    );
    const requests = ['import type { ValidateRequest } from "@gatewright/core";', ...statements].join("\n");
    expect(compileProject({ "kinds.ts": (await run(FILE)).out, "requests.ts": requests })).to.equal("");
  });
});
