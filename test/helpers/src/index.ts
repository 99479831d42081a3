export { requireSigningTools } from "./conda-programs.ts";
export { startEtcd } from "./etcd/start-etcd.ts";
export type { EtcdCluster, EtcdMember, EtcdOptions } from "./etcd/types.ts";
export { requireGoModule } from "./go-module.ts";
export { findOrBuildControlPlane, findProgram, requireProgram } from "./programs.ts";
export { startTcpProxy, type TcpProxy } from "./tcp-proxy.ts";
