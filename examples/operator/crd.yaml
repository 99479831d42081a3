apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backupplans.backup.example.com
spec:
  group: backup.example.com
  scope: Namespaced
  names: { kind: BackupPlan, plural: backupplans }
  # Without these lines, replacing the CRD would disable conversion. The server adds the caBundle.
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1]
      clientConfig:
        service:
          { name: backup-webhooks, namespace: backup-webhooks-system, path: /convert/backupplans.backup.example.com }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          description: A BackupPlan copies a volume regularly.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [claimName, everyHours]
              properties:
                claimName: { type: string, description: The PersistentVolumeClaim to copy. }
                everyHours: { type: integer, minimum: 1, description: Time between two backups. }
                keep: { type: integer, minimum: 1, description: Number of backups to keep. }
            status:
              type: object
              properties:
                copiedBytes: { type: integer, format: int64, description: Size of all backups so far. }
    - name: v2
      served: true
      storage: false
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          description: A BackupPlan copies a volume regularly.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [claimName, schedule]
              properties:
                claimName: { type: string, description: The PersistentVolumeClaim to copy. }
                keep: { type: integer, minimum: 1, description: Number of backups to keep. }
                schedule:
                  type: object
                  required: [everyHours]
                  properties:
                    everyHours: { type: integer, minimum: 1, description: Time between two backups. }
                    timeZone: { type: string, description: "The zone in which a day starts, such as Europe/Oslo." }
            status:
              type: object
              properties:
                copiedBytes: { type: integer, format: int64, description: Size of all backups so far. }
