software: Elasticsearch
servers: [elasticsearch, opensearch]
phrases:
- kind: login-denied
  pattern: 'unable to authenticate user \[{user}\]'
  examples: 'security_exception: unable to authenticate user [kibana_system] for REST request [/_nodes]'
- kind: login-denied
  pattern: 'missing authentication credentials for REST request|AuthenticationException\(401'
  examples: 'security_exception: missing authentication credentials for REST request [/_bulk]'
- kind: no-privilege
  pattern: 'action \[[^\]]+\] is unauthorized for (?:user|API key)|no permissions for \['
  examples: 'security_exception: action [indices:data/write/bulk] is unauthorized for user [app]'
- kind: no-leader
  pattern: 'master_not_discovered_exception|MasterNotDiscoveredException|(?:master|cluster-manager) not discovered (?:yet|or elected yet)'
  examples: 'master not discovered yet, this node has not previously joined a bootstrapped cluster'
- kind: full
  pattern: 'disk usage exceeded flood-stage watermark|FORBIDDEN/12/index read-only'
  examples: 'cluster_block_exception: index [orders] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];'
- kind: full
  pattern: 'this action would add \[\d+\] (?:total )?shards, but this cluster currently has'
  examples: 'validation_exception: this action would add [2] shards, but this cluster currently has [1000]/[1000] maximum normal shards open;'
- kind: locked
  pattern: 'failed to obtain node locks?, tried \[+(?P<file>[^\s\]]+)'
  meaning: 'it cannot lock its folder for data ({file}): another node uses the same volume, or the volume is on a file server (NFS, EFS, Azure Files), whose locks do not hold, or it may not write there'
  advice: 'Give each node a claim of its own on block storage or a local disk (volumeClaimTemplates): Elasticsearch does not support NFS. If it has one, look for an older pod that still uses the claim, and at the owner of the folder'
  examples: 'java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable'
- kind: old-data
  pattern: 'cannot (?:upgrade|downgrade) a node from version \[{version}\] (?:directly )?to version \[{expected}\]'
  examples: 'java.lang.IllegalStateException: cannot upgrade a node from version [6.8.1] directly to version [8.11.0]'
- kind: old-data
  pattern: 'created (?:with|in) version \[{version}\].*minimum compatible version'
  examples: 'The index [[orders/x]] was created with version [6.8.1] but the minimum compatible version is [7.0.0].'
- kind: invalid-setting
  pattern: 'max virtual memory areas {variable} \[\d+\] is too low'
  meaning: 'the node allows its processes too few memory areas ({variable}), which Elasticsearch checks at its start'
  advice: 'Set vm.max_map_count=262144 in the kernel of each node that runs it: sysctl -w, and a file in /etc/sysctl.d so that it lasts; or a privileged init container (most charts have one). It is a setting of the node, not one of Elasticsearch'
  examples: 'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'
- kind: invalid-setting
  pattern: 'max file descriptors \[\d+\] for \w+ process is too low|memory locking requested for \w+ process but memory is not locked'
  examples: 'max file descriptors [4096] for elasticsearch process is too low, increase to at least [65535]'
- kind: invalid-setting
  pattern: 'unknown setting \[{variable}\]'
  examples: 'java.lang.IllegalArgumentException: unknown setting [discovery.zen.minimum_master_nodes] please check that any required plugins are installed'
- kind: missing-setting
  pattern: 'at least one of \[{variable}, .*\] must be configured'
  examples: 'the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'
- kind: missing-data
  pattern: 'no such index \[{name}\]'
  examples: 'index_not_found_exception: no such index [orders]'
- kind: tls-mismatch
  pattern: 'received plaintext http traffic on an https channel'
  meaning: 'one of its clients calls the HTTPS port of Elasticsearch with http://'
  advice: 'Find the client by the address behind remoteAddress, mostly a metrics exporter, Kibana, a shipper of logs, a probe or an Ingress, and let it use https:// with the authority of the cluster'
  examples: 'received plaintext http traffic on an https channel, closing connection'
- kind: tls-mismatch
  pattern: 'received plaintext traffic on an encrypted channel'
  examples: 'received plaintext traffic on an encrypted channel, closing connection'
- kind: out-of-memory
  pattern: 'circuit_breaking_exception|CircuitBreakingException'
  examples: 'circuit_breaking_exception: [parent] Data too large, data for [<http_request>] would be [1026]'
- kind: not-permitted
  pattern: 'Unable to access ''path\.(?:data|logs|repo)'' \({file}\)|failed to create (?:lock|node) .*AccessDenied'
  examples: 'Exception in thread "main" java.lang.IllegalStateException: Unable to access ''path.data'' (/usr/share/elasticsearch/data)'
- kind: not-set-up
  pattern: '(?:OpenSearch|Open Distro) Security not initialized|Not yet initialized \(you may need to run securityadmin\)'
  routine: true
  examples: 'OpenSearch Security not initialized.'
- kind: invalid-setting
  pattern: '\[config validation of \[?{variable}|value of "elastic" is forbidden'
  examples: 'FATAL  Error: [config validation of [elasticsearch].username]: value of "elastic" is forbidden.'
- kind: locked
  pattern: 'Another Kibana instance appears to be migrating the index'
  examples: 'Another Kibana instance appears to be migrating the index. Waiting for that migration to complete.'
- kind: migration
  pattern: 'Unable to complete saved object migrations'
  examples: 'FATAL Error: Unable to complete saved object migrations for the [.kibana] index'
- kind: corrupt
  pattern: 'CorruptIndexException|codec footer mismatch|translog.*corrupt'
  examples: 'org.apache.lucene.index.CorruptIndexException: codec footer mismatch (file truncated?)'
- kind: missing-data
  pattern: 'all shards failed|no_shard_available_action_exception|NoShardAvailableActionException'
  routine: true
  examples: 'org.elasticsearch.action.search.SearchPhaseExecutionException: all shards failed'
- kind: full
  pattern: 'flood.stage disk watermark \[[^\]]+\] exceeded on'
  over: 'no longer exceed|releasing read-only|removing read-only'
  meaning: 'its disk is so full that all its indices are read-only'
  advice: 'Delete old indices (let a lifecycle policy do so from now on), or enlarge the volumes. The block is then released by itself'
  risk: 'remove no files from the volume, and do not only raise the watermark: a disk that is quite full damages indices'
  examples: 'flood stage disk watermark [95%] exceeded on [CRG7][search-0][/usr/share/elasticsearch/data] free: 3.8gb[3.9%], all indices on this node will be marked read-only'
- kind: other-cluster
  pattern: 'previously joined a cluster with UUID \[{name}\] and is now trying to join a different cluster with UUID \[{holder}\]|join validation on cluster state with a different cluster uuid {name} than local cluster uuid {holder}'
  meaning: 'its data belongs to another cluster, mostly as two members founded one each'
  advice: 'Find out which members have the data that counts. Remove cluster.initial_master_nodes once the cluster is there'
  steps:
    rebuild: 'If the data of the others counts, let this member join with an empty data directory'
  risk: 'keep the volumes of both until you know which data counts'
  examples: 'This node previously joined a cluster with UUID [a1B2] and is now trying to join a different cluster with UUID [c3D4]. This is forbidden'
- kind: other-release
  pattern: 'is not Elasticsearch and we do not support this unknown product|UnsupportedProductError|media_type_header_exception|Elasticsearch is too old\. Please upgrade the instance'
  advice: 'Use a client of the same major version as the server'
  examples: 'The client noticed that the server is not Elasticsearch and we do not support this unknown product.'
- kind: other-release
  pattern: 'This version of (?:Kibana|OpenSearch Dashboards) \(?v?{version}\)? is incompatible with the following \w+ nodes in your cluster: v?{expected}'
  advice: 'Let Kibana or the Dashboards have the same version as their nodes ({expected})'
  examples: 'This version of Kibana (v8.15.0) is incompatible with the following Elasticsearch nodes in your cluster: v7.17.9 @ 10.244.0.9:9200'
- kind: not-set-up
  pattern: '\[(?P<variable>cluster\.initial_(?:master|cluster_manager)_nodes)\] is empty on this node'
  meaning: 'this cluster has never been founded: cluster.initial_master_nodes is empty, so its nodes wait for one that exists'
  advice: 'For the first start of a new cluster only: set cluster.initial_master_nodes to the same list of node names on all master nodes. If the cluster has existed before, look for its old volumes instead: these nodes have none of its data'
  risk: 'founded a second time, a cluster begins without data'
  examples: 'master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and [cluster.initial_master_nodes] is empty on this node: have discovered [{es-0}{a}{b}{10.0.0.1}{10.0.0.1:9300}{dm}]'
- kind: no-leader
  pattern: 'this node must discover (?:master|cluster-manager)-eligible nodes \[{value}\] to bootstrap a cluster'
  meaning: 'it does not find enough of the other master nodes to found the cluster'
  advice: 'Look whether the pods of the nodes that it names run, and whether they find each other: discovery.seed_hosts has to be a headless Service with publishNotReadyAddresses, and port 9300 has to be open between them'
  examples: 'master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and this node must discover master-eligible nodes [es-0, es-1, es-2] to bootstrap a cluster: have discovered [{es-0}{a}{b}]'
- kind: no-leader
  pattern: '(?:master|cluster-manager) not discovered or elected yet, an election requires (?:at least )?\d* ?(?:a )?nodes? with ids?'
  meaning: 'too few of the master nodes are there that it knows from before'
  advice: 'Bring back the master nodes that are missing, with the volumes that they had. New ones without data do not count'
  examples: 'master not discovered or elected yet, an election requires at least 2 nodes with ids from [a1, b2, c3], have discovered [{es-1}] which is not a quorum'
- kind: missing-setting
  pattern: "define an environment variable '{variable}' with a strong password|No custom admin password found\\. Please provide a password via the environment variable {variable}"
  meaning: 'the first password of its administrator is not set, which OpenSearch demands since 2.12'
  advice: 'Set OPENSEARCH_INITIAL_ADMIN_PASSWORD in its container, from a Secret (with the chart: extraEnvs): at least 8 characters, with capital and small letters, a digit and a special character'
  examples: ["Please define an environment variable 'OPENSEARCH_INITIAL_ADMIN_PASSWORD' with a strong password string.", 'No custom admin password found. Please provide a password via the environment variable OPENSEARCH_INITIAL_ADMIN_PASSWORD.']
- kind: immutable
  pattern: 'volume claim templates can only have their storage requests increased'
  meaning: 'the claims of a set of nodes can only grow, not change otherwise'
  advice: 'Add a set of nodes (nodeSets) with a new name and the claims that you want, and take the old one away: the operator moves the data'
  examples: 'spec.nodeSet[0].volumeClaimTemplates: Invalid value: volume claim templates can only have their storage requests increased, if the storage class allows volume expansion. Any other change is forbidden'
- kind: old-data
  pattern: "Could not load codec '{name}'"
  meaning: 'its indices were written by a newer version'
  examples: "java.lang.IllegalArgumentException: Could not load codec 'Lucene95'. Did you forget to add lucene-backward-codecs.jar?"
- kind: harmless
  pattern: 'gateway\.auto_import_dangling_indices is disabled|exception during geoip databases? update'
  examples: 'gateway.auto_import_dangling_indices is disabled, dangling indices will not be automatically detected or imported and must be managed manually'
- kind: refused
  pattern: 'Unable to retrieve version information from Elasticsearch nodes\. (?:socket hang up|read ECONNRESET)'
  meaning: 'Elasticsearch closes the connections of Kibana: mostly it speaks HTTPS and Kibana HTTP'
  advice: 'Let elasticsearch.hosts of Kibana begin with https:// and give it the authority (elasticsearch.ssl.certificateAuthorities). If Elasticsearch has just begun to start, wait for it'
  examples: 'Unable to retrieve version information from Elasticsearch nodes. socket hang up - Local: 10.0.0.5:57634, Remote: unknown:unknown'
- kind: no-leader
  pattern: 'Waiting for elasticsearch cluster to become ready \(request params: "wait_for_status={value}'
  meaning: 'the cluster is not yet as healthy as the readiness probe wants it: it has no master, or it is yellow, as always with a single node whose indices want copies'
  advice: 'Ask it with curl localhost:9200/_cluster/health?pretty in the container. Without a master: look whether enough master nodes run and find each other. If it is yellow with a single node: set clusterHealthCheckParams of the chart to wait_for_status=yellow&timeout=1s'
  examples: 'Readiness probe failed: Waiting for elasticsearch cluster to become ready (request params: "wait_for_status=green&timeout=1s" )'
- kind: missing-setting
  pattern: 'Transport SSL must be enabled if security is enabled'
  meaning: 'security is on, and its nodes have no certificates for each other'
  advice: 'Set xpack.security.transport.ssl.enabled: true with a certificate for the nodes (the charts and ECK create one), or switch xpack.security.enabled off for a test'
  examples: 'Transport SSL must be enabled if security is enabled. Please set [xpack.security.transport.ssl.enabled] to [true] or disable security'
- kind: missing-setting
  pattern: 'the default discovery settings are unsuitable for production use'
  meaning: 'it does not know how to find other nodes'
  advice: 'Set discovery.type: single-node for a single one. For several set discovery.seed_hosts to their headless Service, and cluster.initial_master_nodes to their names for the first start'
  examples: '[1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'
- kind: full
  pattern: 'high disk watermark \[[^\]]+\] exceeded on'
  over: 'no longer exceed|below the low watermark'
  meaning: 'its disk is nearly full, so Elasticsearch moves data away from it'
  advice: 'Delete old indices (let a lifecycle policy do so from now on), enlarge the volumes, or add a data node. At 95 % all indices become read-only'
  examples: 'high disk watermark [90%] exceeded on [abc][node-1][/data] free: 1gb[9%], shards will be relocated away from this node'
- kind: refused
  pattern: 'Unable to revive connection: \w+://{host}(?::{port})?'
  examples: '[warning][elasticsearch] Unable to revive connection: http://search:9200/'
- kind: license
  pattern: 'current license is non-compliant for \[{name}\]'
  examples: 'security_exception: current license is non-compliant for [security]'
- kind: harmless
  pattern: 'tee: {file}/opensearch\.yml: Permission denied|sed: cannot rename {file}: Device or resource busy'
  meaning: 'the start script cannot change a configuration file that is mounted, and goes on'
  examples: ['tee: /usr/share/opensearch/config/opensearch.yml: Permission denied', 'sed: cannot rename /usr/share/opensearch/config/sedX1: Device or resource busy']
- kind: tls-mismatch
  pattern: '\[ConnectionError\]: (?:socket hang up|read ECONNRESET)'
  meaning: 'OpenSearch closes the connections of the Dashboards: mostly one of the two speaks HTTPS and the other HTTP'
  advice: 'Compare opensearch.hosts of the Dashboards (opensearchHosts in the chart) with the cluster: with its security plugin that speaks https://, without it http://. If the cluster has only just begun to start, wait for it'
  examples: '{"type":"log","tags":["error","opensearch","data"],"pid":1,"message":"[ConnectionError]: socket hang up"}'
