import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { type CertificateProvider, ClusterError, GatewrightError } from "@gatewright/core";
import {
  type Certificate,
  type CertificateData,
  findTrustError,
  renewCertificate,
  toCanonicalHosts,
  verifyCertificate,
} from "@gatewright/core/tls";
import { startCache } from "@gatewright/core/cluster";
import { getCertificateNames } from "../names.ts";
import { listRegisteredBundles } from "./ca-bundles.ts";
import {
  countUsableParts,
  decodeSecret,
  encodeSecret,
  getServiceHosts,
  isManagedByGatewright,
  MANAGED_BY,
  type Secret,
  SECRETS,
} from "./certificate-secret.ts";

/** Options for `selfManagedCertificate`: the Secret that stores the certificate, and the certificate's hosts. */
export interface SelfManagedCertificateOptions {
  /**
   * The Secret for the CA and the certificate.
   * @default `<service>-tls`, in the Service's namespace
   */
  secret?: { name?: string | undefined; namespace?: string | undefined };
  /**
   * The Service that the API server calls. The certificate is valid for `<name>.<namespace>.svc`, `<name>.<namespace>`
   * and `<name>.<namespace>.svc.cluster.local`.
   * @default the Service `gatewright`, in the namespace of `secret`, else in the server's own namespace
   */
  service?: { name?: string | undefined; namespace?: string | undefined };
  /** Additional DNS names and IP addresses for the certificate. @default none */
  hosts?: readonly string[] | undefined;
}

interface Current {
  readonly data: CertificateData;
  readonly certificate: Certificate;
}

/** If a server cannot read or write its certificate Secret for this many milliseconds, its start fails. */
const START_MS = 30_000;
const RETRY_MS = 2_000;
/** Time between two checks of the certificate, in milliseconds. The server also checks it after each change. */
const CHECK_MS = 10_000;

/** Implements `selfManagedCertificate`. */
export function createProvider(options: SelfManagedCertificateOptions): CertificateProvider {
  return async ({ connection: connect, log, onReload, onError }) => {
    const connection = await connect();
    const { service, secret: secretName } = getCertificateNames(options);
    const serviceNamespace = options.service?.namespace;
    const namespace = options.secret?.namespace ?? serviceNamespace ?? connection.namespace;
    const secret = { name: secretName, namespace };
    const serviceHosts = getServiceHosts(service, serviceNamespace ?? namespace);
    const hosts = toCanonicalHosts([...serviceHosts, ...(options.hosts ?? [])]);
    const listeners = new Set<(certificate: Certificate) => void>();
    let current: Current | undefined;

    /** Returns whether the server must replace the data in the Secret by its own data. */
    const mustRestore = async (own: CertificateData, stored: CertificateData): Promise<boolean> => {
      const [ownParts, storedParts] = [countUsableParts(own), countUsableParts(stored)];
      if (ownParts !== storedParts) return ownParts > storedParts;
      const { "tls.crt": ownCert = "", "ca.crt": caBundle } = own;
      const { "tls.crt": storedCert = "" } = stored;
      if (findTrustError(storedCert, { caBundle }) === undefined) return false;
      // The CA is unknown. For example, a new replica has created it, because the Secret was deleted.
      const callers = await listRegisteredBundles(connection, hosts);
      const countTrusting = (cert: string) =>
        callers.filter((caller) => findTrustError(cert, caller) === undefined).length;
      return countTrusting(ownCert) > countTrusting(storedCert);
    };

    /** Writes the Secret. Returns false if another client has changed the Secret at the same time. */
    const write = async (found: Secret | undefined, data: CertificateData): Promise<boolean> => {
      const method = found === undefined ? "create" : "update";
      try {
        const changed = encodeSecret(secret, found, data);
        await connection[method](SECRETS, changed, { fieldManager: "gatewright" });
        return true;
      } catch (error) {
        const { status } = error as { status?: number };
        if (status === 409 || (status === 404 && method === "update")) return false;
        throw error;
      }
    };

    /** Reads the certificate from the Secret. Creates, renews or restores the certificate if necessary. */
    const check = async (): Promise<void> => {
      const found: Secret | undefined = await connection.get(SECRETS, secret.name, { namespace });
      if (found !== undefined && !isManagedByGatewright(found)) {
        throw new GatewrightError(
          "GW_CERTIFICATE",
          `Secret ${namespace}/${secret.name} was not created by Gatewright: the label ${MANAGED_BY}=gatewright is missing. ` +
            "To use its certificate, set tls.files. Otherwise, set another tls.secret.name, " +
            "or add the label to let Gatewright replace the certificate",
        );
      }
      const stored = decodeSecret(found);
      const before = current;
      const isChanged = before !== undefined && !isDeepStrictEqual(before.data, stored);
      const isRestored = isChanged && (await mustRestore(before.data, stored));
      const data = await renewCertificate(isRestored ? before.data : stored, hosts);
      if (data !== stored) {
        // All replicas use the certificate of the fastest one.
        if (!(await write(found, data))) return check();
        if (isRestored) log.warn({ secret }, "restored the certificate in its Secret");
        else log.info({ secret }, "stored a new certificate in its Secret");
      }
      const { "tls.crt": cert = "", "tls.key": key = "", "ca.crt": caBundle } = data;
      const isSame = cert === before?.data["tls.crt"];
      const certificate = isSame ? before.certificate : verifyCertificate({ cert, key });
      current = { data, certificate };
      if (before === undefined || (isSame && caBundle === before.data["ca.crt"])) return;
      if (!isSame) onReload(certificate);
      for (const listener of listeners) listener(certificate);
    };

    const startedAt = performance.now();
    while (current === undefined) {
      try {
        await check();
      } catch (err) {
        // The server can get its RBAC permissions a moment after its start.
        const isLate = performance.now() - startedAt > START_MS;
        if (isLate || !(err instanceof ClusterError)) throw err;
        log.warn({ err }, "cannot read or write the certificate's Secret yet; retrying");
        await delay(RETRY_MS);
      }
    }

    let isClosed = false;
    let changed = new AbortController();
    const cache = startCache({ connection, resource: SECRETS, selection: secret, log });
    cache.subscribe(() => changed.abort());
    const keepChecking = async (): Promise<void> => {
      for (let failure = ""; ; ) {
        await delay(CHECK_MS, undefined, { signal: changed.signal, ref: false }).catch(() => {});
        if (isClosed) return;
        changed = new AbortController();
        try {
          await check();
          failure = "";
        } catch (error) {
          const { message } = error as Error;
          if (message !== failure) onError(error as Error);
          failure = message;
        }
      }
    };
    const checking = keepChecking();
    return {
      current: () => (current as Current).certificate,
      caBundle: () => current?.data["ca.crt"],
      onChange(listener) {
        listeners.add(listener);
        return () => void listeners.delete(listener);
      },
      async close() {
        isClosed = true;
        changed.abort();
        await Promise.all([checking, cache.close()]);
      },
    };
  };
}
