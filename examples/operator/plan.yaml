apiVersion: backup.example.com/v1
kind: BackupPlan
metadata:
  name: orders
spec:
  claimName: orders
  everyHours: 12
