import { isWaiting, type Log, listConversionProblems } from "./server-log.ts";
import type { StatusRow } from "./status-row.ts";

/** A certificate with fewer days left is an error, as in the `GatewrightCertificateExpires` alert. */
const CERTIFICATE_ERROR_DAYS = 7;
/** An exception with fewer days left gets a warning. */
const EXCEPTION_WARNING_DAYS = 14;
const SECONDS_PER_DAY = 86_400;

/** Matches `metric{labels} value` in the Prometheus text format. */
const SAMPLE = /^(\w+)(?:\{(.*)\})? (\S+)$/s;
/** Matches `name="value"` in the labels of a sample. */
const LABEL = /(\w+)="((?:[^"\\]|\\.)*)"/g;

interface Sample {
  readonly metric: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/**
 * Returns the rows for conversions, certificates, caches and expiring exceptions.
 *
 * @param scrapes - each replica's response to `/metrics`
 * @param log - the combined log of the replicas
 */
export function checkMetrics(scrapes: readonly string[], log: Log): StatusRow[] {
  const samples = scrapes.flatMap(parseMetrics);
  const select = (name: string) => samples.filter(({ metric }) => metric === name);
  return [
    ...checkConversions(select("gatewright_registration_conversion_current"), log),
    checkCertificates(select("gatewright_certificate_expiry_timestamp_seconds")),
    checkCaches(select("gatewright_cluster_cache_stale")),
    ...checkExceptions(select("gatewright_exception_expiry_timestamp_seconds")),
  ];
}

function parseMetrics(text: string): Sample[] {
  // Only a line feed ends a sample. A label can contain other line separators, such as U+2028.
  const matches = text.split("\n").map((line) => SAMPLE.exec(line));
  return matches
    .filter((match) => match !== null)
    .map(([, metric = "", labelList = "", value]) => {
      const labels = [...labelList.matchAll(LABEL)].map(([, name, labelValue]) => [name, labelValue]);
      return { metric, labels: Object.fromEntries(labels), value: Number(value) };
    });
}

/**
 * Returns a row for each conversion that the leader hasn't registered as configured. The log only supplies the reason,
 * because no log line marks the end of a problem.
 */
function checkConversions(samples: readonly Sample[], log: Log): StatusRow[] {
  const problems = listConversionProblems(log);
  return samples
    .filter(({ value }) => value === 0)
    .map(({ labels: { crd } }) => {
      const latest = problems.findLast((problem) => problem.crd === crd);
      const message = latest?.msg ?? "the conversion webhook is not registered as configured";
      const reason = latest?.reason ?? "see the leader's log";
      const status = latest !== undefined && isWaiting(latest) ? "warning" : "error";
      return { subject: "conversion", status, details: `${crd}: ${message}: ${reason}` };
    });
}

function checkCertificates(samples: readonly Sample[]): StatusRow {
  const certificates = findEarliestExpiries(samples, ({ labels }) => `${labels["certificate"]}`);
  return {
    subject: "certificates",
    status: certificates.some(({ days }) => days < CERTIFICATE_ERROR_DAYS) ? "error" : "ok",
    details: certificates.map(({ name, days }) => `${name}: ${Math.floor(days)} days left`).join(", "),
  };
}

function checkCaches(samples: readonly Sample[]): StatusRow {
  const stale = new Set(samples.filter(({ value }) => value > 0).map(({ labels }) => labels["resource"]));
  if (stale.size === 0) return { subject: "caches", status: "ok", details: "all are up to date" };
  return { subject: "caches", status: "error", details: `not receiving watch events for ${[...stale].join(", ")}` };
}

function checkExceptions(samples: readonly Sample[]): StatusRow[] {
  return findEarliestExpiries(samples, ({ labels }) => `${labels["plugin"]}: ${labels["exception"]}`)
    .filter(({ days }) => days < EXCEPTION_WARNING_DAYS)
    .map(({ name, days }) => ({
      subject: "exception",
      status: "warning",
      details: `${name} expires in ${Math.floor(days)} days`,
    }));
}

/** Returns the days until the earliest expiry that any replica reports for each name. */
function findEarliestExpiries(
  samples: readonly Sample[],
  getName: (sample: Sample) => string,
): { name: string; days: number }[] {
  return [...Map.groupBy(samples, getName)].map(([name, group]) => ({
    name,
    days: (Math.min(...group.map(({ value }) => value)) - Date.now() / 1000) / SECONDS_PER_DAY,
  }));
}
