apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: invoices
spec:
  instances: 3
  affinity:
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  storage:
    size: ${DATABASE_SIZE}
  bootstrap:
    initdb:
      secret: {name: credentials}
