import type { ClusterConnection } from "@gatewright/core";
import { rotateCa } from "../src/certs/rotate.ts";

/** Replaces the CA of a server as `gatewright certs rotate` does, with pauses of 15 s instead of 60 s. */
export function rotateCaQuickly(
  connection: ClusterConnection,
  service: { name: string; namespace: string },
): Promise<void> {
  const secret = { name: `${service.name}-tls`, namespace: service.namespace };
  const options = { showProgress() {}, timeoutSeconds: 60, settleMs: 15_000 };
  return rotateCa(connection, { secret, service, hosts: [] }, options);
}
