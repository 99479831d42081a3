import { startCache } from "@gatewright/core/cluster";
import { CONFIGURATIONS, type LiveConfiguration } from "../configurations/webhook-configurations.ts";
import { findUntrustingWebhooks } from "../registration/ca-bundle.ts";
import type { RegistrationTask } from "../registration/registrar.ts";

/** A replica's copy of its mutating and its validating webhook configuration. */
export interface ConfigurationWatch {
  /** Resolves when both have been read. */
  readonly synced: Promise<unknown>;
  isSynced(): boolean;
  /** Returns whether both watches are connected. */
  isCurrent(): boolean;
  /** Returns the configurations that exist. */
  getRegistered(): LiveConfiguration[];
  /** Returns whether API servers trust this replica's certificate for all webhooks that call it. */
  isTrusted(): boolean;
  /** Calls `listener` after each change, with undefined for a deletion. */
  subscribe(listener: (live: LiveConfiguration | undefined) => void): void;
  close(): Promise<void>;
}

export function watchConfigurations({ connection, settings, certificate, log }: RegistrationTask): ConfigurationWatch {
  const { name } = settings;
  const caches = Object.values(CONFIGURATIONS).map((resource) =>
    startCache({ connection, resource, selection: { name }, log }),
  );
  const getRegistered = (): LiveConfiguration[] => caches.flatMap((cache) => cache.get(name) ?? []);
  return {
    synced: Promise.all(caches.map((cache) => cache.synced)),
    isSynced: () => caches.every((cache) => cache.isSynced()),
    isCurrent: () => caches.every((cache) => cache.isCurrent()),
    getRegistered,
    isTrusted: () => getRegistered().every((live) => findUntrustingWebhooks(live, settings, certificate).length === 0),
    subscribe(listener) {
      for (const cache of caches) cache.subscribe((_, after) => listener(after));
    },
    async close() {
      await Promise.all(caches.map((cache) => cache.close()));
    },
  };
}
