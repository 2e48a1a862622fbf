replicas: 3
image: registry.k8s.io/etcd:3.6.6-0
size: 8Gi

podDisruptionBudget:
  enabled: false
  maxUnavailable: 1
