# Each commit waits for one of two standbys, so one instance may be down.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: invoices}
spec:
  instances: 3
  affinity: {podAntiAffinityType: required}
  postgresql:
    synchronous: {method: any, number: 1}
  storage: {size: 20Gi}
