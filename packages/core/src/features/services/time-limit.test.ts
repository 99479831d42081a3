import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { catchError } from "../../../test/test-authority.ts";
import { until, useServices } from "../../../test/test-service.ts";

describe("the time limit of a call to a service", () => {
  const { startService, startCaller, skip } = useServices();
  afterEach(() => mock.timers.reset());

  it("ends 250 ms before the deadline, so that the plugin can warn, and closes the connection", async () => {
    const service = await startService();
    const { review } = await startCaller(service.settings);
    service.hang();
    mock.timers.enable({ apis: ["setTimeout"] });
    const outcome = review((scanner, { warn }) => scanner.json("/").catch(({ message }: Error) => warn(message)));
    await until(() => service.received.length === 1);
    skip(19_750);
    mock.timers.tick(19_751);
    const { errors, warnings } = await outcome;
    expect(errors).to.deep.equal([]);
    expect(JSON.stringify(warnings)).to.match(/scanner\W+ did not answer within the remaining [\d.]+ s/);
    await until(async () => (await service.countConnections()) === 0);
    expect(service.received).to.have.length(1);
  });

  it("also covers a body that never ends", async () => {
    const service = await startService();
    const { call } = await startCaller(service.settings);
    const hasStarted = Promise.withResolvers<unknown>();
    service.answer = (response) => response.write("[", hasStarted.resolve);
    mock.timers.enable({ apis: ["setTimeout"] });
    const error = catchError(() => call((scanner) => scanner.json("/")));
    await hasStarted.promise;
    mock.timers.tick(19_751);
    expect(await error).to.include({ code: "GW_SERVICE", isOutage: true });
  });

  it("sends nothing once the time is up, but still uses the cache", async () => {
    const service = await startService();
    const { call } = await startCaller(service.settings, { sideEffects: "NoneOnDryRun" });
    const results = await call(async (scanner) => {
      await scanner.json("/", { cacheSeconds: 600 });
      skip(30_000);
      return [
        await scanner.json("/", { cacheSeconds: 600 }),
        (await catchError(() => scanner.json("/", { body: 1 }))).code,
      ];
    });
    expect(results).to.deep.equal([{ count: 1 }, "GW_SERVICE"]);
    expect(service.received).to.have.length(1);
  });
});
