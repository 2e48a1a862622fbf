name: a worker or collector
rank: 65
leadership: separate
recognise:
- images: [logstash, fluentd, fluent-bit, vector, telegraf, opentelemetry-collector, vmagent, vmselect, vmalert, airflow, concourse, argocd, gitlab-runner, actions-runner, act-runner, gitea-runner, forgejo-runner, woodpecker-agent, buildkit, druid, graylog, trivy, trivy-adapter, dolphinscheduler-master, dolphinscheduler-worker, databend-query, trino, presto, spark, flink, schema-registry, kafka-connect, ksqldb-server, skywalking-oap-server, zabbix-server, hivemq-swarm, pinot, airflow-worker, celery, jaeger-collector, zipkin, m3coordinator, m3aggregator, cn-ubuntu, nsqlookupd, observability-pipelines-worker]
- images: [nuodb]
  text: \bnuote\b
- images: [nsq]
  text: \bnsqlookupd\b
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; what it has accepted and not yet passed on can be lost with it
