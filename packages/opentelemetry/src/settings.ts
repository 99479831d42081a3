/**
 * The variables of https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/ that
 * `@opentelemetry/sdk-trace` leaves to its users.
 */
import { GatewrightError } from "@gatewright/core";
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
} from "@opentelemetry/sdk-trace";

export interface Settings {
  readonly protocol: "http/protobuf" | "grpc";
  readonly sampler: Sampler;
  /** Options of `BatchSpanProcessor`. */
  readonly batch: {
    readonly maxQueueSize: number;
    readonly maxExportBatchSize: number;
    readonly scheduledDelayMillis: number;
    readonly exportTimeoutMillis: number;
  };
}

type Env = Readonly<Record<string, string | undefined>>;

/**
 * Returns undefined if the variables turn tracing off.
 *
 * @throws GatewrightError `GW_CONFIG_INVALID` for a value that would be ignored
 */
export function readSettings(env: Env): Settings | undefined {
  if (readChoice(env, "OTEL_SDK_DISABLED", ["false", "true"]) === "true") return undefined;
  if (readChoice(env, "OTEL_TRACES_EXPORTER", ["otlp", "none"]) === "none") return undefined;
  const protocol = readChoice(env, getExporterVariable(env, "PROTOCOL"), ["http/protobuf", "grpc"]);
  const endpointVariable = getExporterVariable(env, "ENDPOINT");
  const endpoint = read(env, endpointVariable);
  // gRPC also accepts a host and a port. The message has no value, because a URL can contain a password.
  if (protocol !== "grpc" && endpoint !== undefined && !/^https?:$/.test(URL.parse(endpoint)?.protocol ?? "")) {
    refuse(`${endpointVariable} must be a URL such as http://collector:4318`);
  }
  if (read(env, "OTEL_PROPAGATORS")?.toLowerCase().includes("tracecontext") === false) {
    refuse("OTEL_PROPAGATORS must include tracecontext, because the API server sends no other format");
  }
  if (read(env, "OTEL_CONFIG_FILE") !== undefined) {
    refuse(
      "OTEL_CONFIG_FILE is not supported: use the other variables, or start an OpenTelemetry SDK before the server",
    );
  }
  const pairs = read(env, "OTEL_RESOURCE_ATTRIBUTES")?.split(",") ?? [];
  // The SDK would drop all attributes.
  if (pairs.some((pair) => pair.trim() !== "" && !/^[^=]+=[^=]*$/.test(pair.trim()))) {
    refuse("OTEL_RESOURCE_ATTRIBUTES must have the form key=value,key=value");
  }
  const batch = {
    maxQueueSize: readCount(env, "OTEL_BSP_MAX_QUEUE_SIZE", 2_048),
    maxExportBatchSize: readCount(env, "OTEL_BSP_MAX_EXPORT_BATCH_SIZE", 512),
    scheduledDelayMillis: readCount(env, "OTEL_BSP_SCHEDULE_DELAY", 5_000),
    exportTimeoutMillis: readCount(env, "OTEL_BSP_EXPORT_TIMEOUT", 30_000),
  };
  return { protocol, sampler: readSampler(env), batch };
}

function readSampler(env: Env): Sampler {
  const name = readChoice(env, "OTEL_TRACES_SAMPLER", [
    "parentbased_always_on",
    "parentbased_always_off",
    "parentbased_traceidratio",
    "always_on",
    "always_off",
    "traceidratio",
  ]);
  let root: Sampler = name.endsWith("always_off") ? new AlwaysOffSampler() : new AlwaysOnSampler();
  if (name.endsWith("traceidratio")) {
    const text = read(env, "OTEL_TRACES_SAMPLER_ARG") ?? "1";
    const ratio = Number(text);
    if (!(ratio >= 0 && ratio <= 1)) refuse(`OTEL_TRACES_SAMPLER_ARG is "${text}": use a number from 0 to 1`);
    root = new TraceIdRatioBasedSampler(ratio);
  }
  return name.startsWith("parentbased_") ? new ParentBasedSampler({ root }) : root;
}

/** Returns the name of the variable for traces if it is set, and otherwise that of the variable for all signals. */
function getExporterVariable(env: Env, setting: string): string {
  const name = `OTEL_EXPORTER_OTLP_TRACES_${setting}`;
  return read(env, name) === undefined ? `OTEL_EXPORTER_OTLP_${setting}` : name;
}

/** The first choice is the default. */
function readChoice<const Choice extends string>(env: Env, name: string, choices: [Choice, ...Choice[]]): Choice {
  const text = read(env, name) ?? choices[0];
  const choice = choices.find((candidate) => candidate === text.toLowerCase());
  return choice ?? refuse(`${name} is "${text}", which is not supported: use one of ${choices.join(", ")}`);
}

function readCount(env: Env, name: string, otherwise: number): number {
  const text = read(env, name) ?? String(otherwise);
  return /^[1-9]\d{0,8}$/.test(text) ? Number(text) : refuse(`${name} is "${text}": use a whole number above 0`);
}

/** An empty variable counts as not set. */
function read(env: Env, name: string): string | undefined {
  return env[name]?.trim() || undefined;
}

function refuse(message: string): never {
  throw new GatewrightError("GW_CONFIG_INVALID", message);
}
