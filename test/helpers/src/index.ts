export { findOrBuildBinary, findOrBuildControlPlane, kubernetesVersions, requireBinary } from "./binaries.ts";
export { requireOldestEtcd, requireSigningTools } from "./conda-binaries.ts";
export { startEtcd } from "./etcd/start-etcd.ts";
export type { EtcdCluster, EtcdMember, EtcdOptions } from "./etcd/types.ts";
export { requireGoModule } from "./go-module.ts";
export { type Activity, recordActivity } from "./record-activity.ts";
export { startTcpProxy, type TcpProxy } from "./tcp-proxy.ts";
export { waitForAuthorizer } from "./wait-for-authorizer.ts";
export { withReachability } from "./with-reachability.ts";
