export type { ControlPlaneBinaries, ControlPlaneVersions, FoundControlPlane } from "../binaries/binaries.ts";
export { type CachedBinaries, cacheBinaries } from "../binaries/binary-cache.ts";
export { type Child, type ChildOptions, startChild, untilReady } from "../binaries/child-process.ts";
export {
  type ControlPlaneAvailability,
  ControlPlaneUnavailable,
  type ControlPlaneUnavailableCode,
  controlPlaneAvailable,
  controlPlaneVersions,
  type FindControlPlaneOptions,
  findControlPlane,
  getSkipReason,
} from "../binaries/find-control-plane.ts";
export { type CondaInstallation, installFromConda } from "../binaries/install-from-conda.ts";
export { killOnParentExit, type OrphanGuard } from "../binaries/orphan-guard.ts";
export { type WaitOptions, waitUntil } from "../binaries/wait-until.ts";
export type { ApiRequest, ApiResponse } from "./api-client.ts";
export type { ControlPlane, ControlPlaneOptions } from "./control-plane.ts";
export type { KubectlOptions, KubectlResult } from "./kubectl.ts";
export {
  installWebhooks,
  type Plane,
  registerServer,
  type ServerRegistration,
} from "./register-webhooks.ts";
export { setUpServiceAccount } from "./service-account.ts";
export { createSocketDirectory, startControlPlane } from "./start-control-plane.ts";
export { startTestServer, type TestServerOptions } from "./start-test-server.ts";
export type {
  InstalledWebhooks,
  WebhookClientConfig,
  WebhookEntry,
  WebhookRegistration,
} from "./webhook-configuration.ts";
