# Values for charts/valkey 0.25.5 of github.com/CloudPirates-io/helm-charts.
architecture: replication
image:
  tag: 9.1.0-alpine
  imagePullPolicy: IfNotPresent # the lab has no registry
sentinel:
  enabled: true
  image:
    tag: 9.1.0-alpine
    pullPolicy: IfNotPresent
