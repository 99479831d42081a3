import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection } from "@gatewright/core";
import {
  type CertificateData,
  createCa,
  createCertificate,
  findTrustError,
  joinCas,
  parseSubjectAltNames,
  readCertificates,
} from "@gatewright/core/tls";
import {
  listConversionBundles,
  decodeSecret,
  encodeSecret,
  getServiceHosts,
  isManagedByGatewright,
  listRegisteredBundles,
  type Secret,
  SECRETS,
} from "@gatewright/kubernetes/certificates";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Print } from "../terminal/progress.ts";
import type { NamedCertificate } from "./select-certificate.ts";

const POLL_MS = 1_000;

export interface RotateOptions {
  readonly showProgress: Print;
  /** Maximum time until every `caBundle` has the new CA. */
  readonly timeoutSeconds: number;
  /** Time until all API servers and replicas use a change. @default 60000 */
  readonly settleMs?: number;
}

/**
 * Replaces the CA and the certificate in a server's Secret. API servers trust the old and the new CA meanwhile, so no
 * call fails. After an interruption, call the function again.
 *
 * @throws CommandError if the Secret does not exist or is not managed by Gatewright, or after `timeoutSeconds`
 */
export async function rotateCa(
  connection: ClusterConnection,
  { secret, service, hosts }: NamedCertificate,
  { showProgress, timeoutSeconds, settleMs = 60_000 }: RotateOptions,
): Promise<void> {
  const ca = await createCa();
  const before = await changeSecret(connection, secret, (data) => ({
    ...data,
    "ca.crt": joinCas(data["ca.crt"], ca.cert),
  }));
  const { "tls.crt": old = "" } = before;
  const [{ subjectAltName = "" } = {}] = readCertificates(old).certificates;
  const serviceHosts = getServiceHosts(service.name, service.namespace);
  const names = [...serviceHosts, ...hosts, ...parseSubjectAltNames(subjectAltName)];
  const issued = await createCertificate(ca, names);
  const { "tls.crt": cert = "" } = issued;

  const deadline = Date.now() + timeoutSeconds * 1_000;
  for (;;) {
    const callers = [
      ...(await listRegisteredBundles(connection, names)),
      ...(await listConversionBundles(connection, names)),
    ];
    // Calls of a webhook that does not trust the current certificate fail already.
    const missing = callers.find(
      (caller) => !findTrustError(old, caller) && findTrustError(cert, caller) !== undefined,
    );
    if (missing === undefined) break;
    if (Date.now() > deadline) {
      const message = `the CA was not replaced, because the caBundle of ${missing.where} does not have the new CA after ${timeoutSeconds} s\nif the server does not register its webhooks itself, run gatewright register while this command waits`;
      throw new CommandError(message, exitCodes.rejected);
    }
    showProgress(`waiting until the caBundle of ${missing.where} has the new CA`);
    await delay(POLL_MS);
  }
  showProgress("waiting until all API servers trust the new CA");
  await delay(settleMs);
  await changeSecret(connection, secret, (data) => ({
    ...data,
    ...issued,
    "ca.crt": joinCas(data["ca.crt"], ca.cert),
  }));
  showProgress("waiting until all replicas use the new certificate");
  await delay(settleMs);
  await changeSecret(connection, secret, (data) =>
    // Otherwise, another call of this command has replaced the CA again.
    data["ca.key"] === issued["ca.key"] ? { ...data, "ca.crt": ca.cert } : data,
  );
}

/** Changes the data of a certificate Secret. Tries again if a server changes the Secret at the same time. */
async function changeSecret(
  connection: Pick<ClusterConnection, "get" | "update">,
  secret: NamedCertificate["secret"],
  change: (data: CertificateData) => CertificateData,
): Promise<CertificateData> {
  const { name, namespace } = secret;
  const where = `Secret ${namespace}/${name}`;
  for (;;) {
    const found: Secret | undefined = await connection.get(SECRETS, name, { namespace });
    if (found === undefined) {
      const message = `${where} does not exist. A server with tls.secret creates it at startup. Check --namespace and --secret, or deployment.namespace and tls.secret.name in the file`;
      throw new CommandError(message, exitCodes.rejected);
    }
    if (!isManagedByGatewright(found)) {
      const message = `${where} is not managed by Gatewright: replace the certificate with the tool that created the Secret`;
      throw new CommandError(message, exitCodes.rejected);
    }
    const data = decodeSecret(found);
    try {
      const changed = encodeSecret(secret, found, change(data));
      await connection.update(SECRETS, changed, { fieldManager: "gatewright-certs" });
      return data;
    } catch (error) {
      if ((error as { status?: unknown }).status !== 409) throw error;
    }
  }
}
