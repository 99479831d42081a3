import type { KubernetesObject, ReviewContext } from "@gatewright/core";
import type { Config } from "../config.ts";
import { CREATOR, MEMBERS, type NamespaceObject, OWNERS, REQUESTER } from "../ownership.ts";
import type { State } from "../state.ts";
import { canOwn, isController, isListed, quoteName, type User } from "../users.ts";
import { assertNamespace } from "./assert-namespace.ts";

/**
 * Records the creator of a new namespace, and makes them its owner unless the request names owners. If a provisioner
 * creates an OpenShift project, its requester becomes the owner. Administrators and controllers do not become owners.
 */
export function setOwner(
  { object, userInfo: user }: { object: KubernetesObject; userInfo: User },
  { config, warn }: Pick<ReviewContext<Config, State>, "config" | "warn">,
): void {
  assertNamespace(object);
  const { username = "" } = user;
  const { name, annotations } = (object.metadata ??= {});
  if (isListed(user, config.administrators)) {
    if (annotations?.[OWNERS] !== undefined) return;
    const subject = name === undefined ? "this namespace" : `namespace ${quoteName(name)}`;
    // The API server validates the name only after mutation.
    const command = `kubectl annotate namespace ${name?.match(/^[a-z0-9][-a-z0-9]*$/)?.[0] ?? "NAME"} '${OWNERS}=["<user>"]'`;
    warn(`${subject} has no owner, because an administrator created it; to add an owner: ${command}`);
    return;
  }
  if (!canOwn(user)) return;
  const isProvisioner = isListed(user, config.provisioners);
  const requester = isProvisioner ? annotations?.[REQUESTER] : undefined;
  const owner = requester ?? (isController(user, config) ? undefined : username);
  // Record a provisioner as the creator even without an owner, because it manages the namespaces that it created.
  if (!owner && !isProvisioner) return;
  object.metadata.annotations = {
    ...(owner !== undefined && { [OWNERS]: JSON.stringify([owner]) }),
    [CREATOR]: username,
    ...annotations,
  };
}

/** Restores the plugin's annotations if an update omits them, as `kubectl replace` and Terraform do. */
export function keepOwners(
  { object, oldObject, userInfo }: { object: KubernetesObject; oldObject: NamespaceObject; userInfo: User },
  { config, warn }: Pick<ReviewContext<Config, State>, "config" | "warn">,
): void {
  if (isListed(userInfo, config.administrators)) return;
  assertNamespace(object);
  assertNamespace(oldObject);
  const oldAnnotations = oldObject.metadata?.annotations ?? {};
  const annotations = { ...object.metadata?.annotations };
  // If the update keeps the owners, omitting the members is a deliberate removal.
  const keys = annotations[OWNERS] === undefined ? [OWNERS, MEMBERS, CREATOR] : [CREATOR];
  const omitted = keys.filter((key) => annotations[key] === undefined && oldAnnotations[key] !== undefined);
  if (omitted.length === 0) return;
  for (const key of omitted) annotations[key] = oldAnnotations[key] ?? "";
  (object.metadata ??= {}).annotations = annotations;
  // Warn only if the update would have removed owners. An empty annotation has none.
  if (!omitted.includes(OWNERS) || oldAnnotations[OWNERS] === "") return;
  const name = quoteName(oldObject.metadata?.name);
  warn(`namespace ${name} keeps its owners and members, although the update omits their annotations`);
}
