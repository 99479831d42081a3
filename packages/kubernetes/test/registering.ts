import { randomUUID } from "node:crypto";
import type {
  ClusterConnection,
  ConversionEndpoint,
  KubernetesObject,
  Logger,
  WebhookEndpoint,
} from "@gatewright/core";
import type { Registration, RegistrationContext } from "@gatewright/core/config";
import { type CertificateSource, generateKey, issueCa, issueLeaf } from "@gatewright/core/tls";
import { withReachability } from "@gatewright/test-helpers";
import { waitUntil } from "@gatewright/testing/control-plane";
import { Registry } from "@prometheus-io/client";
import { CONFIGURATIONS } from "../src/configurations/webhook-configurations.ts";
import type { RegisterWebhooksOptions } from "../src/registration/registration-settings.ts";
import type { LiveConfigurations } from "../src/registration/write-configurations.ts";
import { startRegistration } from "../src/replica/run-registration.ts";
import { endpoint } from "./endpoints.ts";

const AS_KUBECTL_EDIT = { fieldManager: "kubectl-edit" };

/** A server certificate for tests and its CA, in PEM. */
export interface TestCertificate {
  readonly ca: string;
  readonly cert: string;
}

export async function issueCertificate(...hosts: string[]): Promise<TestCertificate> {
  const dates = {
    notBefore: new Date(Date.now() - 60_000),
    notAfter: new Date(Date.now() + 3_600_000),
  };
  const caKey = await generateKey();
  const ca = await issueCa(caKey, "test", dates);
  const leaf = { commonName: "hook", hosts, usage: "serverAuth", ...dates } as const;
  return { ca, cert: await issueLeaf(await generateKey(), { cert: ca, key: caKey }, leaf) };
}

/** A running registration of webhooks in a test, without a webhook server. */
export interface TestRegistration {
  readonly registration: Registration;
  /** Log lines, such as `info: registered the webhooks`, followed by the fields as JSON. */
  readonly lines: string[];
  /** Reasons why the server is not ready. Tests can change them. */
  readonly unready: string[];
  /** Replaces the CA that callers must trust. */
  trust(ca: string): void;
  /** Returns the value of `gatewright_registration_<name>`. */
  metric(name: string): Promise<number | undefined>;
  /** Resolves when a line of the log contains this text. */
  untilLogged(text: string): Promise<void>;
}

/** The options of `registerWebhooks`, the server's context, and overrides for `DEFAULT_TIMINGS`. */
export interface TestRegistrationOptions extends RegisterWebhooksOptions {
  pod?: string;
  connection: ClusterConnection;
  certificate: TestCertificate;
  endpoints?: readonly WebhookEndpoint[];
  /** @default an empty record, so that the paths stay plain */
  getRecord?: RegistrationContext["getRecord"];
  sources?: RegistrationContext["sources"];
  conversions?: readonly ConversionEndpoint[];
  unready?: string[];
  roleNamespaces?: string[];
  overlapMs?: number;
  /** @default longer than a test */
  checkMs?: number;
  revertIntervalMs?: number;
  trustMs?: number;
  repeatMs?: number;
  loadMs?: number;
  /** The result of each reachability check. @default true, although no server is listening */
  isReachable?: boolean | "ask the API server";
}

/** Starts the registration of webhooks for a test, with short times between the checks. */
export async function startTestRegistration(options: TestRegistrationOptions): Promise<TestRegistration> {
  const { connection, certificate, unready = [], roleNamespaces, isReachable = true, ...overrides } = options;
  const { endpoints = [endpoint("a.example.com", "validate")], conversions = [] } = options;
  const { getRecord = (phase) => ({ phase, keyId: "", calls: [] }) } = options;
  const lines: string[] = [];
  const log = createRecordingLogger(lines);
  let { ca } = certificate;
  const listeners = new Set<() => void>();
  const source = {
    current: () => ({ cert: certificate.cert }),
    onChange(listener: () => void) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    caBundle: () => ca,
    async close() {},
  } as unknown as CertificateSource;
  const registry = new Registry();
  // `overrides` mixes options and timings. Each of the two arguments ignores the keys that are meant for the other.
  const registration = await startRegistration(
    { settleSeconds: 0, ...overrides },
    {
      connection: async () =>
        isReachable === "ask the API server" ? connection : withReachability(connection, isReachable),
      endpoints,
      getRecord,
      sources: options.sources,
      conversions,
      port: 8443,
      certificate: source,
      log,
      registry,
      unready: async () => unready,
      roleNamespaces,
    },
    { pod: `pod-${randomUUID()}`, retryMs: 50, ...overrides },
  );
  return {
    registration,
    lines,
    unready,
    trust(next) {
      ca = next;
      for (const listener of listeners) listener();
    },
    async metric(name) {
      const metric = await registry.getSingleMetric(`gatewright_registration_${name}`)?.get();
      return metric?.values[0]?.value;
    },
    async untilLogged(text) {
      const what = `the log to say "${text}"`;
      await waitUntil(() => lines.some((line) => line.includes(text)), { what });
    },
  };
}

export async function readRegistered(
  connection: Pick<ClusterConnection, "get">,
  name = "gatewright",
): Promise<LiveConfigurations> {
  return {
    mutate: await connection.get(CONFIGURATIONS.mutate, name),
    validate: await connection.get(CONFIGURATIONS.validate, name),
  };
}

/** Resolves when the registered configurations meet the condition. `what` describes it in the timeout error. */
export async function untilRegistered(
  connection: Pick<ClusterConnection, "get">,
  what: string,
  condition: (live: LiveConfigurations) => unknown,
): Promise<void> {
  await waitUntil(async () => condition(await readRegistered(connection)), { what });
}

/** Changes an object as a user would do. Tries again if somebody else changes it at the same time. */
export async function edit<T extends KubernetesObject>(
  connection: Pick<ClusterConnection, "get" | "update">,
  resource: string,
  name: string,
  change: (object: T) => void,
  namespace?: string,
): Promise<void> {
  await waitUntil(
    async () => {
      const existing = await connection.get(resource, name, namespace === undefined ? {} : { namespace });
      if (existing === undefined) throw new Error(`there is no ${name}`);
      const object = structuredClone(existing) as T;
      change(object);
      await connection.update(resource, object, AS_KUBECTL_EDIT);
      return true;
    },
    { what: `a change of ${name}` },
  );
}

function createRecordingLogger(lines: string[]): Logger {
  const createLogMethod =
    (level: string) =>
    (...line: [object, string] | [string]): void => {
      const [fields, message] = line.length === 1 ? [{}, line[0]] : line;
      const { err, ...otherFields } = fields as { err?: unknown };
      const loggedFields = err instanceof Error ? { ...otherFields, err: err.message } : otherFields;
      lines.push(`${level}: ${message} ${JSON.stringify(loggedFields)}`);
    };
  const log: Logger = {
    debug: createLogMethod("debug"),
    info: createLogMethod("info"),
    warn: createLogMethod("warn"),
    error: createLogMethod("error"),
    child: () => log,
  };
  return log;
}
