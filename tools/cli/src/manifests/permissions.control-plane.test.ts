import { waitForAuthorizer } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import * as fc from "fast-check";
import { before, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import type { ManifestObject } from "./objects/metadata.ts";

const RBAC = "rbac.authorization.k8s.io";
const OWN_NAMESPACE = "gatewright-system";
const WRITE_VERBS = ["create", "update", "patch", "delete"];

/** A plugin's `reads` and `writes` for ResourceQuotas, which the server doesn't need for itself. */
interface Declaration {
  read?: { namespaces?: string[]; ownNamespace?: boolean; names?: string[]; cache?: boolean; labelSelector?: string };
  writes: Record<string, string[]>;
}

/** An empty namespace or name stands for all of them. */
interface Request {
  verb: string;
  resource: string;
  namespace: string;
  name: string;
}

const reads = fc
  .tuple(
    fc.oneof(
      fc.constant({}),
      fc.constant({ ownNamespace: true }),
      fc.record({ namespaces: fc.subarray(["a", "b"], { minLength: 1 }) }),
      fc.record({ namespaces: fc.subarray(["a", OWN_NAMESPACE]) }),
    ),
    fc.record(
      { names: fc.subarray(["x", "y"]), cache: fc.boolean(), labelSelector: fc.constant("app") },
      { requiredKeys: [] },
    ),
  )
  .map(([scope, options]) => ({ ...scope, ...options }));

const declaredWrites = fc.dictionary(
  fc.constantFrom("v1/resourcequotas", "v1/resourcequotas/status"),
  fc.subarray(WRITE_VERBS, { minLength: 1 }),
);
const declarations = fc.array<Declaration>(
  fc.oneof(fc.record({ writes: declaredWrites }), {
    weight: 5,
    arbitrary: fc.record({ read: reads, writes: declaredWrites }),
  }),
  {
    minLength: 1,
    maxLength: 2,
  },
);

const REQUESTS: Request[] = ["resourcequotas", "resourcequotas/status"].flatMap((resource) =>
  ["get", "list", "watch", ...WRITE_VERBS, "deletecollection"].flatMap((verb) =>
    ["", OWN_NAMESPACE, "a", "b"].flatMap((namespace) =>
      ["", "x", "y"].map((name) => ({ verb, resource, namespace, name })),
    ),
  ),
);

function isDeclared({ read, writes }: Declaration, { verb, resource, namespace, name }: Request): boolean {
  const isRead = read !== undefined && resource === "resourcequotas";
  const verbsOfRead = read?.cache === false ? ["get"] : ["get", "list", "watch"];
  const readVerbs = isRead ? verbsOfRead : [];
  if (![...readVerbs, ...(writes[`v1/${resource}`] ?? [])].includes(verb)) return false;
  const namespaces = read?.ownNamespace ? [OWN_NAMESPACE] : read?.namespaces;
  if (namespaces !== undefined && !namespaces.includes(namespace)) return false;
  if (read?.names?.length === 0) return false;
  // RBAC can't restrict the creation of an object by name.
  return read?.names === undefined || read.names.includes(name) || (verb === "create" && resource === "resourcequotas");
}

function toConfigModule(name: string, plugins: readonly Declaration[]): string {
  return `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
const plugins = ${JSON.stringify(plugins)}.map(({ read, writes }, index) =>
  definePlugin({
    name: "plugin-" + index,
    reads: read ? { "v1/resourcequotas": { keep: () => true, ...read } } : {},
    writes,
    validate: { on: { "v1/resourcequotas": ["CREATE"] }, handle() {} },
  })(),
);
export default defineConfig({ deployment: { name: "${name}", namespace: "${OWN_NAMESPACE}" }, webhooks: { "a.example.com": { plugins } } });`;
}

describe("the generated RBAC configuration, with a real API server", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let installations = 0;

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    for (const name of [OWN_NAMESPACE, "a", "b"]) {
      await plane.request("/api/v1/namespaces", { body: { metadata: { name } } });
    }
  });

  async function create(object: Pick<ManifestObject, "kind" | "metadata">): Promise<void> {
    const scope = object.metadata.namespace === undefined ? "" : `/namespaces/${object.metadata.namespace}`;
    const path = `/apis/${RBAC}/v1${scope}/${object.kind.toLowerCase()}s`;
    const { status, text } = await plane.request(path, { body: object });
    expect(status, text).to.equal(201);
  }

  async function isAllowed(user: string, request: Request): Promise<boolean> {
    const [resource, subresource] = request.resource.split("/");
    const spec = { user, resourceAttributes: { ...request, resource, subresource } };
    const { body } = await plane.request("/apis/authorization.k8s.io/v1/subjectaccessreviews", { body: { spec } });
    return body.status.allowed;
  }

  /** Creates the roles and bindings of a new installation, and returns the username of its ServiceAccount. */
  async function install(plugins: readonly Declaration[]): Promise<string> {
    const name = `server-${installations++}`;
    const config = await folder.write(`${name}.mjs`, toConfigModule(name, plugins));
    const terminal = createTestTerminal();
    const code = await runGatewright(["manifests", "-c", config, "--image", "a/b:1"], terminal);
    expect(code, terminal.err()).to.equal(0);
    const objects = parseAllDocuments(terminal.out()).map((document) => document.toJS() as ManifestObject);
    for (const object of objects.filter(({ apiVersion }) => apiVersion.startsWith(RBAC))) await create(object);
    await waitForAuthorizer(plane);
    return `system:serviceaccount:${OWN_NAMESPACE}:${name}`;
  }

  it("allows exactly the declared verbs, resources, namespaces and names", async () => {
    const property = fc.property(declarations, async (plugins) => {
      const user = await install(plugins);
      const mismatches = await Promise.all(
        REQUESTS.map(async (request) => {
          const allowed = await isAllowed(user, request);
          return allowed === plugins.some((plugin) => isDeclared(plugin, request)) ? [] : [{ ...request, allowed }];
        }),
      );
      expect(mismatches.flat()).to.deep.equal([]);
    });
    const examples: [Declaration[]][] = [
      [[{ read: { namespaces: ["a"] }, writes: {} }]],
      [[{ read: { namespaces: ["a"], cache: false }, writes: { "v1/resourcequotas": WRITE_VERBS } }]],
      [[{ read: { names: [] }, writes: { "v1/resourcequotas": ["delete"] } }]],
      [[{ read: { namespaces: [] }, writes: { "v1/resourcequotas": ["create"] } }]],
      [[{ read: { names: ["x"] }, writes: { "v1/resourcequotas/status": ["create"] } }]],
    ];
    await fc.assert(property, { numRuns: 50, examples });
  });
});
