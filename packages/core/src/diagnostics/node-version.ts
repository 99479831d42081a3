import { GatewrightError } from "./errors.ts";

/**
 * Throws `GW_NODE_TOO_OLD` on an unsupported version of Node.js, which would otherwise fail with an unclear error.
 * @internal
 */
export function assertSupportedNode(): void {
  const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
  if (major > 26 || (major === 26 && minor >= 15)) return;
  const message = `Node ${process.versions.node} is too old: Gatewright needs 26.15 or newer`;
  throw new GatewrightError("GW_NODE_TOO_OLD", message);
}
