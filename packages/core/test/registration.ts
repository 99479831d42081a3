import type { Registration } from "../src/features/rollout/registration.ts";

/** Creates a registration that needs no cluster. By default, it knows no records, and never delays the server. */
export function createRegistration(overrides: Partial<Registration> = {}): Registration {
  return {
    findRecord: async () => undefined,
    unready: () => [],
    isRollingOut: async () => false,
    checkValidity: async () => [],
    trusted: async () => true,
    close: async () => {},
    ...overrides,
  };
}
