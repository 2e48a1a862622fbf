# Values for charts/redis 2.4.4 of github.com/groundhog2k/helm-charts.
haMode:
  enabled: true
  masterGroupName: mymaster
storage:
  requestedSize: 8Gi
image:
  registry: public.ecr.aws/docker/library
  tag: 8.8.0-alpine
