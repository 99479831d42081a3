import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { formatYaml } from "@gatewright/simulator/yaml";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findPromtool } from "../../../../../scripts/find-promtool.ts";
import { plainInstallation } from "../../../test/installations.ts";
import { createPrometheusRule } from "./prometheus-rule.ts";

const run = promisify(execFile);
const { groups } = createPrometheusRule(plainInstallation, { labels: {} }).spec;
const alerts = groups.flatMap(({ rules }) => rules);

describe("the PrometheusRule, tested with promtool", () => {
  let folder: string;
  let promtool: string;
  before(async function () {
    const found = await findPromtool();
    if (found === undefined) {
      console.log("skipped the tests with promtool: Debian's package prometheus has it");
      return this.skip();
    }
    promtool = found;
    folder = await mkdtemp(join(tmpdir(), "gatewright-rules-"));
    await writeFile(join(folder, "rules.yaml"), formatYaml({ groups }));
  });
  after(async () => {
    if (folder !== undefined) await rm(folder, { recursive: true });
  });

  const { name: job, namespace } = plainInstallation;
  const replica = `namespace="${namespace}",job="${job}",instance="a"`;
  const deployment = `namespace="${namespace}",job="kube-state-metrics",deployment="${job}"`;
  // promtool's clock starts at 0.
  const expiresInDays = (days: number) => `${days * 86_400}x180`;
  const apiServer = 'namespace="default",job="apiserver",name="pods.example.com",type="admit"';
  const unreachable = ({ current }: { current: number }) => ({
    [`gatewright_registration_reachable{${replica}}`]: "0x180",
    [`gatewright_registration_current{${replica}}`]: `${current}x180`,
  });
  const serviceCalls = (values: Record<string, string>) =>
    Object.fromEntries(
      Object.entries(values).map(([result, series]) => [
        `gatewright_service_call_duration_seconds_count{${replica},plugin="p",service="scanner",result="${result}"}`,
        series,
      ]),
    );
  /**
   * For each alert, samples that make the alert fire, and samples that do not. There are two samples a minute for 90
   * minutes. 0.5 s is a bound of the histogram.
   */
  const cases: [alert: string, fires: Record<string, string>, silent: Record<string, string>][] = [
    [
      "NotRegistered",
      // No replica runs.
      {},
      { [`gatewright_registration_current{${replica}}`]: "1x180" },
    ],
    ["NotEnforcedYet", unreachable({ current: 0 }), unreachable({ current: 1 })],
    ["Unreachable", unreachable({ current: 1 }), unreachable({ current: 0 })],
    [
      "ConversionNotRegistered",
      { [`gatewright_registration_conversion_current{${replica},crd="w"}`]: "0x180" },
      { [`gatewright_registration_conversion_current{${replica},crd="w"}`]: "1x180" },
    ],
    [
      "CallsFail",
      {
        [`apiserver_admission_webhook_rejection_count{${apiServer},operation="CREATE",error_type="calling_webhook_error",rejection_code="503"}`]:
          "0+1x180",
        [`apiserver_admission_webhook_fail_open_count{${apiServer}}`]: "0+1x180",
      },
      {
        // Denials, errors of a plugin, and failed calls to another server.
        [`apiserver_admission_webhook_rejection_count{${apiServer},operation="CREATE",error_type="no_error",rejection_code="403"}`]:
          "0+1x180",
        [`apiserver_admission_webhook_rejection_count{${apiServer},operation="CREATE",error_type="calling_webhook_error",rejection_code="500"}`]:
          "0+1x180",
        'apiserver_admission_webhook_fail_open_count{name="a.other.com",type="admit"}': "0+1x180",
      },
    ],
    [
      "ReplicasMissing",
      {
        [`kube_deployment_status_replicas_available{${deployment}}`]: "1x180",
        [`kube_deployment_spec_replicas{${deployment}}`]: "2x180",
      },
      {
        [`kube_deployment_status_replicas_available{${deployment}}`]: "2x180",
        [`kube_deployment_spec_replicas{${deployment}}`]: "2x180",
      },
    ],
    [
      "Errors",
      { [`gatewright_review_duration_seconds_count{${replica},webhook="w",result="error"}`]: "0+1x180" },
      { [`gatewright_review_duration_seconds_count{${replica},webhook="w",result="deny"}`]: "0+1x180" },
    ],
    [
      "ServiceFails",
      serviceCalls({ outage: "0+1x180", ok: "0x180", cached: "0+1000x180" }),
      // A busy service that fails now and then.
      serviceCalls({ outage: "0+1x180", ok: "0+100x180" }),
    ],
    [
      "ConversionsFail",
      { [`gatewright_conversion_duration_seconds_count{${replica},crd="w",result="failure"}`]: "0+1x180" },
      { [`gatewright_conversion_duration_seconds_count{${replica},crd="w",result="success"}`]: "0+1x180" },
    ],
    [
      "Slow",
      {
        [`gatewright_review_duration_seconds_bucket{${replica},webhook="w",le="0.5"}`]: "0+1x180",
        [`gatewright_review_duration_seconds_bucket{${replica},webhook="w",le="2.5"}`]: "0+2x180",
        [`gatewright_review_duration_seconds_bucket{${replica},webhook="w",le="+Inf"}`]: "0+2x180",
      },
      {
        [`gatewright_review_duration_seconds_bucket{${replica},webhook="w",le="0.5"}`]: "0+2x180",
        [`gatewright_review_duration_seconds_bucket{${replica},webhook="w",le="+Inf"}`]: "0+2x180",
      },
    ],
    [
      "CertificateExpires",
      { [`gatewright_certificate_expiry_timestamp_seconds{${replica},certificate="leaf"}`]: expiresInDays(6) },
      { [`gatewright_certificate_expiry_timestamp_seconds{${replica},certificate="leaf"}`]: expiresInDays(8) },
    ],
    [
      "ExceptionEnds",
      {
        [`gatewright_exception_expiry_timestamp_seconds{${replica},plugin="p",exception="shop/*"}`]: expiresInDays(13),
      },
      {
        [`gatewright_exception_expiry_timestamp_seconds{${replica},plugin="p",exception="shop/*"}`]: expiresInDays(15),
      },
    ],
    [
      "CacheStale",
      { [`gatewright_cluster_cache_stale{${replica},resource="v1/pods"}`]: "1x180" },
      { [`gatewright_cluster_cache_stale{${replica},resource="v1/pods"}`]: "0x180" },
    ],
  ];

  it("has a test case for every alert", () => {
    expect(cases.map(([name]) => `Gatewright${name}`)).to.deep.equal(alerts.map(({ alert }) => alert));
  });

  type Series = Record<string, string>;

  /** Runs `promtool test rules`. An alert must fire with the labels of this installation, or not at all. */
  async function assertAlerts(tests: { name: string; samples: Series; fires: boolean }[]): Promise<void> {
    const firing = { labels: `{namespace="${namespace}",job="${job}"}`, value: 1 };
    const toTest = ({ name, samples, fires }: (typeof tests)[number]) => ({
      interval: "30s",
      input_series: Object.entries(samples).map(([series, values]) => ({ series, values })),
      // Use a query, because `alert_rule_test` would need all labels and annotations.
      promql_expr_test: [
        {
          expr: `count by (namespace, job) (ALERTS{alertname="Gatewright${name}",alertstate="firing"})`,
          eval_time: "80m",
          exp_samples: fires ? [firing] : [],
        },
      ],
    });
    await runTests(tests.map(toTest));
  }

  async function runTests(tests: object[]): Promise<void> {
    const file = join(folder, "tests.yaml");
    await writeFile(file, formatYaml({ rule_files: ["rules.yaml"], tests }));
    const { stdout } = await run(promtool, ["test", "rules", file]).catch((error: { stdout: string; stderr: string }) =>
      expect.fail(error.stdout + error.stderr),
    );
    expect(stdout).to.include("SUCCESS");
  }

  it("passes promtool's lint", async () => {
    const { stdout } = await run(promtool, ["check", "rules", "--lint=all", "--lint-fatal", "rules.yaml"], {
      cwd: folder,
    });
    expect(stdout).to.include(`SUCCESS: ${alerts.length} rules found`);
  });

  it("fires each alert for unhealthy samples, with the labels namespace and job, but not for healthy ones", () =>
    assertAlerts(
      cases.flatMap(([name, unhealthy, healthy]) => [
        { name, samples: unhealthy, fires: true },
        { name, samples: healthy, fires: false },
      ]),
    ));

  it("fires CallsFail for a webhook that was split off, but not for another server's subdomain", () => {
    const failing = (prefix: string, fires: boolean) => ({
      name: "CallsFail",
      samples: { [`apiserver_admission_webhook_fail_open_count{name="${prefix}.pods.example.com"}`]: "0+1x180" },
      fires,
    });
    return assertAlerts([
      failing("run-as-nonroot", true),
      failing("run-as-nonroot-2.run-as-nonroot", true),
      failing("other", false),
    ]);
  });

  it("fires ReplicasMissing for a stalled rollout, although all wanted replicas are available", () => {
    const rollout = (wanted: number, updated: string, unavailable: string, fires: boolean) => ({
      name: "ReplicasMissing",
      samples: {
        [`kube_deployment_spec_replicas{${deployment}}`]: `${wanted}x180`,
        [`kube_deployment_status_replicas_available{${deployment}}`]: `${wanted}x180`,
        [`kube_deployment_status_replicas_updated{${deployment}}`]: updated,
        [`kube_deployment_status_replicas_unavailable{${deployment}}`]: unavailable,
      },
      fires,
    });
    return assertAlerts([
      rollout(2, "1x180", "1x180", true),
      rollout(1, "1x180", "1x180", true),
      // The Deployment is paused, or a quota denies its new ReplicaSet.
      rollout(2, "0x180", "0x180", true),
      rollout(2, "2x180", "0x180", false),
      // This rollout began five minutes ago.
      rollout(2, "2x149 1x30", "0x149 1x30", false),
    ]);
  });

  it("names the service and the result in ServiceFails, which stray failures never fire", async () => {
    const toSeries = (samples: Series) => Object.entries(samples).map(([series, values]) => ({ series, values }));
    const labels = { severity: "warning", namespace, job, plugin: "p", service: "scanner", result: "error" };
    const summary = "25% of the calls from plugin p to service scanner end in an error.";
    const failing = {
      input_series: toSeries(serviceCalls({ error: "0+1x60", outage: "0x60", ok: "0+3x60" })),
      alert_rule_test: [
        {
          alertname: "GatewrightServiceFails",
          eval_time: "20m",
          exp_alerts: [{ exp_labels: labels, exp_annotations: { summary } }],
        },
      ],
    };
    // These are the only calls: one, a burst, and two that are four minutes apart.
    const stray = ["0x20 1x60", "0x20 30x60", "0x20 1x7 2x60"].map((outage) => ({
      input_series: toSeries(serviceCalls({ outage, ok: "0x80" })),
      promql_expr_test: [
        {
          expr: 'count by (alertstate) (max_over_time(ALERTS{alertname="GatewrightServiceFails"}[1h]))',
          eval_time: "40m",
          exp_samples: [{ labels: '{alertstate="pending"}', value: 1 }],
        },
      ],
    }));
    await runTests([failing, ...stray].map((test) => ({ interval: "30s", ...test })));
  });

  it("ignores an installation with the same name in another namespace", () => {
    const moveToOtherNamespace = (samples: Series): Series =>
      Object.fromEntries(
        Object.entries(samples).map(([series, values]) => [series.replace(namespace, "other"), values]),
      );
    return assertAlerts(
      cases
        // The API server's metrics have only the name of a webhook.
        .filter(([name]) => name !== "CallsFail")
        .flatMap(([name, unhealthy, healthy]) => [
          { name, samples: { ...unhealthy, ...moveToOtherNamespace(healthy) }, fires: true },
          { name, samples: { ...healthy, ...moveToOtherNamespace(unhealthy) }, fires: false },
        ]),
    );
  });
});
