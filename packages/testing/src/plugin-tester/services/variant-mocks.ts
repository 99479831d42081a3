import type { ServiceMock } from "@gatewright/core";
import type { AdmissionResult } from "../../admission/admit.ts";

/** Neither an admission, nor a denial, nor an error of the plugin. */
const NO_RESULT = { allowed: false, deniedBy: undefined, errors: [], patches: [] };

/** A case's mocks, for its variants. A mock may throw for a call that no case makes, which says nothing about the plugin. */
export class VariantMocks {
  readonly services: Readonly<Record<string, ServiceMock>>;
  #errorCount = 0;

  constructor(mocks: Readonly<Record<string, ServiceMock>> = {}) {
    this.services = Object.fromEntries(Object.entries(mocks).map(([name, mock]) => [name, this.#countErrors(mock)]));
  }

  /** Sends a variant, and discards its result if a mock has thrown meanwhile. */
  async send<Result extends Partial<AdmissionResult>>(send: () => Promise<Result>): Promise<Result> {
    const countBefore = this.#errorCount;
    const result = await send();
    return this.#errorCount === countBefore ? result : { ...result, ...NO_RESULT };
  }

  #countErrors(mock: ServiceMock): ServiceMock {
    return async (request) => {
      try {
        return await mock(request);
      } catch (error) {
        this.#errorCount++;
        throw error;
      }
    };
  }
}
