/** Clusters in memory, from which plugins read instead of an API server. */
export { createFakeCluster, type FakeClusterOptions } from "./fake-cluster.ts";
export { createGivenCluster, type GivenCluster } from "./given-cluster.ts";
export type { FakeCustomResource } from "./served-resources.ts";
