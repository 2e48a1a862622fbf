name: RabbitMQ
leadership: shared
recognise:
- images: [rabbitmq]
- text: ^RABBITMQ_(?:ERLANG_COOKIE|NODENAME|USE_LONGNAME)=|^\s*cluster_formation\.peer_discovery_backend
- ports: [5672, 15672, 25672]
settings:
  replication-factor:
    read: quorum_(?:queue\.initial_)?cluster_size\D{1,4}(\d+)
    default: "3"
server:
  names: [rabbitmq]
  port: 5672
  schemes: {amqp: 5672, amqps: 5671}
  peer-ports: [4369, 25672]
  database-variable: (^|_)DEFAULT_VHOST$
  keeps: [passwords, messages]
  metrics: {rabbitmq: RabbitMQ}
replication:
  factor-setting: replication-factor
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
  directories:
  - image: '^docker\.io/(?:library/)?rabbitmq:'
    path: /var/lib/rabbitmq
clients:
  show-grants: rabbitmqctl list_user_permissions {user}
  grant: rabbitmqctl set_permissions
  errors:
    refused: 'Error: connect ECONNREFUSED {address}:{port}'
    unresolved: 'Error: getaddrinfo ENOTFOUND {host}'
    timeout: 'Error: connect ETIMEDOUT {address}:{port}'
    dns-timeout: 'Error: getaddrinfo EAI_AGAIN {host}'
health:
  probes:
  - read: check_if_node_is_quorum_critical
    checks: group
  group-probes:
  - read: check_alarms|health/checks/alarms|quorum.critical
    instead: rabbitmq-diagnostics check_running
  readiness:
  - image: rabbitmq
    probe: {tcpSocket: {port: 5672}}
    if-declared: true
assumes: quorum queues; classic queues are on one member and unavailable without it (--assume replication-factor=1)
known-if: (?:default_queue_type|x-queue-type)["']?\s*[=:]\s*["']?(?:quorum|rabbit_quorum_queue)|ha-mode
source: measured with RabbitMQ 3.10.8; three replicas are documented
measured:
  stopped: [0.07, 0.13]
  killed: [0.15, 0.5]
  hung: [5.5, 9.6]
