apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: locks
spec:
  interval: 10m
  chart:
    spec:
      chart: ./charts/locks
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    replicas: 3
