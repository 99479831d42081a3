import type { AdmissionRequest } from "@gatewright/core";
import type { Trace } from "../admission/admit.ts";
import { isEqualJson } from "../admission/json.ts";
import { type Fields, listAt, setAt } from "../objects/changes.ts";
import type { Problem } from "./assertions.ts";
import { toLaterUpdate } from "./controller-updates.ts";

const PATH = ["spec", "ephemeralContainers"];

/** Checks that a mutator leaves a Pod's existing ephemeral containers alone when `kubectl debug` adds another. */
export async function checkDebugContainers(
  send: (request: AdmissionRequest) => Promise<Trace>,
  request: AdmissionRequest,
): Promise<Problem[]> {
  const { object } = request;
  if (object?.apiVersion !== "v1" || object.kind !== "Pod") return [];
  // Imitate the case's containers before their mutation, because the plugin is known to change one of them.
  const containers = ["containers", "initContainers"].flatMap((list) => listAt(object, ["spec", list]));
  const existing = [...listAt(object, PATH), ...containers.map(toDebugContainer)];
  const added = { ...existing[0], name: "debugger-added" };
  const oldPod = setAt(object, PATH, existing);
  const pod = setAt(object, PATH, [...existing, added]);
  const { sent, mutated } = await send(toLaterUpdate(request, oldPod, pod, { subResource: "ephemeralcontainers" }));
  const isKept = (container: Fields) => listAt(mutated, PATH).some((other) => isEqualJson(other, container));
  if (listAt(sent.oldObject, PATH).every(isKept)) return [];
  const message =
    "the plugin changed or removed an existing ephemeral container in an update that adds another. " +
    "The API server rejects that, so kubectl debug fails for a Pod that was debugged before the plugin was installed. " +
    "Skip the containers whose names are in oldObject.spec.ephemeralContainers";
  return [{ key: "immutable spec.ephemeralContainers", message }];
}

/** Leaves out fields such as `ports` and `resources`, which an ephemeral container can't have. */
function toDebugContainer(
  { image, imagePullPolicy, command, args, env, envFrom, securityContext }: Fields,
  index: number,
) {
  return { name: `debugger-copy-${index}`, image, imagePullPolicy, command, args, env, envFrom, securityContext };
}
