/** The stages of a plugin after `LoadedPlugin`: guarded, running, and matched by one request. */
import type { Logger } from "../diagnostics/logger.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { ScopedClusterFactory } from "../plugin/cluster.ts";
import type { ClusterConnection } from "../plugin/connection.ts";
import type { PluginServices } from "../plugin/service-types.ts";
import type { Sender, Watchdog, WatchedCall } from "../plugin/watchdog-types.ts";
import type { LoadedException, LoadedPlugin, LoadedWebhook } from "./loaded-plugin.ts";

/** A plugin whose code can be called. Caches call its `keep` functions even before its `setup`. @internal */
export interface GuardedPlugin extends LoadedPlugin {
  /**
   * Runs code of the plugin, such as `setup` or a handler, in an async context that names the plugin. That's how
   * uncaught errors and a blocked event loop are attributed to it.
   */
  readonly run: CodeRunner;
  /** Set in a server. */
  readonly secretGuard?: SecretGuard | undefined;
}

/** What it takes to report the errors of a plugin. @internal */
export type PluginIdentity = Pick<GuardedPlugin, "name" | "webhook" | "log" | "secretGuard">;

/** A plugin after its `setup`. @internal */
export interface RunningPlugin extends GuardedPlugin {
  /** The value that `setup` returned. */
  readonly state: unknown;
  /** Creates `context.cluster`. Its calls fail if the plugin has no cluster. */
  readonly openCluster: ScopedClusterFactory;
  /** Returns the connection that all plugins share. Undefined without a cluster. */
  readonly connect: (() => Promise<ClusterConnection>) | undefined;
  /** Set if the plugin declares services. */
  readonly services?: PluginServices | undefined;
  /** Set if the process has a watchdog. */
  readonly watchdog?: Watchdog | undefined;
}

/** A plugin in one review. An exception, a mirror Pod or a Pod template can weaken its `enforcement`. @internal */
export interface MatchedPlugin extends RunningPlugin {
  /** The exception that covers the request. */
  readonly exception?: LoadedException;
  /** Set if a workload is allowed only because `podTemplates` is `warn`. Its Pods will be denied. */
  readonly deniesPods?: true;
}

/** A webhook whose plugins have been set up. @internal */
export type RunningWebhook = LoadedWebhook<RunningPlugin>;

/** Tracks whether a plugin has received a Secret, which its errors could then quote. @internal */
export interface SecretGuard {
  /** The plugin's logger. */
  readonly log: Logger;
  /** The logger for `setup`, which a plugin can keep and use in any review. */
  readonly setupLog: Logger;
  /** Records that the plugin gets an object of a resource in its `reads`. */
  startRead(resource: string): void;
  /** Records that the plugin gets a request. Returns the logger for its handler, based on `log`. */
  startReview(request: AdmissionRequest, log: Logger): Logger;
  /**
   * Returns the error, or a copy without its message if that could quote a Secret.
   *
   * @param request - the request whose handler has thrown the error, if that is certain
   */
  redact(error: unknown, request?: AdmissionRequest): unknown;
}

/** Returns an error of a plugin as it may be logged. @internal */
export function toLoggableError({ secretGuard }: PluginIdentity, error: unknown, request?: AdmissionRequest): unknown {
  return secretGuard === undefined ? error : secretGuard.redact(error, request);
}

/** Calls `code` and returns its result. The caller must handle a rejection. @internal */
export type CodeRunner = <T>(code: () => T, scope?: CallScope) => T;

/** Identifies one call of a plugin's function. @internal */
export interface CallScope {
  /** The uid of the review. */
  readonly uid?: string | undefined;
  /** Who caused the call, for the log. */
  readonly sender?: Sender;
  /** Set if the watchdog may terminate the code. */
  readonly watched?: WatchedCall | undefined;
}
