/** An object that one client creates, that another one patches, and whose changed manifest is then applied. */
interface History {
  readonly command?: "apply" | "create";
  readonly created: object;
  /** A JSON patch. */
  readonly patch: readonly object[];
  readonly applied: object;
}

const POD_SPEC = "/spec/template/spec";

const add = (path: string, value: unknown) => ({ op: "add", path, value });
const container = (name: string, fields: object = {}) => ({ name, image: "app:1", ...fields });
const variables = (...names: string[]) => names.map((name) => ({ name, value: "1" }));

function deployment(name: string, podSpec: object, spec: object = {}, metadata: object = {}): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [container("a")], ...podSpec } };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, ...metadata },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  };
}

function service(ports: object[], finalizers: string[]): object {
  return { apiVersion: "v1", kind: "Service", metadata: { name: "ports", finalizers }, spec: { ports } };
}

const withEnv = (...names: string[]) =>
  deployment("env", { containers: [container("a", { env: variables(...names) })] });
const dnsPorts = [{ containerPort: 53 }, { containerPort: 53, protocol: "UDP" }];
const lists = deployment("lists", {
  containers: [container("a", { ports: dnsPorts, volumeMounts: [{ name: "a", mountPath: "/a" }] })],
  volumes: [{ name: "a", emptyDir: {} }],
  hostAliases: [{ ip: "192.0.2.1", hostnames: ["a"] }],
  imagePullSecrets: [],
  tolerations: [{ key: "a", operator: "Exists" }],
});

export const appliedObjects: Readonly<Record<string, History>> = {
  "added containers": {
    created: deployment("containers", { containers: [container("a"), container("b")] }),
    patch: [add(`${POD_SPEC}/containers/0`, container("first")), add(`${POD_SPEC}/containers/-`, container("last"))],
    applied: deployment("containers", { containers: [container("b"), container("a"), container("c")] }),
  },
  "an object that was never applied": {
    command: "create",
    created: deployment("created", {}),
    patch: [add(`${POD_SPEC}/containers/-`, container("sidecar"))],
    applied: deployment("created", {}),
  },
  "added and removed variables": {
    created: withEnv("A", "B", "C"),
    patch: [add(`${POD_SPEC}/containers/0/env/2`, { name: "X" }), add(`${POD_SPEC}/containers/0/env/-`, { name: "Y" })],
    applied: withEnv("A", "D", "C", "E"),
  },
  "lists with other keys, and without any": {
    created: lists,
    patch: [
      add(`${POD_SPEC}/containers/0/ports/-`, { containerPort: 80 }),
      add(`${POD_SPEC}/containers/0/volumeMounts/0`, { name: "a", mountPath: "/b" }),
      add(`${POD_SPEC}/volumes/-`, { name: "b", hostPath: { path: "/" } }),
      add(`${POD_SPEC}/hostAliases/-`, { ip: "192.0.2.2", hostnames: ["b"] }),
      add(`${POD_SPEC}/imagePullSecrets`, [{ name: "b" }]),
      add(`${POD_SPEC}/tolerations/-`, { key: "b", operator: "Exists" }),
    ],
    applied: lists,
  },
  "a replaced volume source and strategy": {
    created: deployment("unions", { volumes: [{ name: "a" }] }),
    patch: [add(`${POD_SPEC}/volumes/0/emptyDir/medium`, "Memory")],
    applied: deployment(
      "unions",
      { volumes: [{ name: "a", configMap: { name: "a" } }] },
      { strategy: { type: "Recreate" } },
    ),
  },
  "a Service's ports and finalizers": {
    created: service([{ name: "a", port: 80 }], ["example.com/a", "example.com/b"]),
    patch: [add("/spec/ports/-", { name: "b", port: 81 }), add("/metadata/finalizers/-", "example.com/other")],
    applied: service([{ name: "a", port: 82 }], ["example.com/a", "example.com/c"]),
  },
};
