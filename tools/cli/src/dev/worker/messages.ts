/** The IPC messages between `PluginRunner` and its worker processes. */
import type { AdmissionRequest, ConversionEndpoint, WebhookEndpoint } from "@gatewright/core";
import type { RecordedReview } from "@gatewright/inspector";
import type { ClusterOptions, ServerIdentity } from "../../arguments/cluster.ts";
import type { ServiceTargets } from "../../arguments/options.ts";
import type { PluginRead } from "../missing-resources.ts";

/** What the plugins of a configuration file need from the cluster. */
export interface Requirements {
  readonly server: ServerIdentity;
  readonly reads: readonly PluginRead[];
}

export interface PreparedCluster {
  /** The cluster of `gatewright dev`. Plugins use it instead of the cluster in the configuration file. */
  readonly cluster: ClusterOptions & { readonly url: string };
  /** The reads whose resource isn't installed. */
  readonly missing: readonly PluginRead[];
}

export type ToWorker =
  | {
      readonly type: "load";
      readonly config: string;
      /** Plugins to leave out. */
      readonly skip?: readonly string[] | undefined;
      readonly service?: ServiceTargets | undefined;
      /** The base for the paths in `service`. */
      readonly cwd: string;
      /** Whether `gatewright dev` started the cluster. Only then do plugins reconcile, and are Events written. */
      readonly isLocalCluster: boolean;
      /** First part of all URL paths. Without it, other users of this machine could send reviews. */
      readonly secretPath: string;
    }
  /** The response to `prepare`. */
  | ({ readonly type: "prepared" } & PreparedCluster)
  /** Opens the port for a debugger. */
  | { readonly type: "debug"; readonly port: number }
  /** Reviews a request that the inspector replays. */
  | { readonly type: "replay"; readonly path: string; readonly request: AdmissionRequest }
  | { readonly type: "close" };

export type LoadMessage = Extract<ToWorker, { type: "load" }>;
export type ReplayMessage = Extract<ToWorker, { type: "replay" }>;

export type FromWorker =
  /** Names a file that the plugins import, so that the parent process watches it. */
  | { readonly type: "file"; readonly path: string }
  /** Asks the parent process to prepare the cluster. The worker then waits for `prepared`. */
  | { readonly type: "prepare"; readonly requirements: Requirements }
  | {
      readonly type: "ready";
      readonly requirements: Requirements;
      readonly port: number;
      readonly endpoints: readonly WebhookEndpoint[];
      /** The webhooks that `gatewright dev` adds for its own use. */
      readonly ownEndpoints: readonly WebhookEndpoint[];
      readonly conversions: readonly ConversionEndpoint[];
      /** The plugins that only reconcile, if the cluster isn't local. */
      readonly skippedPlugins: readonly string[];
    }
  | { readonly type: "failed"; readonly message: string }
  /** Names the plugin whose code is running during startup. `plugin` is undefined once that code has finished. */
  | { readonly type: "loading"; readonly plugin: string | undefined }
  | { readonly type: "review"; readonly review: RecordedReview }
  /** A request that the inspector replayed couldn't be reviewed. */
  | { readonly type: "replayFailed"; readonly id: string; readonly message: string };

export type ReadyMessage = Extract<FromWorker, { type: "ready" }>;
