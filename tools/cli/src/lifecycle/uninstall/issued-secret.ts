import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { getCertificateDnsNames, getCertificateSecretName } from "../../manifests/objects/certificate.ts";
import { findTool, getResource, listIfServed, type Server, selectOwn } from "../own-objects.ts";

/**
 * Returns the Secret that cert-manager has issued for a server. It has none of our labels, and anybody may have a
 * Certificate with the server's name.
 *
 * @param isKnown - whether other objects show that the server was installed
 */
export async function readIssuedSecret(
  connection: ClusterConnection,
  server: Server,
  isKnown: boolean,
): Promise<KubernetesObject | undefined> {
  const { name, namespace } = server;
  const secret = await connection.get(getResource({ kind: "Secret" }), getCertificateSecretName(name), { namespace });
  if (secret === undefined || !isIssuedFor(secret, name)) return undefined;
  const [certificate] = await listIfServed(connection, getResource({ kind: "Certificate" }), { name, namespace });
  if (certificate !== undefined) {
    // cert-manager would issue the Secret again for a Certificate that stays.
    return selectOwn([certificate], server).length > 0 && findTool(certificate) === undefined ? secret : undefined;
  }
  const names = secret.metadata.annotations?.["cert-manager.io/alt-names"]?.split(",");
  // An overlay can change all names except the first, so the others are needed only as the sole evidence.
  const required = getCertificateDnsNames(server).slice(0, isKnown ? 1 : undefined);
  const isOwn = names === undefined ? isKnown : required.every((host) => names.includes(host));
  return isOwn ? secret : undefined;
}

function isIssuedFor(secret: KubernetesObject, certificate: string): boolean {
  const { labels = {}, annotations = {} } = secret.metadata;
  const owner = annotations["cert-manager.io/certificate-name"];
  return owner === undefined ? "controller.cert-manager.io/fao" in labels : owner === certificate;
}
