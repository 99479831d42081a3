/** Reads and writes the Secret with a server's certificate, and finds the CAs that API servers trust, for tools. */
export { listConversionBundles, listRegisteredBundles } from "./certificates/ca-bundles.ts";
export {
  decodeSecret,
  encodeSecret,
  isManagedByGatewright,
  SECRETS,
  type Secret,
} from "./certificates/certificate-secret.ts";
export { getCalledHost } from "./configurations/called-host.ts";
export { getServiceHosts } from "./names.ts";
