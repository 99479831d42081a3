// The defaults of names. A server and its RBAC rules must use the same ones.

const DEFAULT_NAME = "gatewright";

interface Named {
  readonly name?: string | undefined;
}

/** Returns the names of the webhook configurations and of the Deployment. */
export function getRegistrationNames(options: Named & { readonly deployment?: Named }) {
  const deployment = options.deployment?.name ?? DEFAULT_NAME;
  return { name: options.name ?? deployment, deployment };
}

/** Returns the names of the certificate's Service and Secret. */
export function getCertificateNames(options: {
  readonly service?: Named;
  readonly secret?: Named;
}) {
  const service = options.service?.name ?? DEFAULT_NAME;
  return { service, secret: options.secret?.name ?? `${service}-tls` };
}
