# With the seconds in front, the backup runs each night at two.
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
  schedule: "0 0 2 * * *"
