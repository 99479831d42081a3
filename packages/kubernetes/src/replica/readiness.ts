import type { Registration } from "@gatewright/core/config";
import { createRepeatFilter } from "@gatewright/core/diagnostics";
import { findServiceNameError } from "../registration/ca-bundle.ts";
import { createValidityCheck } from "../registration/check-validity.ts";
import type { ConversionRegistrar } from "../registration/conversion-registrar.ts";
import { getDeployment, isRollingOut } from "../registration/deployment.ts";
import { getControllerName } from "../registration/own-pod.ts";
import type { RegistrationTask } from "../registration/registrar.ts";
import { sleep } from "../wait.ts";
import type { ConfigurationWatch } from "./watch-configurations.ts";

type Readiness = Pick<Registration, "unready" | "trusted" | "isRollingOut" | "checkValidity">;

/** Creates the checks that tell the server whether API servers can call it, also with a new certificate. */
export function createReadiness(
  task: RegistrationTask,
  configurations: ConfigurationWatch,
  conversions: ConversionRegistrar,
): Readiness {
  const { settings, certificate, log, timings, signal } = task;
  const nameErrorFilter = createRepeatFilter();
  const isTrusted = (): boolean => configurations.isTrusted() && conversions.isTrusted();
  // This stays set, so that a later change of CAs can't make the replica unready.
  let wasTrusted = false;
  return {
    unready() {
      if (!configurations.isSynced()) return ["the webhook configurations have not been read yet"];
      if (!conversions.caches.every((cache) => cache.isSynced())) {
        return ["the CustomResourceDefinitions of the conversions have not been read yet"];
      }
      if (wasTrusted) return [];
      const registered = [...configurations.getRegistered(), ...conversions.getRegistered()];
      const nameError = findServiceNameError(registered, settings, certificate);
      if (nameError !== undefined) {
        // Log it too, because the kubelet's event for a failed probe doesn't include the response.
        if (nameErrorFilter.shouldLog(nameError)) {
          log.error({ reason: nameError }, "not ready, because API servers would reject the certificate");
        }
        return [nameError];
      }
      wasTrusted = isTrusted();
      return wasTrusted ? [] : ["the registered webhooks do not trust this server's CA yet"];
    },
    async trusted() {
      while (!signal.aborted && !isTrusted()) await sleep(timings.retryMs, signal);
      // Give the other API servers time to receive the new caBundle.
      await sleep(timings.trustMs, signal);
      return !signal.aborted;
    },
    isRollingOut: () => isPartOfRollout(task),
    checkValidity: createValidityCheck(task),
  };
}

async function isPartOfRollout({ connection, settings, pod }: RegistrationTask): Promise<boolean> {
  try {
    const [deployment, ownPod] = await Promise.all([
      getDeployment(connection, settings),
      connection.get("v1/pods", pod, { namespace: settings.namespace }).catch(() => undefined),
    ]);
    return deployment !== undefined && isRollingOut(deployment, pod, getControllerName(ownPod));
  } catch {
    // If in doubt, assume a rollout, so that the server doesn't skip its self-test.
    return true;
  }
}
