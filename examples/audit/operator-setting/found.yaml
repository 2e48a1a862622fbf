# Each commit waits for both standbys, so writes stop at every drain and update.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: invoices}
spec:
  instances: 3
  affinity: {podAntiAffinityType: required}
  postgresql:
    synchronous: {method: any, number: 2}
  storage: {size: 20Gi}
