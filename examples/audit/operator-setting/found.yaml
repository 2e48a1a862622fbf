# CloudNativePG counts from seconds: this is a backup at two minutes past each hour.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: invoices}
spec:
  instances: 3
  affinity: {podAntiAffinityType: required}
  storage: {size: 20Gi}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: nightly}
spec:
  cluster: {name: invoices}
  schedule: "0 2 * * *"
