import { ServiceError } from "../../diagnostics/errors.ts";
import type { ServiceMock, ServiceSettings } from "../../plugin/service-types.ts";
import type { Call } from "./call.ts";
import { runWithin, ServiceTimeoutError, type TimeLimit } from "./time-limit.ts";
import { type Answer, createHttpTransport, createMockTransport, type Transport } from "./transport.ts";

const OUTAGE_STATUSES = [429, 502, 503, 504];

/** One service of one plugin. It decides which answers are failures for every kind of call. */
export class Backend {
  readonly name: string;
  /** Has no trailing slash. */
  readonly url: string;
  /** How the token is sent. Undefined without one. */
  readonly #tokenUse: string | undefined;
  readonly #transport: Transport;
  #isClosed = false;

  constructor(name: string, source: ServiceSettings | ServiceMock) {
    const isMock = typeof source === "function";
    this.name = name;
    this.url = new URL(isMock ? `https://${name}.invalid` : source.url).href.replace(/(?<!\/)\/+$/, "");
    this.#tokenUse = isMock ? undefined : describeTokenUse(source);
    this.#transport = isMock ? createMockTransport(name, source) : createHttpTransport(name, source);
  }

  /** @throws ServiceError without an answer, or for a status that can't be one */
  async send(call: Call, limit: TimeLimit): Promise<Answer> {
    const attempt = () => runWithin(this.name, limit, () => this.#transport.send(call));
    const answer = await attempt().catch((error: unknown) => {
      // A replica that shuts down resets its connections, and another one can answer at once.
      const hasLostConnection =
        error instanceof ServiceError && error.isOutage && !(error instanceof ServiceTimeoutError);
      if (hasLostConnection && call.readOnly && !this.#isClosed) return attempt();
      throw error;
    });
    const { status } = answer;
    if (status === 401 && this.#tokenUse !== undefined) {
      throw new ServiceError(this.name, "rejected the token (401)", { status, cause: new Error(this.#tokenUse) });
    }
    const problem = findProblem(answer);
    if (problem === undefined) return answer;
    throw new ServiceError(this.name, problem, { status, isOutage: OUTAGE_STATUSES.includes(status) });
  }

  close(): void {
    this.#isClosed = true;
    this.#transport.close();
  }
}

function findProblem({ status, encoding = "", body }: Answer): string | undefined {
  if (status >= 500 || status === 429 || status < 200) return `answered ${status}`;
  if (status >= 300 && status < 400 && status !== 304) return `answered ${status}, and redirects aren't followed`;
  // `fetch` would return compressed bytes, in which a plugin finds nothing to deny.
  if (body.length > 0 && /gzip|deflate|br|zstd|compress/i.test(encoding))
    return `answered ${status} with a compressed body`;
  return undefined;
}

function describeTokenUse({ tokenFile, tokenHeader }: ServiceSettings): string | undefined {
  const header = tokenHeader ?? "Authorization, after Bearer; tokenHeader names another header";
  return tokenFile && `the text of ${tokenFile} was sent in ${header}`;
}
