import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text as readText } from "node:stream/consumers";
import { type ControlPlane, type ControlPlaneOptions, startControlPlane } from "@gatewright/testing/control-plane";
import { after } from "mocha";

interface SharedPlane {
  plane: ControlPlane;
  /** The objects right after startup, by their keys in etcd. */
  initialObjects: ReadonlyMap<string, string>;
  /** The test file that uses the control plane. */
  file: string;
}

/** Matches the keys of objects that the control plane itself creates or changes at any time. */
const VOLATILE_KEYS =
  /^\/registry\/(?:events|masterleases|ranges|(?:leases|serviceaccounts)\/kube-system|flowschemas|prioritylevelconfigurations|apiregistration\.k8s\.io)\//;

const ADMISSION_API = "/apis/admissionregistration.k8s.io/v1";

/** The lists that `reset` reads to wait for the API server's caches. */
const LIST_PATHS = [
  "/api/v1/namespaces",
  "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
  "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
  `${ADMISSION_API}/mutatingwebhookconfigurations`,
  `${ADMISSION_API}/validatingwebhookconfigurations`,
];

const toBase64 = (text: string) => Buffer.from(text).toString("base64");
const fromBase64 = (text: string) => Buffer.from(text, "base64").toString();

/** The control planes, by the JSON of their options. */
const planes = new Map<string, Promise<SharedPlane>>();

// A root hook of mocha, which runs after the last suite.
after("stop the shared control planes", async () => {
  for (const shared of planes.values()) await (await shared).plane.stop();
});

/**
 * Returns a control plane for a test file. Files with the same options share one, because startup takes seconds. Its
 * objects are reset to their initial state for each file.
 *
 * @param file - the `import.meta.filename` of the test file, with a suffix if the file needs several resets
 */
export async function useControlPlane(file: string, options: ControlPlaneOptions = {}): Promise<ControlPlane> {
  const key = JSON.stringify(options);
  let starting = planes.get(key);
  if (starting === undefined) {
    starting = start(options, file);
    planes.set(key, starting);
  }
  const shared = await starting;
  if (shared.file !== file) await reset(shared);
  shared.file = file;
  return shared.plane;
}

async function start(options: ControlPlaneOptions, file: string): Promise<SharedPlane> {
  const plane = await startControlPlane(options);
  return { plane, initialObjects: await readObjects(plane), file };
}

/** Deletes and restores objects in etcd, because the API would first run finalizers and webhooks. */
async function reset({ plane, initialObjects }: SharedPlane): Promise<void> {
  const listAddedKeys = async () => [...(await readObjects(plane)).keys()].filter((key) => !initialObjects.has(key));
  // Repeat until nothing is left, because a controller can recreate an object until its owner is deleted too.
  for (let keys = await listAddedKeys(); keys.length > 0; keys = await listAddedKeys()) {
    for (const key of keys) await callEtcd(plane, "deleterange", { key: toBase64(key) });
  }
  const currentObjects = await readObjects(plane);
  for (const [key, value] of initialObjects) {
    if (currentObjects.get(key) !== value) await callEtcd(plane, "put", { key: toBase64(key), value });
  }
  // Wait for the API server to catch up with etcd: a consistent list returns only once it includes all changes.
  for (const path of LIST_PATHS) await plane.request(path);
}

/** Returns the encoded objects in etcd, by their keys, except those that `VOLATILE_KEYS` matches. */
async function readObjects(plane: ControlPlane): Promise<Map<string, string>> {
  // "0" follows "/" in ASCII, so this range has all keys with the prefix.
  const range = { key: toBase64("/registry/"), range_end: toBase64("/registry0") };
  const { kvs = [] } = await callEtcd(plane, "range", range);
  const objects = kvs.map(({ key, value = "" }) => [fromBase64(key), value] as const);
  return new Map(objects.filter(([key]) => !VOLATILE_KEYS.test(key)));
}

interface EtcdResponse {
  kvs?: { key: string; value?: string }[];
}

/** Calls the JSON gateway of etcd. Keys and values are in base64. */
async function callEtcd(plane: ControlPlane, operation: string, body: object): Promise<EtcdResponse> {
  const target = { socketPath: plane.etcdSocket, path: `/v3/kv/${operation}`, method: "POST" };
  const outgoing = request({ ...target, agent: false }).end(JSON.stringify(body));
  const [response] = (await once(outgoing, "response")) as [IncomingMessage];
  const payload = await readText(response);
  if (response.statusCode === 200) return JSON.parse(payload) as EtcdResponse;
  throw new Error(`etcd returns ${response.statusCode}: ${payload}`);
}
