import type { ClusterConnection } from "@gatewright/core";
import type { RegistrationContext } from "@gatewright/core/config";
import { Gauge } from "@prometheus-io/client";
import { findPersistentReachabilityError, getReachabilityAdvice } from "../registration/reachability.ts";
import { sleep } from "../wait.ts";

interface WatchTask extends Pick<RegistrationContext, "endpoints" | "log" | "registry"> {
  readonly connection: ClusterConnection;
  readonly settings: { readonly name: string; readonly namespace: string };
  readonly timings: { readonly checkMs: number; readonly loadMs: number };
  readonly signal: AbortSignal;
}

/**
 * Periodically checks whether the API server can call the webhooks, until shutdown.
 *
 * @param isCurrent - returns whether this server has registered the webhooks, as the leader
 * @param isPending - returns whether this server is the leader, and a first installation has failed its own check
 */
export async function watchReachability(
  { connection, settings, endpoints, log, registry, timings, signal }: WatchTask,
  { isCurrent, isPending }: { isCurrent(): boolean; isPending(): boolean },
): Promise<void> {
  let wasReachable: boolean | undefined;
  new Gauge({
    name: "gatewright_registration_reachable",
    help: "1 if the API server can call the webhooks; only the leader has this metric",
    registers: [registry],
    collect() {
      const isReachable = isPending() ? false : wasReachable;
      if (isReachable === undefined) this.remove();
      else this.set(Number(isReachable));
    },
  });
  const check = async (): Promise<void> => {
    if (!isCurrent()) {
      wasReachable = undefined;
      return;
    }
    try {
      const reason = await findPersistentReachabilityError(connection, settings, endpoints, { ...timings, signal });
      if (reason !== undefined) {
        const message =
          "the API server cannot call the webhooks, so requests fail or pass without a review. " +
          getReachabilityAdvice(reason);
        log.error({ reason }, message);
      } else if (wasReachable === false) {
        log.info("the API server can call the webhooks again");
      }
      wasReachable = reason === undefined;
    } catch (err) {
      log.debug({ err }, "cannot check whether the API server can call the webhooks; retrying");
    }
  };
  while (!signal.aborted) {
    await check();
    await sleep(timings.checkMs, signal);
  }
}
