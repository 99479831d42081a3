/** Certificate functions for the `gatewright` command. */
export { registeredBundles } from "./certificates/ca-bundles.ts";
export { getCalledHost } from "./registration/called-host.ts";
export {
  decodeSecret,
  encodeSecret,
  getServiceHosts,
  isManagedByGatewright,
  type Secret,
  SECRETS,
} from "./certificates/certificate-secret.ts";
