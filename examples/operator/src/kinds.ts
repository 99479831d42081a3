// Generated from CustomResourceDefinitions by `gatewright types`. Do not edit.
import type { ObjectMeta } from "@gatewright/core";

declare module "@gatewright/core" {
  interface Kinds {
    "backup.example.com/v1/backupplans": BackupPlanV1;
    "backup.example.com/v1/backupplans/status": BackupPlanV1;
    "backup.example.com/v2/backupplans": BackupPlanV2;
    "backup.example.com/v2/backupplans/status": BackupPlanV2;
  }
  interface Scopes {
    "backup.example.com/v1/backupplans": "Namespaced";
    "backup.example.com/v1/backupplans/status": "Namespaced";
    "backup.example.com/v2/backupplans": "Namespaced";
    "backup.example.com/v2/backupplans/status": "Namespaced";
  }
  interface ServedOperations {
    "backup.example.com/v1/backupplans/status": "UPDATE";
    "backup.example.com/v2/backupplans/status": "UPDATE";
  }
}

/** A BackupPlan copies a volume regularly. */
export interface BackupPlanV1 {
  apiVersion: "backup.example.com/v1";
  kind: "BackupPlan";
  metadata: ObjectMeta;
  spec: BackupPlanV1Spec;
  status?: BackupPlanV1Status;
}

export interface BackupPlanV1Spec {
  /** The PersistentVolumeClaim to copy. */
  claimName: string;
  /** Time between two backups. */
  everyHours: number;
  /** Number of backups to keep. */
  keep?: number;
}

export interface BackupPlanV1Status {
  /** Size of all backups so far. */
  copiedBytes?: number;
}

/** A BackupPlan copies a volume regularly. */
export interface BackupPlanV2 {
  apiVersion: "backup.example.com/v2";
  kind: "BackupPlan";
  metadata: ObjectMeta;
  spec: BackupPlanV2Spec;
  status?: BackupPlanV2Status;
}

export interface BackupPlanV2Spec {
  /** The PersistentVolumeClaim to copy. */
  claimName: string;
  /** Number of backups to keep. */
  keep?: number;
  schedule: {
    /** Time between two backups. */
    everyHours: number;
    /** The zone in which a day starts, such as Europe/Oslo. */
    timeZone?: string;
  };
}

export interface BackupPlanV2Status {
  /** Size of all backups so far. */
  copiedBytes?: number;
}
