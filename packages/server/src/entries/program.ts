/**
 * Building blocks of `gatewright-server`, shared with similar commands, such as `gatewright`.
 *
 * @packageDocumentation
 */
export { DEFAULT_NAME, getDefaultNamespace, getServerIdentity, type ServerIdentity } from "../config/identity.ts";
export { getInstallAdvice } from "../plugins/install-advice.ts";
export { CommandError, type ExitCode, exitCodes, formatError, getExitCode } from "../program/errors.ts";
export { exitAfterOutput } from "../program/exit-after-output.ts";
export { exportKubeconfig } from "../program/export-kubeconfig.ts";
export { DEFAULT_CONFIG, findConfig } from "../program/find-config.ts";
export { reportSlowPlugins } from "../program/report-slow-plugins.ts";
export { type RunServerOptions, runServer } from "../program/run-server.ts";
