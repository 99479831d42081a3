/** Lets our tools choose a proxy as kubectl does, without loading an HTTP client. */
export { findProxy, normalizeProxyUrl } from "./kubeconfig/proxy.ts";
