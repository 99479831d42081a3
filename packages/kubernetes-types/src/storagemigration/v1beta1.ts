// Generated from the OpenAPI of kube-apiserver v1.38.0 by `npm run generate types`. Do not edit.

import type { Condition, GroupResource, ObjectMeta } from "../meta/v1.ts";

export interface StorageVersionMigration {
  apiVersion: "storagemigration.k8s.io/v1beta1";
  kind: "StorageVersionMigration";
  metadata: ObjectMeta;
  spec: StorageVersionMigrationSpec;
  status?: StorageVersionMigrationStatus;
}

export interface StorageVersionMigrationSpec {
  resource: GroupResource;
}

export interface StorageVersionMigrationStatus {
  conditions?: Condition[];
  resourceVersion?: string;
}
