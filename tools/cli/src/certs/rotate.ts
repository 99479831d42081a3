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
  decodeSecret,
  encodeSecret,
  getServiceHosts,
  isManagedByGatewright,
  listConversionBundles,
  listRegisteredBundles,
  SECRETS,
  type Secret,
} from "@gatewright/kubernetes/certificates";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { ShowProgress } from "../terminal/progress.ts";
import type { CertificateTarget } from "./select-certificate.ts";

const POLL_INTERVAL_MS = 1_000;

export interface RotateOptions {
  readonly showProgress: ShowProgress;
  /** How long to wait at most for every `caBundle` to have the new CA. */
  readonly timeoutSeconds: number;
  /** How long to wait for all API servers and replicas to use a change. @default 60000 */
  readonly settleMs?: number;
}

/**
 * Replaces the CA and the certificate in a server's Secret. API servers trust the old and the new CA meanwhile, so no
 * call fails. After an interruption, call the function again.
 *
 * @throws CommandError if the Secret does not exist or is not managed by Gatewright, after `timeoutSeconds`, or if a
 *   replica has restored the old CA
 */
export async function rotateCa(
  connection: ClusterConnection,
  { secret, service, hosts }: CertificateTarget,
  { showProgress, timeoutSeconds, settleMs = 60_000 }: RotateOptions,
): Promise<void> {
  const ca = await createCa();
  const joinWithNewCa = (data: CertificateData) => joinCas(data["ca.crt"], ca.cert);

  // 1. Trust both CAs.
  const previous = await updateSecret(connection, secret, (data) => ({ ...data, "ca.crt": joinWithNewCa(data) }));
  const oldCert = previous["tls.crt"] ?? "";
  // Keep the old certificate's names, so that every caller that accepts it also accepts the new one.
  const oldNames = parseSubjectAltNames(readCertificates(oldCert).certificates[0]?.subjectAltName ?? "");
  const names = [...getServiceHosts(service.name, service.namespace), ...hosts, ...oldNames];
  const issued = await createCertificate(ca, names);
  const newCert = issued["tls.crt"] ?? "";
  await waitForCaBundles(connection, { names, oldCert, newCert }, { showProgress, timeoutSeconds });
  showProgress("waiting until all API servers trust the new CA");
  await delay(settleMs);

  // 2. Serve the new certificate.
  await updateSecret(connection, secret, (data) => ({ ...data, ...issued, "ca.crt": joinWithNewCa(data) }));
  showProgress("waiting until all replicas use the new certificate");
  await delay(settleMs);

  // 3. Drop the old CA, unless a concurrent rotation has replaced ours in the meantime.
  await updateSecret(connection, secret, (data) => {
    if (data["ca.key"] === previous["ca.key"]) {
      const message = `the CA was not replaced, because a replica has restored the old CA\nreplicas reject a CA that isn't valid yet, so compare their clocks with this machine's (${new Date().toISOString()}), and run the command again`;
      throw new CommandError(message, exitCodes.rejected);
    }
    return data["ca.key"] === issued["ca.key"] ? { ...data, "ca.crt": ca.cert } : data;
  });
}

/** Waits until every `caBundle` that trusts the old certificate also trusts the new one. */
async function waitForCaBundles(
  connection: ClusterConnection,
  { names, oldCert, newCert }: { names: string[]; oldCert: string; newCert: string },
  { showProgress, timeoutSeconds }: RotateOptions,
): Promise<void> {
  const deadline = Date.now() + timeoutSeconds * 1_000;
  for (;;) {
    const callers = [
      ...(await listRegisteredBundles(connection, names)),
      ...(await listConversionBundles(connection, names)),
    ];
    // Don't wait for webhooks that reject the old certificate, because their calls already fail.
    const outdated = callers.find(
      (caller) => findTrustError(oldCert, caller) === undefined && findTrustError(newCert, caller) !== undefined,
    );
    if (outdated === undefined) return;
    if (Date.now() > deadline) {
      const message = `the CA was not replaced, because the caBundle of ${outdated.where} does not have the new CA after ${timeoutSeconds} s\nif the server does not register its webhooks itself, run gatewright register while this command waits`;
      throw new CommandError(message, exitCodes.rejected);
    }
    showProgress(`waiting until the caBundle of ${outdated.where} has the new CA`);
    await delay(POLL_INTERVAL_MS);
  }
}

/** Updates a certificate Secret, retrying on conflicts, and returns its previous data. */
async function updateSecret(
  connection: Pick<ClusterConnection, "get" | "update">,
  secret: CertificateTarget["secret"],
  change: (data: CertificateData) => CertificateData,
): Promise<CertificateData> {
  const { name, namespace } = secret;
  const where = `Secret ${namespace}/${name}`;
  for (;;) {
    const existing: Secret | undefined = await connection.get(SECRETS, name, { namespace });
    if (existing === undefined) {
      const message = `${where} does not exist. A server with tls.secret creates it at startup. Check --namespace and --secret, or deployment.namespace and tls.secret.name in the file`;
      throw new CommandError(message, exitCodes.rejected);
    }
    if (!isManagedByGatewright(existing)) {
      const message = `${where} is not managed by Gatewright: replace the certificate with the tool that created the Secret`;
      throw new CommandError(message, exitCodes.rejected);
    }
    const data = decodeSecret(existing);
    try {
      const changed = encodeSecret(secret, existing, change(data));
      await connection.update(SECRETS, changed, { fieldManager: "gatewright-certs" });
      return data;
    } catch (error) {
      // After a conflict, the next iteration reads the Secret again.
      const isConflict = (error as { status?: unknown }).status === 409;
      if (!isConflict) throw error;
    }
  }
}
