/** Lets our tools choose a proxy as kubectl does, and load an HTTP client only if they need one. */
export { importUndici } from "./import-undici.ts";
export { findProxy, normalizeProxyUrl } from "./kubeconfig/proxy.ts";
