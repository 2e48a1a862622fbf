name: Elasticsearch or OpenSearch
leadership: shared
recognise:
- images: [sonarqube]
  text: ^SONAR_CLUSTER_ES_
- images: [elasticsearch, opensearch]
- text: ^(?:discovery\.seed_hosts|cluster\.initial_(?:master|cluster_manager)_nodes)\s*[=:]
- ports: [9200, 9300]
settings:
  replication-factor:
    read: number_of_replicas\\?["']?\s*[=:]\s*\\?["']?(\d+)
    in-clients: true
    default: "2"
    add: 1
  check-timeout:
    read: fault_detection\.follower_check\.timeout\s*[=:]\s*"?(\w+)
    default: 10s
    unit: ms
  check-retries:
    read: fault_detection\.follower_check\.retry_count\s*[=:]\s*"?(\d+)
    default: "3"
server:
  names: [elasticsearch]
  port: 9200
  speaks: [http]
  peer-ports: [9300]
  metrics: {elasticsearch: elasticsearch-exporter, es: Elasticsearch's exporter plugin}
  programs: [elasticsearch, opensearch]
replication:
  needed: one
  factor-setting: replication-factor
  zone-aware-if: allocation\.awareness\.attributes
  waits-for-all: true
  enable-with: three nodes that find each other (discovery.seed_hosts), and number_of_replicas of 1 or more
failover:
  stops-without-votes: 0
  takes:
    stopped: [0, 1]
    killed: [0, 1]
    hung: {of: [check-timeout, check-retries], plus: [0, 3]}
members:
  # elastic.co/guide/en/elasticsearch/reference/current/add-elasticsearch-nodes.html
  remove-first: move its shards away with cluster.routing.allocation.exclude._name, and if half or more of the master-eligible nodes go, POST /_cluster/voting_config_exclusions
  removes-itself-if: 'allocation\.exclude'
  groups-by: ^(?:cluster\.name|(?:ELASTICSEARCH_)?CLUSTER_NAME|OPENSEARCH_CLUSTER_NAME)\s*[=:]\s*["']?([\w-]+)
  arbiter-if: ^(?:node[._])?data["']?\s*[=:]\s*"?false|^(?:node\.roles|(?:ELASTICSEARCH|OPENSEARCH)_NODE_ROLES)\s*[=:]\s*\[?["']?(?:(?:master|cluster_manager|ingest|ml|transform|remote_cluster_client|voting_only)\b["', ]*)*\]?\s*$
  no-vote-if: ^(?:node[._])?master["']?\s*[=:]\s*"?false|^(?:node\.roles|(?:ELASTICSEARCH|OPENSEARCH)_NODE_ROLES)\s*[=:](?!.*(?:master|cluster_manager))
  any-name: true
  grows-if: seed_hosts|initial_(?:master|cluster_manager)_nodes|discovery\.zen
  grows-unless: ^\s*discovery\.type\s*[=:]\s*["']?single-node
storage:
  second-server: refuses
  directories: {data: [path.data, ELASTICSEARCH_DATA_DIR, OPENSEARCH_DATA_DIR]}
  images:
  - {image: '(?:library|elasticsearch|elastic)/elasticsearch(?:-oss)?', paths: {data: /usr/share/elasticsearch/data}, group: 1000}
  - {image: opensearchproject/opensearch, paths: {data: /usr/share/opensearch/data}, group: 1000}
  - {image: 'bitnami\w*/(elasticsearch|opensearch)', paths: {data: '/bitnami/{1}/data'}, group: 1001}
  source: github.com/elastic/dockerfiles, opensearch-project/opensearch-build, bitnami/containers
health:
  probes:
  - read: _cluster/health[^|\n]*\|\s*grep[^\n]*(?:green|yellow)
    checks: group
  - read: _cluster/health|healthcheck|green
    checks: member
  group-probes:
  - read: _cluster/health(?!\S*local=true).*(?:green|yellow)
    instead: /_cluster/health?local=true
  listener:
    port: 9200
    port-settings:
    - (?:\bhttp\.port|^ELASTICSEARCH_(?:HTTP_)?PORT_NUMBER|^ES_SETTING_HTTP_PORT)[=:] *(\S+)
    other-ports: [9300]
  readiness:
  - image: elasticsearch
    probe: {tcpSocket: {port: 9200}}
    if-declared: true
upgrades:
- name: Elasticsearch
  image: (?:^|/)elasticsearch(?:-oss|-wolfi)?$
  oldest: "5"
  newest: "9"
  needs: {"6.0": "5.6", "7.0": "6.8", "8.0": "7.17", "9.0": "8.18", "9.1": "8.19"}
  changes:
  - {effect: irreversible, every: 1, why: reindex or delete the indices that were created before the running major version first}
  - {effect: no-downgrade, every: 3, back: Restore a snapshot into an empty cluster}
  source: https://www.elastic.co/docs/deploy-manage/upgrade/prepare-to-upgrade
- name: OpenSearch
  image: (?:^|/)opensearch$
  newest: "3"
  needs: {"3.0": "2.19"}
  changes:
  - {effect: irreversible, every: 1, why: reindex or delete the indices that were created before the running major version first}
  - {effect: no-downgrade, every: 3, back: Restore a snapshot into an empty cluster}
  reads: {Elasticsearch: "7.10"}
  reads-until: "2"
  source: https://docs.opensearch.org/latest/migrate-or-upgrade/rolling-upgrade/
source: documented (Elasticsearch 8.17, fault detection); one replica is the default
basis: documented
