/**
 * An automatic registration records which plugins each webhook is for, and its paths end with the record's ID. So a
 * replica knows what a call expects, even if another version has registered it.
 *
 * The record is a stored format that older versions read too: only add optional fields.
 */
import { createHmac, hash as digest } from "node:crypto";
import { isPlain, isRecord } from "../../json/values.ts";
import type { Rule } from "../../k8s/rule.ts";
import { isApplied } from "../../review/enforcement.ts";
import { type Phase, toEndpoint } from "../../webhook/endpoint.ts";
import type { RunningPlugin, RunningWebhook } from "../../webhook/running-plugin.ts";
import { splitPhaseByHooks } from "../../webhook/separate-versions.ts";
import { type Selectors, toSelectors } from "./selectors.ts";

/** What the webhooks of one phase were registered for. @internal */
export interface RegistrationRecord {
  readonly phase: Phase;
  /** Identifies the key of the `options` hashes. Hashes with different keys can't be compared. */
  readonly keyId: string;
  readonly calls: readonly RecordedCall[];
  /** A hash for each service of each enforced plugin, in any phase. Missing if there are none. */
  readonly services?: readonly string[] | undefined;
  /** Only in the validating record, and only if `gatewright-server` runs a configuration module in a Deployment. */
  readonly sources?: RecordedSources | undefined;
}

/**
 * The hashes of a configuration module, which comes first, and of the files that it imports, by their relative paths.
 * Two versions of a file are the same if they agree in any position. A file that can't be compared has no hashes.
 * @internal
 */
export type SourceHashes = ReadonlyMap<string, readonly string[]>;

/** `SourceHashes` as short checksums with a key, which can be published. @internal */
export interface RecordedSources {
  /** Identifies the key, and the way of hashing. Checksums with different IDs can't be compared. */
  readonly keyId: string;
  readonly files: Readonly<Record<string, readonly string[]>>;
}

/** One registered webhook. @internal */
export interface RecordedCall extends Selectors {
  readonly name: string;
  /** The path without the record's ID. */
  readonly path: string;
  readonly matchPolicy: "Exact" | "Equivalent";
  readonly plugins: readonly RecordedPlugin[];
}

/** @internal */
export interface RecordedPlugin {
  readonly name: string;
  /** False in warn and audit mode, unless the plugin's changes and side effects apply anyway. */
  readonly isApplied: boolean;
  /** A keyed hash of the plugin's configuration and settings. */
  readonly options: string;
  /** Includes the rules for workloads, if the plugin reviews their Pod templates. */
  readonly rules: readonly Rule[];
}

/** A webhook with only the plugins of one phase, and its entry in the record. */
export interface OwnCall {
  readonly webhook: RunningWebhook;
  readonly call: RecordedCall;
}

/**
 * Returns the record of this version. Many users can read it, and options can contain passwords, so their hashes need
 * a secret.
 *
 * @param secret - a text that the replicas of all versions know
 */
export function createRecord(webhooks: readonly RunningWebhook[], phase: Phase, secret: string): RegistrationRecord {
  const calls = listOwnCalls(webhooks, phase, secret).map(({ call }) => call);
  // Warn mode doesn't show that a service works, because its failures stall no rollout.
  const services = listEnforced(webhooks).flatMap((plugin) =>
    Object.keys(plugin.serviceSettings).map((service) => hashService(plugin, service)),
  );
  return { phase, keyId: getKeyId(secret), calls, ...(services.length > 0 && { services }) };
}

export function listEnforced(webhooks: readonly RunningWebhook[]): RunningPlugin[] {
  return webhooks.flatMap(({ plugins }) => plugins).filter(({ enforcement }) => enforcement === "enforce");
}

/**
 * Returns an entry of the record's `services`. The settings only name the files with credentials, so it needs no secret.
 * That keeps it comparable when the certificate's key changes during an outage.
 */
export function hashService({ name, serviceSettings }: RunningPlugin, service: string): string {
  return digest("sha256", stringify([name, service, serviceSettings[service]])).slice(0, 16);
}

export function getKeyId(secret: string): string {
  return hash("", secret);
}

export function listOwnCalls(webhooks: readonly RunningWebhook[], phase: Phase, secret: string): OwnCall[] {
  return webhooks
    .flatMap((webhook) => splitPhaseByHooks(webhook, phase))
    .map((webhook) => {
      const { name, path, matchPolicy = "Equivalent" } = toEndpoint(webhook, phase);
      const plugins = webhook.plugins.map((plugin) => ({
        name: plugin.name,
        isApplied: isApplied(plugin, phase),
        options: hash(formatOptions(plugin), secret),
        rules: toEndpoint({ ...webhook, plugins: [plugin] }, phase).rules,
      }));
      return { webhook, call: { name, path, matchPolicy, ...toSelectors(webhook.registration), plugins } };
    });
}

/** Leaves out `podTemplates`, because the review of a template is always a dry run. */
function formatOptions({ config, enforcement, exceptions, serviceSettings }: RunningPlugin): string {
  // The hash is stored, so it must stay the same for a plugin without services.
  const services = Object.keys(serviceSettings).length > 0 ? [serviceSettings] : [];
  return stringify([config, enforcement, exceptions, ...services]);
}

/** Returns the same text for equal settings, in whatever order their keys are. */
function stringify(settings: unknown): string {
  return JSON.stringify(settings, (_, value: unknown) => {
    if (typeof value === "bigint") return String(value);
    if (!isRecord(value)) return value;
    if (isPlain(value)) return Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    // A Standard Schema can return instances of any class. Others than these may have cycles, or state that changes.
    if (value instanceof RegExp) return String(value);
    return value instanceof Map || value instanceof Set ? [...value] : null;
  });
}

function hash(text: string, secret: string): string {
  return createHmac("sha256", secret).update(text).digest("hex").slice(0, 16);
}
