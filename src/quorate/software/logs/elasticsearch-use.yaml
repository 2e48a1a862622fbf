# What Elasticsearch and OpenSearch say of indices, clients and their own resources while they run.
software: Elasticsearch
servers: [elasticsearch, opensearch]
phrases:
- kind: too-many-requests
  pattern: 'rejected execution of .{1,600}queue capacity = \d+|es_rejected_execution_exception|OpenSearchRejectedExecutionException|EsRejectedExecutionException'
  meaning: 'it refuses requests, because more of them wait than its threads can serve'
  advice: 'Let clients send fewer and larger bulk requests, and try again after a pause. If it stays so, look at the number of shards (GET _cat/thread_pool?v tells the node), and add CPU or data nodes'
  risk: 'a longer queue only takes more memory'
  examples: ['rejected execution of org.elasticsearch.action.support.replication.TransportWriteAction on EsThreadPoolExecutor[name = es-0/write, queue capacity = 10000, running = 4]', 'status: 429, es_rejected_execution_exception']
- kind: out-of-memory
  pattern: '\[gc\]\[\d+\] overhead, spent'
  routine: true
  meaning: 'its heap is nearly full, so that it spends its time on collecting garbage'
  advice: 'Give it more memory, with half of it for the heap (-Xms and -Xmx alike), or let it have fewer shards and lighter queries'
  examples: '[gc][1234] overhead, spent [2.5s] collecting in the last [3s]'
- kind: full
  pattern: 'Limit of (?:total fields|mapping depth) \[\d+\](?: in index \[{name}\])? has been exceeded'
  meaning: 'the index has as many fields as it may: mostly labels or JSON of ever new keys, each of which becomes a field'
  advice: 'Map such an object as flattened, or drop it before it is sent. index.mapping.total_fields.limit raises the limit, and the memory that each node needs'
  examples: ['Limit of total fields [1000] in index [logs] has been exceeded', 'Limit of total fields [1000] has been exceeded while adding new fields [3]']
- kind: migration
  pattern: 'object mapping for \[{name}\] tried to parse field \[[^\]]*\] as object, but found a concrete value|can''t merge a non[ -]object mapping \[{name}\] with an object mapping'
  meaning: 'the field ({name}) is a value in some records and an object in others, and the index takes only what came first. With labels of pods this comes from app beside app.kubernetes.io/name'
  advice: 'Let the collector replace the dots in names of labels (de_dot, Replace_Dots On), and begin a new index, since a field of one that exists cannot change'
  examples: ['object mapping for [kubernetes.labels.app] tried to parse field [app] as object, but found a concrete value', "Can't merge a non object mapping [kubernetes.labels.app] with an object mapping"]
- kind: migration
  pattern: 'failed to parse field \[{name}\] of type \[(?P<expected>\w+)\]'
  meaning: 'a record has another type of value in a field ({name}) than the index expects ({expected})'
  advice: 'Let the source send one type, or rename the field where it differs. A field of an index that exists cannot change: a template (index template) settles it for the next one'
  examples: 'mapper_parsing_exception: failed to parse field [status] of type [long] in document with id ''a1'''
- kind: migration
  pattern: 'Fielddata is disabled on |Text fields are not optimised for operations that require per-document field data'
  meaning: 'a query sorts or counts by a field that is plain text: often the index was created by its first record, before the application had set its mapping'
  advice: 'Ask for the field NAME.keyword. If the index belongs to an application such as Kibana, let that create it again with its own mapping, once its data is saved'
  examples: 'Fielddata is disabled on text fields by default. Set fielddata=true on [type] in order to load fielddata in memory'
- kind: migration
  pattern: 'Rejecting mapping update to \[{name}\] as the final mapping would have more than 1 type'
  meaning: 'the client sends a type of document that the index does not have, as clients for Elasticsearch 6 and older do'
  advice: 'Use a client or collector for the present version; Fluentd and Fluent Bit need Suppress_Type_Name On for Elasticsearch 8'
  examples: 'Rejecting mapping update to [logs] as the final mapping would have more than 1 type: [_doc, fluentd]'
- kind: too-large
  pattern: 'Result window is too large, from \+ size must be less than or equal to'
  meaning: 'a query asks for more than the first 10,000 results'
  advice: 'Let the client go through them with search_after or the scroll API'
  examples: 'Result window is too large, from + size must be less than or equal to: [10000] but was [20000]'
- kind: read-only
  pattern: 'index \[{name}\] blocked by: \[FORBIDDEN/(?:5|8)/index'
  meaning: 'the index ({name}) is closed for writes, by its lifecycle policy or by hand'
  advice: 'Let clients write to its alias or data stream instead of the old index. If it was closed by mistake: set index.blocks.write to false'
  examples: 'cluster_block_exception: index [logs-000001] blocked by: [FORBIDDEN/8/index write (api)];'
- kind: no-leader
  pattern: 'SERVICE_UNAVAILABLE/1/state not recovered'
  meaning: 'the cluster has not read its state yet: it has just started, or too few of its master or data nodes are there'
  advice: 'Wait for a minute. If it stays so, look which of its nodes do not run, and bring them back with their volumes (gateway.expected_data_nodes says how many it waits for)'
  examples: 'cluster_block_exception: blocked by: [SERVICE_UNAVAILABLE/1/state not recovered / initialized];'
- kind: no-leader
  pattern: 'SERVICE_UNAVAILABLE/2/no (?:master|cluster-manager)'
  meaning: 'the cluster has no master at present'
  advice: 'Look whether a majority of its master nodes runs and finds each other on port 9300: their logs name those that are missing'
  examples: 'cluster_block_exception: blocked by: [SERVICE_UNAVAILABLE/2/no master];'
- kind: missing-setting
  pattern: '(?P<variable>(?:index\.lifecycle\.|plugins\.index_state_management\.)rollover_alias)\]? (?:\[{name}\] does not point to index|for index \[{name}\] is empty or not defined)'
  meaning: 'the lifecycle policy cannot begin a new index: the alias for writes does not lead to this one ({name})'
  advice: 'Create the first index with that alias and is_write_index: true, and name the alias in the template; data streams need none. Then let the policy go on (POST INDEX/_ilm/retry)'
  examples: ['index.lifecycle.rollover_alias [logs] does not point to index [logs-000001]', 'setting [index.lifecycle.rollover_alias] for index [logs-1] is empty or not defined']
- kind: missing-setting
  pattern: 'location \[(?P<file>[^\]]+)\] doesn''t match any of the locations specified by (?P<variable>path\.repo)'
  meaning: 'the folder for snapshots ({file}) is not allowed by path.repo'
  advice: 'Set path.repo to that folder in the configuration of all nodes, and mount the same shared volume there in each of them'
  examples: "location [/backup] doesn't match any of the locations specified by path.repo because this setting is empty"
- kind: not-permitted
  pattern: 'store location \[(?P<file>[^\]]+)\] is not accessible on the node|repository_verification_exception: \[{name}\] path .{0,80}is not accessible'
  meaning: 'not all nodes can write to the place for snapshots ({file})'
  advice: 'A folder has to be one shared volume that is mounted in all master and data nodes, and belong to their user (1000). For a bucket look at the right and the key of each node, which it reads from its keystore'
  examples: ['[backup] store location [/backup] is not accessible on the node [{es-1}{a1}]', 'repository_verification_exception: [backup] path [base] is not accessible on master node']
- kind: locked
  pattern: 'failed to obtain (?:in-memory )?shard lock'
  over: 'status changed from \[\w+\] to \[GREEN\]'
  meaning: 'an older copy of a shard is still being closed on this node, as after a short loss of the connection'
  advice: 'It is tried again. If the shard stays unassigned after five tries: POST _cluster/reroute?retry_failed=true'
  examples: 'ShardLockObtainFailedException: [logs][0]: failed to obtain in-memory shard lock'
- kind: missing-data
  pattern: 'Cluster health status changed from \[\w+\] to \[RED\]'
  over: 'Cluster health status changed from \[RED\]'
  meaning: 'part of the data has no node that holds it: the first copy of at least one shard is missing'
  advice: 'Ask GET _cluster/allocation/explain which shard it is, and why. Bring the node back that had it, with its volume; else restore the index from a snapshot'
  risk: 'allocate_empty_primary and allocate_stale_primary give up data for good'
  examples: 'Cluster health status changed from [GREEN] to [RED] (reason: [shards failed [[logs][0]]]).'
- kind: no-room
  pattern: 'a copy of this shard is already allocated to this node'
  meaning: 'there are more copies of the index than data nodes, so one copy has no place'
  advice: 'Add a data node, or set index.number_of_replicas to one less than their number, with a single node to 0. No data is missing, as long as the status is yellow'
  examples: 'a copy of this shard is already allocated to this node [[logs][0], node[a1], [P], s[STARTED]]'
- kind: full
  pattern: 'the node is above the (?:low|high) watermark cluster setting'
  meaning: 'a node takes no further shards, because its disk is too full'
  advice: 'Delete old indices (let a lifecycle policy do so from now on), enlarge the volumes, or add a data node'
  examples: 'the node is above the low watermark cluster setting [cluster.routing.allocation.disk.watermark.low=85%], using more disk space than the maximum allowed [85.0%]'
- kind: too-many-requests
  pattern: 'Trying to create too many scroll contexts'
  meaning: 'clients keep more than 500 scrolls open: they do not close them, or keep them for too long'
  advice: 'Let clients end a scroll that they no longer need, and keep it for a minute rather than for hours. DELETE _search/scroll/_all closes all'
  examples: 'Trying to create too many scroll contexts. Must be less than or equal to: [500].'
- kind: no-room
  pattern: '\[?index_not_(?:green|yellow)_timeout\]?'
  meaning: 'Kibana waits for an index of its own that cannot get its shards'
  advice: 'Ask GET _cluster/allocation/explain why: mostly the disk of a data node is above its watermark, or a single node is asked for a second copy. Once that is repaired, Kibana goes on by itself'
  examples: "[.kibana] Action failed with '[index_not_green_timeout] Timeout waiting for the status of the [.kibana_8.4.1_001] index to become 'green'"
- kind: refused
  pattern: '^Kibana server is not ready yet|Kibana server is not ready yet\.?$'
  meaning: 'Kibana runs, but has not yet reached Elasticsearch, or not yet migrated its own indices'
  advice: 'Read the log of Kibana, which says which of both: an address, a user or certificate that Elasticsearch refuses, another version, or indices without a place'
  examples: 'Kibana server is not ready yet'
- kind: harmless
  pattern: 'Native controller process has stopped - no new native processes can be started'
  meaning: 'it says so whenever Elasticsearch ends: why it ends is said in earlier lines'
  examples: 'Native controller process has stopped - no new native processes can be started'
- kind: harmless
  pattern: 'Option UseConcMarkSweepGC was deprecated|A terminally deprecated method in java\.lang\.System has been called|built-in security features are not enabled|Generating a random key for xpack\.|server\.publicBaseUrl is missing|Please consider reporting this to the maintainers of org\.(?:elasticsearch|opensearch)'
  examples: ['OpenJDK 64-Bit Server VM warning: Option UseConcMarkSweepGC was deprecated in version 9.0 and will likely be removed in a future release.', 'WARNING: A terminally deprecated method in java.lang.System has been called', 'Elasticsearch built-in security features are not enabled. Without authentication, your cluster could be accessible to anyone.', 'Generating a random key for xpack.security.encryptionKey. To prevent sessions from being invalidated on restart, please set xpack.security.encryptionKey']
- kind: other-address
  pattern: 'Got HTTP code 302 but expected'
  meaning: 'the path that its probe asks leads on to the login'
  advice: 'Let the probe ask a page that needs no login: healthCheckPath: /login in the chart of Kibana'
  examples: 'Error: Got HTTP code 302 but expected a 200'
- kind: refused
  pattern: 'Got HTTP code (?:503|000) but expected'
  routine: true
  meaning: 'Kibana has not finished its start, or does not get on with Elasticsearch'
  advice: 'Give it some minutes. If it stays so, its log says what is wrong with Elasticsearch: the address, the login, or a cluster that is not green or yellow'
  examples: 'Error: Got HTTP code 503 but expected a 200'
