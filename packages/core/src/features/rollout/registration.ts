import type { Registry } from "@prometheus-io/client";
import type { Logger } from "../../diagnostics/logger.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import type { CertificateSource } from "../../tls/certificate-source.ts";
import type { Phase, WebhookEndpoint } from "../../webhook/endpoint.ts";
import type { ConversionEndpoint } from "../conversion/endpoint.ts";
import type { RegistrationRecord, SourceHashes } from "./record.ts";

/**
 * Parts of the server that a `RegistrationProvider` needs to register the webhooks in the cluster, such as the TLS
 * certificate.
 * @internal
 */
export interface RegistrationContext {
  /**
   * Returns the server's connection to the cluster. It is created on the first call and closed with the server.
   *
   * @throws GatewrightError `GW_CLUSTER_CONFIG` if the server has no `cluster`, or cannot connect to it.
   */
  connection(): Promise<ClusterConnection>;
  /** The mutating and validating endpoints of all webhooks, in the configured order. */
  readonly endpoints: readonly WebhookEndpoint[];
  /** Returns the record of one phase of `endpoints`. Its hashes of options change with the certificate's key. */
  getRecord(phase: Phase): RegistrationRecord;
  /** The files that the server runs, which the record lists for the CLI. @default unknown */
  readonly sources?: SourceHashes | undefined;
  /** The conversion webhooks, with the fields for their registration. */
  readonly conversions: readonly ConversionEndpoint[];
  /** The port on which the server listens for reviews. */
  readonly port: number;
  readonly certificate: CertificateSource;
  readonly log: Logger;
  /** The registry for the metrics of the registration. */
  readonly registry: Registry;
  /** Namespaces in which the server has a Role for its plugins' Leases and `reads`, besides its own. @default none */
  readonly roleNamespaces?: readonly string[] | undefined;
  /** Resources that a plugin reads with `optional: true`, such as `example.com/v1/widgets`. @default none */
  readonly optionalResources?: readonly string[] | undefined;
  /**
   * Returns the plugins that are not ready; empty if all are ready.
   *
   * @param options - `ignoreUnserved` tolerates a custom or aggregated resource that the API server can't serve
   */
  unready(options?: { ignoreUnserved: boolean }): Promise<string[]>;
}

/** Manages the registration of the server's webhooks in the cluster while the server runs. @internal */
export interface Registration {
  /**
   * Returns the record that a registered path names. It's `current` if the path means what it means in this version,
   * and undefined if the record is unknown. Never rejects.
   */
  findRecord(id: string): Promise<RegistrationRecord | "current" | undefined>;
  /** Returns this installation's records that are registered now. */
  getRecords?(): readonly RegistrationRecord[];
  /** Returns why the API server should not call this server yet; empty if it can. */
  unready(): string[];
  /**
   * Returns whether this server is part of a rollout, in which the old replicas keep serving until it's ready. If so,
   * the server runs its self-test first.
   */
  isRollingOut(): Promise<boolean>;
  /** Returns the API server's message if it rejects this server's webhooks, and the rollout can safely stop. */
  checkValidity(): Promise<string[]>;
  /**
   * Resolves to true once API servers trust the newest certificate through the registered `caBundle`, so that the
   * server can switch to it. Resolves to false if the registration is closed first.
   */
  trusted(): Promise<boolean>;
  /**
   * Ends the registration. The server calls this method when its shutdown begins, and handles reviews until the
   * returned promise resolves.
   */
  close(): Promise<void>;
}

/**
 * The automatic registration that `defineConfig` creates from its `registration` key. The server starts it after it has
 * started to listen, and stops if that fails.
 *
 * Don't implement this type: its signature is internal. To register the webhooks yourself, omit `registration`, and
 * apply the output of `gatewright register --dry-run -o yaml`.
 */
export interface RegistrationProvider {
  /** @internal */
  (context: RegistrationContext): Promise<Registration>;
  /** Whether the configuration's `deployment` key implies this option. @internal */
  readonly isDeploymentDefault?: boolean;
}
