/** The default of `deployment.name`. @internal */
export const DEFAULT_NAME = "gatewright";

/**
 * Returns the default of `deployment.namespace`. Each installation gets its own, because deleting an installation's
 * manifests also deletes its Namespace.
 * @internal
 */
export function getDefaultNamespace(name: string = DEFAULT_NAME): string {
  return `${name}-system`;
}

/** The name, namespace and ServiceAccount user of an installed server. @internal */
export interface ServerIdentity {
  readonly name: string;
  readonly namespace: string;
  readonly username: string;
}

/** Returns the identity that `gatewright manifests` gives the server of a configuration file. @internal */
export function getServerIdentity(file: { deployment?: { name?: string; namespace?: string } | null }): ServerIdentity {
  const { name = DEFAULT_NAME, namespace = getDefaultNamespace(name) } = file.deployment ?? {};
  return { name, namespace, username: `system:serviceaccount:${namespace}:${name}` };
}
