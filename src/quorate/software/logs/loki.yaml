software: Loki
phrases:
- kind: read-only-files
  pattern: 'mkdir (?P<file>/(?:var/)?(?:loki|mimir|tempo|rules|data)\b[^\s:"]*): read-only file system'
  meaning: 'a folder of its configuration ({file}) is not on its volume, and the rest of its container is read-only'
  advice: 'Let every path of its configuration (path_prefix, working_directory, rule_path, active_index_directory, cache_location) be below the folder where its volume is mounted: /var/loki with the chart of Loki, /data with that of loki-stack. Or mount an emptyDir at this folder'
  examples: ['mkdir /loki/tsdb-shipper-active: read-only file system', 'error running loki: mkdir /var/loki: read-only file system']
- kind: not-permitted
  pattern: 'mkdir (?P<file>/(?:var/)?(?:loki|mimir|tempo|tmp/loki|data/loki)\b[^\s:"]*): permission denied'
  meaning: 'its user may not write to its volume ({file})'
  advice: 'Set securityContext.fsGroup to its group (10001), with runAsUser 10001. Where the volume ignores that (hostPath, NFS), change the owner of its folder once, in an init container or at the server'
  examples: 'error initializing bucket client err="mkdir /data/loki: permission denied"'
- kind: not-a-member
  pattern: 'found an existing instance\(s\) with a problem in the ring'
  over: 'becoming active|changing instance state from (?:PENDING|JOINING)'
  meaning: 'an instance that is gone is still in the ring, and the new one waits for it'
  advice: 'Open the page /ring of a distributor or of the only instance, and forget the one that is unhealthy there. ingester.autoforget_unhealthy: true does so by itself from then on'
  risk: 'forget only instances whose pods no longer exist'
  examples: 'found an existing instance(s) with a problem in the ring, this instance cannot become ready until this problem is resolved. The /ring http endpoint on the distributor (or single binary) provides visibility into the ring.'
- kind: too-many-requests
  pattern: 'too many outstanding requests'
  meaning: 'a query is split into more parts than may wait'
  advice: 'Raise query_scheduler.max_outstanding_requests_per_tenant (such as 2048), or let split_queries_by_interval be longer'
  examples: 'rpc error: code = Code(429) desc = too many outstanding requests'
- kind: invalid-setting
  pattern: 'no private IP address found, and explicit IP not provided'
  meaning: 'it finds no address to tell the others: those of the pods are not in a private range, or its network card has another name than eth0'
  advice: 'Set common.instance_addr and memberlist.advertise_addr to the IP of the pod (${POD_IP} from status.podIP, with -config.expand-env=true), or common.instance_interface_names'
  examples: 'error initialising module: memberlist-kv err="failed to create memberlist: Failed to get final advertise address: no private IP address found, and explicit IP not provided"'
- kind: missing-setting
  pattern: '\bno org id\b'
  meaning: 'it serves several tenants (auth_enabled: true), and the request names none'
  advice: 'Let clients and data sources send the header X-Scope-OrgID, or set auth_enabled: false for a single tenant'
  examples: 'rpc error: code = Unauthenticated desc = no org id'
- kind: missing-setting
  pattern: 'compactor\.delete-request-store should be configured when retention is enabled'
  meaning: 'retention is on, and the store of its delete requests is not set'
  advice: 'Set compactor.delete_request_store to the kind of object store that it uses (s3, gcs, azure, filesystem)'
  examples: 'CONFIG ERROR: invalid compactor config: compactor.delete-request-store should be configured when retention is enabled'
- kind: harmless
  pattern: "can't remove non-existent inotify watch"
  examples: "failed to remove directory from watcher: can't remove non-existent inotify watch for: /var/log/pods/shop_web-1/web"
- kind: not-set-up
  pattern: 'Unable to find any logs to tail'
  meaning: 'promtail finds no files of logs on its node'
  advice: 'Look whether /var/log/pods of the node has files, and whether the folder to which they are linked is mounted in promtail, too: that of the container runtime, such as /var/lib/docker/containers. Then compare __path__ and the labels of its jobs with its page /targets'
  examples: 'GET /ready (500) 64µs Response: "Not ready: Unable to find any logs to tail. Please verify permissions, volumes, scrape_config, etc."'
- kind: too-large
  pattern: 'max entries limit per query exceeded|maximum (?:of|number of) series(?: \(\d+\))? (?:reached|limit)|the query time range exceeds the limit'
  meaning: 'a query asks for more lines, series or days than it may'
  advice: 'Ask for a shorter time, or with more labels. The limits are max_entries_limit_per_query, max_query_series and max_query_length in limits_config'
  examples: ['max entries limit per query exceeded, limit > max_entries_limit_per_query (6000 > 5000)', 'the query time range exceeds the limit (query length: 800h0m0s, limit: 30d1h)', 'maximum number of series (500) reached for a single query']
- kind: invalid-setting
  pattern: 'has \d+ label names; limit \d+'
  meaning: 'the collector sends more labels than Loki takes for a stream'
  advice: 'Drop labels in the collector (labeldrop, or structured metadata for what changes often): each combination is a stream of its own'
  examples: "entry for stream '{app=\"shop\"}' has 16 label names; limit 15"
- kind: invalid-setting
  pattern: 'queries require at least one regexp or equality matcher'
  meaning: 'the query selects all streams'
  advice: 'Name at least one label with a value: {namespace="shop"}, or app=~".+" instead of app=~".*"'
  examples: 'parse error : queries require at least one regexp or equality matcher that does not have an empty-compatible value.'
- kind: not-applied
  pattern: 'You have more than zero replicas configured for (?P<value>both .{1,80}targets)'
  meaning: 'the values of the chart ask for two ways to run Loki at once'
  advice: 'Set deploymentMode, and the replicas of the other ways to 0: for SingleBinary those of read, write and backend, for SimpleScalable that of singleBinary'
  examples: 'execution error at (loki/templates/validate.yaml:19:4): You have more than zero replicas configured for both the single binary and simple scalable targets.'
- kind: missing-setting
  pattern: 'without an object storage backend|You must provide a schema_config for Loki'
  meaning: 'the chart lacks the place for the logs (loki.storage), or their schema (loki.schemaConfig)'
  advice: 'Set loki.storage.type: s3, gcs or azure with its buckets, and loki.schemaConfig (store: tsdb, schema: v13). With loki.storage.type: filesystem only a single binary runs: deploymentMode: SingleBinary'
  examples: ['Cannot run scalable targets (backend, read, write) or distributed targets without an object storage backend.', 'You must provide a schema_config for Loki, one is not provided as this will be individual for every Loki cluster.']
- kind: harmless
  pattern: 'error notifying scheduler about finished query|error notifying frontend about finished query|WAL segment loaded|recalculate owned streams'
  examples: 'error notifying scheduler about finished query err=EOF'
- kind: invalid-setting
  pattern: 'parsing time \\?"?(?P<value>[^"\\]*)\\?"? as \\?"2006-01-02'
  meaning: 'a date in its configuration is not one ({value}): from in schema_config wants the form 2024-01-01'
  advice: 'Write the date in quotation marks in the values of the chart (from: "2024-01-01"); without them YAML and Helm make something else of it'
  examples: 'error loading config err="parsing time \"0\" as \"2006-01-02\": cannot parse \"0\" as \"2006\""'
- kind: invalid-setting
  pattern: '(?:schema v13|`tsdb` index type) is required to store (?P<variable>Structured Metadata)'
  meaning: 'since version 3 Loki stores structured metadata, for which the present schema is too old'
  advice: 'Set limits_config.allow_structured_metadata: false for now. Then add a second entry to schema_config, from a day in the future, with store: tsdb and schema: v13'
  risk: 'do not change the entry that exists: the logs so far are read by it'
  examples: ['CONFIG ERROR: schema v13 is required to store Structured Metadata and use native OTLP ingestion, your schema version is v12. Set `allow_structured_metadata: false` in the `limits_config` section', 'CONFIG ERROR: `tsdb` index type is required to store Structured Metadata and use native OTLP ingestion, your index type is `boltdb-shipper`']
