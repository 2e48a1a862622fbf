apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  namespace: shop
  annotations:
    audit.quorate.dev/ignore.retention-deletes: the StorageClass has reclaimPolicy Retain
spec:
  instances: 3
  affinity:
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  storage:
    size: 100Gi
