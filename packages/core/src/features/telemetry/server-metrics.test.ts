import { expect } from "chai";
import { describe, it } from "mocha";
import { labelValues, parseExposition } from "../../../test/prometheus.ts";
import { createReview, plugin } from "../../../test/reviews.ts";
import { getPlain, useServers, WEBHOOK } from "../../../test/servers.ts";
import type { SetupContext } from "../../plugin/define-plugin.ts";
import type { PluginCounter } from "../../plugin/metric-types.ts";

describe("the metrics endpoint", () => {
  const start = useServers();

  it("exposes counts, plugin metrics and the certificate's expiry, without request data as labels", async () => {
    const enforced = plugin("one", {
      setup: (context) => (context as SetupContext<never>).metrics.counter({ name: "calls_total", help: "Calls" }),
      mutate: ({ object, name }) => {
        if (name === "patched") object.metadata.labels["x"] = "1";
        if (name === "not-json") object.spec["replicas"] = NaN;
      },
      validate: async ({ name }, { deny, signal, state }) => {
        (state as PluginCounter).inc();
        if (name === "denied") deny("no");
        if (name === "broken") throw new Error("broken");
        if (name === "slow") await new Promise((resolve) => signal.addEventListener("abort", resolve));
      },
    });
    const audited = plugin("two", { validate: (_r, { deny }) => deny("never enforced") });
    const server = await start({
      [WEBHOOK]: {
        plugins: [
          { plugin: enforced, timeoutSeconds: 0.5 },
          { plugin: audited, enforcement: "audit" },
        ],
      },
    });
    const send = (phase: string, name: string) => {
      const [headers, body] = [{ "Content-Type": "application/json" }, createReview({ name, namespace: name })];
      return server.call(`/${phase}/${WEBHOOK}`, { method: "POST", headers, body });
    };
    for (const name of ["patched", "plain", "not-json"]) await send("mutate", name);
    await Promise.all(["denied", "denied", "broken", "slow", "plain"].map((name) => send("validate", name)));
    await server.call(`/validate/${WEBHOOK}`, { method: "POST" });
    await server.call("/nowhere-that-anybody-made-up");
    const scrape = await getPlain(`http://127.0.0.1:${server.server.metricsPort}/metrics`);
    const samples = parseExposition(scrape.body);
    const count = (name: string, labels: string) => samples.get(`gatewright_${name}{webhook="${WEBHOOK}",${labels}}`);
    const countByResult = (phase: string) =>
      Object.fromEntries(
        ["allow", "change", "deny", "error"].map((result) => [
          result,
          count("review_duration_seconds_count", `phase="${phase}",result="${result}"`),
        ]),
      );
    expect(countByResult("mutate")).to.deep.equal({ allow: 1, change: 1, deny: 0, error: 1 });
    expect(countByResult("validate")).to.deep.equal({ allow: 1, change: 0, deny: 2, error: 2 });
    expect(count("handler_duration_seconds_count", 'plugin="one"')).to.equal(8);
    expect(count("handler_duration_seconds_count", 'plugin="two"')).to.equal(5);
    expect(count("handler_errors_total", 'plugin="one",code="GW_PLUGIN_ERROR"')).to.equal(1);
    expect(count("handler_errors_total", 'plugin="one",code="GW_PLUGIN_TIMEOUT"')).to.equal(1);
    expect(count("handler_errors_total", 'plugin="one",code="GW_PATCH_NOT_JSON"')).to.equal(1);
    expect(count("unenforced_total", 'plugin="two",kind="denial",enforcement="audit"')).to.equal(5);
    expect(samples.get('gatewright_bad_requests_total{status="415"}')).to.equal(1);
    expect(samples.get('gatewright_bad_requests_total{status="404"}')).to.equal(1);
    const pluginCounter = `gatewright_plugin_one_calls_total{webhook="${WEBHOOK}"}`;
    expect(samples.get(pluginCounter)).to.equal(5);
    const expiry = samples.get('gatewright_certificate_expiry_timestamp_seconds{certificate="leaf"}') ?? 0;
    expect(expiry).to.be.above(Date.now() / 1000);
    expect(labelValues(samples, "webhook")).to.deep.equal([WEBHOOK]);
    expect(labelValues(samples, "plugin")).to.have.members(["one", "two"]);
    for (const name of ["denied", "patched", "alice", "made-up"]) {
      expect([...samples.keys()].join("\n")).not.to.include(name);
    }
  });
});
