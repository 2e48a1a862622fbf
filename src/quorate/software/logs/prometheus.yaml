software: Prometheus
phrases:
- kind: not-permitted
  pattern: 'Unable to create mmap-ed active query log'
  examples: 'panic: Unable to create mmap-ed active query log'
- kind: locked
  pattern: 'lock DB directory: resource temporarily unavailable'
  meaning: 'another Prometheus has the same volume open: mostly the pod from before the update, which still runs'
  advice: 'Let the old pod end before the new one starts: strategy Recreate for its Deployment (server.strategy.type in the chart), or a StatefulSet'
  risk: 'do not delete the lock file: two servers would write to the same data'
  examples: 'opening storage failed: lock DB directory: resource temporarily unavailable'
- kind: corrupt
  pattern: 'opening storage failed: (?:block dir|repair corrupted WAL|.*(?:unexpected end of JSON|invalid (?:magic|checksum)))'
  examples: 'opening storage failed: block dir: "/prometheus/01HX": meta.json: unexpected end of JSON input'
- kind: invalid-setting
  pattern: 'Error loading config \(--config\.file={file}\)'
  examples: 'Error loading config (--config.file=/etc/prometheus/prometheus.yml)'
- kind: disk-fails
  pattern: '(?:/|WAL).*: input/output error'
  examples: 'write to WAL: log samples: write /prometheus/wal/00000012: input/output error'
- kind: invalid-setting
  pattern: 'failed parsing config|validating config|CONFIG ERROR:|invalid \w+ config:'
  examples: ['failed parsing config: field max_look_back_period not found in type config.ChunkStoreConfig', 'CONFIG ERROR: schema v13 is required to store Structured Metadata']
- kind: missing-file
  pattern: 'failed parsing config: {file} does not exist'
  examples: 'failed parsing config: /etc/loki/config/config.yaml does not exist, set config.file for custom config path'
- kind: no-leader
  pattern: 'too many (?:unhealthy instances in the ring|failed ingesters)|empty ring|at least \d+ live replicas required'
  meaning: 'too few of its ingesters are healthy in the ring, where also those count that are gone'
  advice: 'Open the page /ring of a distributor or of the only instance: forget the instances that no longer exist, and look at the pods of those that should be there. A single instance needs replication_factor: 1'
  risk: 'forget only instances whose pods no longer exist'
  examples: ['too many unhealthy instances in the ring', 'at least 2 live replicas required, could only find 1']
- kind: too-many-requests
  pattern: '(?:ingestion|per.stream) rate limit(?: \(\S+\))? exceeded|maximum active stream limit exceeded'
  examples: ['Ingestion rate limit exceeded for user shop (limit: 4194304 bytes/sec)', 'Maximum active stream limit exceeded, reduce the number of active streams']
- kind: clock
  pattern: 'entry (?:for stream .* has timestamp|too far behind)|out of order sample|Error on ingesting (?:out-of-order samples|samples that are too old)'
  routine: true
  examples: 'entry for stream ''{}'' has timestamp too old'
- kind: not-permitted
  pattern: 'Failed to create directory for logging active queries|Error opening query log file'
  examples: 'Failed to create directory for logging active queries'
- kind: invalid-setting
  pattern: 'Datasource provisioning error(?!.* only one)'
  examples: 'Error: Datasource provisioning error: data source not found'
- kind: invalid-setting
  pattern: 'CONFIG ERROR: '
  examples: 'CONFIG ERROR: schema v13 is required to store Structured Metadata and use native OTLP ingestion, your schema version is v12.'
- kind: invalid-setting
  pattern: '(?:unmarshall?ing|loading) additional (?P<name>scrape|alert relabel|alertmanager) configs (?:from Secret )?failed'
  meaning: 'the additional configuration that a Secret gives to Prometheus is missing or no valid YAML, so the operator changes nothing'
  advice: 'Correct the Secret that spec.additionalScrapeConfigs of the Prometheus names: a list of jobs ("- job_name: …"), in the key that stands there. The message names the line'
  examples: 'Sync "monitoring/k8s" failed: creating config failed: generating config failed: unmarshalling additional scrape configs failed: yaml: line 10: did not find expected key'
- kind: harmless
  pattern: 'ended with: too old resource version'
  examples: 'watch of *v1.Pod ended with: too old resource version: 1234 (5678)'
- kind: missing-setting
  pattern: 'no external labels configured on Prometheus server'
  meaning: 'its Prometheus has no external labels, by which Thanos tells its data from that of others'
  advice: 'Set global.external_labels of Prometheus (externalLabels with the operator), other ones for each server, such as cluster and replica'
  examples: 'no external labels configured on Prometheus server, uniquely identifying external labels must be configured; see https://thanos.io/tip/thanos/storage.md#external-labels for details.'
- kind: invalid-setting
  pattern: 'Compaction needs to be disabled \(storage\.tsdb\.min-block-duration'
  meaning: 'Prometheus merges its blocks itself, which Thanos may not allow where it uploads them'
  advice: 'Set --storage.tsdb.min-block-duration and --storage.tsdb.max-block-duration of Prometheus both to 2h (disableCompaction: true with the operator)'
  examples: 'found that TSDB Max time is 25h and Min time is 2h. Compaction needs to be disabled (storage.tsdb.min-block-duration = storage.tsdb.max-block-duration)'
- kind: corrupt
  pattern: 'segments are not sequential'
  examples: 'opening storage failed: get segment range: segments are not sequential'
- kind: too-large
  pattern: 'query processing would load too many samples into memory'
  meaning: 'a query reads more samples than it may'
  advice: 'Ask for a shorter time, fewer series or a recording rule. --query.max-samples raises the limit, and the memory that a query takes'
  examples: 'query processing would load too many samples into memory in query execution'
- kind: harmless
  pattern: 'last page of the wal is torn|Error on ingesting samples with different value but same timestamp'
  examples: ['last page of the wal is torn, filling it with zeros', 'Error on ingesting samples with different value but same timestamp']
- kind: invalid-setting
  pattern: 'group \\?"(?P<name>[^"\\]+)\\?", rule \d+, .{1,200}: could not parse expression'
  meaning: 'the expression of a rule is not valid PromQL, so Prometheus does not take its rules'
  advice: 'Correct the expression: the message names the rule and the place in it. promtool check rules finds such errors before they are applied'
  examples: 'err="rules.yml: 5:11: group \"orders\", rule 1, \"Late\": could not parse expression: 1:7: parse error: unclosed left parenthesis"'
- kind: harmless
  pattern: 'one or more errors occurred while applying the new configuration|error loading rules, previous rule set restored'
  meaning: 'it only follows from an earlier line, which says what is wrong with its configuration'
  examples: 'error loading config from "prometheus.yml": one or more errors occurred while applying the new configuration'
- kind: missing-setting
  pattern: 'no global (?P<variable>[\w ]+? (?:URL|[Kk]ey|smarthost|SMTP \w+)) set'
  meaning: 'a receiver of Alertmanager has no address or key of its own, and there is no global one ({variable})'
  advice: 'Set it in the receiver (for Slack api_url or api_url_file), or for all under global. A Secret with the whole configuration has to have it, too'
  examples: 'Loading configuration file failed: no global Slack API URL set either inline or in a file'
