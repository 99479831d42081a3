import type { DeepReadonly } from "@gatewright/core";
import type { PodSpec, SecurityContext } from "../src/pod-security.ts";

export interface ContainerSecurity {
  readonly name: string;
  readonly securityContext?: SecurityContext | null;
}

/** Spec of a test pod. Unlike in the generated types, security settings can be null. */
export interface PodSecurity extends DeepReadonly<Pick<Partial<PodSpec>, "os" | "nodeSelector" | "affinity">> {
  readonly securityContext?: SecurityContext | null;
  readonly initContainers?: readonly ContainerSecurity[];
  readonly containers?: readonly ContainerSecurity[];
  readonly ephemeralContainers?: readonly ContainerSecurity[];
}

export interface TestPod {
  readonly apiVersion: "v1";
  readonly kind: "Pod";
  readonly metadata: { readonly name: string; readonly managedFields?: readonly object[] };
  readonly spec: PodSecurity;
}

/** Creates a test pod from security contexts alone. Its containers are named `c0`, `c1` and so on. */
export function pod(
  podContext?: SecurityContext | null,
  containerContexts: readonly SecurityContext[] = [{}],
): TestPod {
  return createPod({
    ...(podContext === undefined ? {} : { securityContext: podContext }),
    containers: containerContexts.map((securityContext, index) => ({ name: `c${index}`, securityContext })),
  });
}

/** Creates a test pod with exactly this spec. */
export function createPod(spec: PodSecurity): TestPod {
  return { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec };
}

/** Returns a copy of a test pod with more fields in its spec. */
export function withSpec(spec: PodSecurity, base: TestPod): TestPod {
  return createPod({ ...base.spec, ...spec });
}

/** Adds the `managedFields` in which the API server records the pod-level settings that the creator has sent. */
export function withManagedFields(base: TestPod): TestPod {
  const sent = Object.entries(base.spec.securityContext ?? {}).filter(([, value]) => value !== null);
  const fieldsV1 = { "f:spec": { "f:securityContext": Object.fromEntries(sent.map(([key]) => [`f:${key}`, {}])) } };
  const managedFields = [{ manager: "kubectl", operation: "Update", fieldsType: "FieldsV1", fieldsV1 }];
  return { ...base, metadata: { ...base.metadata, managedFields } };
}
