# Values for helm/charts/nats 2.14.2 of github.com/nats-io/k8s.
config:
  cluster:
    enabled: true
  jetstream:
    enabled: true
container:
  image:
    tag: 2.15.1-alpine
natsBox:
  enabled: false # a pod with command-line tools, for which the lab has no image
