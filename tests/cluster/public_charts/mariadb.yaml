# Values for charts/mariadb 0.16.11 of github.com/CloudPirates-io/helm-charts.
galera:
  enabled: true
image:
  tag: 11.8.9-noble
  imagePullPolicy: IfNotPresent # the lab has no registry
