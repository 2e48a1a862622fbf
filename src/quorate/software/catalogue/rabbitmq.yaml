name: RabbitMQ
leadership: shared
recognise:
- images: [rabbitmq]
- text: ^RABBITMQ_(?:ERLANG_COOKIE|NODENAME|USE_LONGNAME)=|^\s*cluster_formation\.peer_discovery_backend
- ports: [5672, 15672, 25672]
settings:
  copies:
    read: quorum_(?:queue\.initial_)?cluster_size\D{1,4}(\d+)
    default: "3"
replication:
  factor-setting: copies
  enable-with: three members that find each other (cluster_formation.peer_discovery_backend)
failover:
  all-vote: true
  takes:
    stopped: [0.07, 0.13]
    killed: [0.15, 0.5]
    hung: [5.5, 9.6]
  recovery-takes: [3, 10]
members:
  start-takes: 5
  grows-if: cluster_formation|peer_discovery|join_cluster|^(?:K8S_SERVICE_NAME|AUTOCLUSTER\w*|RABBITMQ_CLUSTER\w*)=
storage:
  host-data-unless: ^RABBITMQ_NODENAME=[^$]+$
health:
  probes:
  - read: check_if_node_is_quorum_critical
    tells: group
assumes: quorum queues; classic ones live on one member and are away with it (--set copies=1)
known-if: (?:default_queue_type|x-queue-type)["']?\s*[=:]\s*["']?(?:quorum|rabbit_quorum_queue)|ha-mode
source: measured with RabbitMQ 3.10.8; three copies are documented
measured:
  stopped: [0.07, 0.13]
  killed: [0.15, 0.5]
  hung: [5.5, 9.6]
