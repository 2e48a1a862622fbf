# Values for charts/etcd 0.8.7 of github.com/CloudPirates-io/helm-charts.
image:
  registry: quay.io
  repository: coreos/etcd
  tag: v3.5.16
