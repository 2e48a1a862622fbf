# Values for charts/etcd 1.1.11 of github.com/groundhog2k/helm-charts.
replicas: 3
storage:
  requestedSize: 8Gi
image:
  tag: v3.5.16
initImage:
  registry: docker.io/library
  tag: "1.35"
