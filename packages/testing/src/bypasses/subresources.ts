import { type AdmissionObject, type AdmissionRequest, builtinResources } from "@gatewright/core";
import { toScale } from "../admission/subresources.ts";
import { type Fields, listAt, setAt } from "../objects/changes.ts";
import { getName, kubectl, toCollectionPath, toEvictCommand, toTarget, toUpdateCommand } from "../objects/commands.ts";
import { toEviction, type Variant, withDummyAnnotation } from "./attempt.ts";
import type { CustomFields } from "./custom-fields.ts";

type Resource = AdmissionRequest["resource"];

/** A request for a subresource, and the command that sends it. */
interface SubresourceRequest extends Variant {
  readonly command: string;
}

/** The `status.phase` that the API server sets in new objects, by kind. */
const INITIAL_PHASES: Readonly<Record<string, string>> = {
  Namespace: "Active",
  PersistentVolume: "Pending",
  PersistentVolumeClaim: "Pending",
  Pod: "Pending",
};

/** Returns an ordinary request for each subresource of an object. */
export function listSubresourceRequests(
  resource: Resource,
  stored: AdmissionObject,
  custom?: CustomFields,
): SubresourceRequest[] {
  const builtin = builtinResources.find(
    (other) => other.group === resource.group && other.resource === resource.resource,
  );
  return ((builtin ?? custom)?.subresources ?? []).map((subResource) => ({
    ...createSubresourceRequest(resource, stored, subResource),
    subResource,
    name: getName(stored),
    namespace: stored.metadata?.namespace,
  }));
}

function createSubresourceRequest(
  resource: Resource,
  stored: AdmissionObject,
  subResource: string,
): SubresourceRequest {
  const name = getName(stored);
  const namespace = stored.metadata?.namespace;
  const url = `${toCollectionPath(resource, namespace)}/${name}/${subResource}`;
  const { name: container, image } = listAt(stored, ["spec", "containers"])[0] ?? {};
  const oldObject = setAt(stored, ["status"], {
    phase: INITIAL_PHASES[stored.kind ?? ""],
    ...(stored["status"] as Fields),
  });
  const update = (object: AdmissionObject): SubresourceRequest => ({
    operation: "UPDATE",
    object,
    oldObject,
    command: toUpdateCommand(resource, oldObject, object, subResource),
  });
  const post = (apiVersion: string, kind: string, fields: Fields): SubresourceRequest => {
    const object = { apiVersion, kind, metadata: { name, namespace }, ...fields } as AdmissionObject;
    return { operation: "CREATE", object, command: kubectl({}, ["create", "--raw", url, "--filename", "-"], object) };
  };
  // Unlike kubectl attach and port-forward, a raw request doesn't need a running Pod.
  const connect = (kind: string, options: Fields = {}): SubresourceRequest => {
    const query = Object.entries(options).map(([key, value]) => `${key}=${String(value)}`);
    const command = kubectl({}, ["get", "--raw", query.length > 0 ? `${url}?${query.join("&")}` : `${url}/`]);
    const path = subResource === "proxy" && { path: "/" };
    return { operation: "CONNECT", object: { apiVersion: "v1", kind, ...options, ...path }, command };
  };
  switch (subResource) {
    case "attach":
      return connect("PodAttachOptions", { container, stdout: true });
    case "exec":
      return connect("PodExecOptions", { container, stdout: true, command: ["date"] });
    case "portforward":
      return connect("PodPortForwardOptions", { ports: [80] });
    case "proxy":
      return connect(`${stored.kind}ProxyOptions`);
    case "binding":
      return post("v1", "Binding", { target: { kind: "Node", name: "node-1" } });
    case "token":
      return post("authentication.k8s.io/v1", "TokenRequest", {
        spec: { audiences: ["example.com"], expirationSeconds: 3600 },
      });
    case "eviction":
      return { operation: "CREATE", object: toEviction(stored), command: toEvictCommand(toEviction(stored)) };
    case "scale": {
      const command = kubectl(stored, ["scale", ...toTarget(resource, stored), "--replicas", 2]);
      return { operation: "UPDATE", object: toScale(stored, 2, 1), oldObject: toScale(stored, 1, 1), command };
    }
    case "ephemeralcontainers":
      return update(setAt(oldObject, ["spec", "ephemeralContainers"], [{ name: "debugger", image }]));
    default:
      return update(withDummyAnnotation(oldObject));
  }
}
