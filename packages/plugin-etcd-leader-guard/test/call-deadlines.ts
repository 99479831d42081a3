import { mock } from "node:test";
import { Channel } from "@grpc/grpc-js";
import { afterEach, beforeEach } from "mocha";

/**
 * Removes the deadlines from the gRPC calls of a suite that tests how connections fail. Otherwise, a call would report
 * a timeout instead if the process stalls.
 */
export function ignoreCallDeadlines(): void {
  const { createCall } = Channel.prototype;
  beforeEach(() => {
    mock.method(
      Channel.prototype,
      "createCall",
      function (this: Channel, ...[method, , ...rest]: Parameters<Channel["createCall"]>) {
        return createCall.call(this, method, Number.POSITIVE_INFINITY, ...rest);
      },
    );
  });
  afterEach(() => mock.restoreAll());
}
