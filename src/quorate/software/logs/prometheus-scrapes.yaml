# What Prometheus, its operator and Thanos say of targets, queries and blocks.
software: Prometheus
servers: [prometheus]
phrases:
- kind: invalid-setting
  pattern: 'expected a valid start token, got|is not a valid start token|no fallback_scrape_protocol specified for target'
  meaning: 'what this target answers is no text with metrics: mostly a web page or a login, as the path or port is another one'
  advice: 'Look at the address in a browser or with curl, and correct path or port of the ServiceMonitor (port is the name of the port in the Service). If the metrics are right and only their Content-Type is missing: fallback_scrape_protocol: PrometheusText0.0.4'
  examples: ['expected a valid start token, got "<" ("INVALID") while parsing: "<"', 'received unsupported Content-Type "text/html" and no fallback_scrape_protocol specified for target']
- kind: no-privilege
  pattern: 'server returned HTTP status 403'
  meaning: 'a target refuses Prometheus: its service account lacks the right, or the target asks for another login'
  advice: 'For kubelets and the API server allow the service account of Prometheus to get nodes/metrics and the path /metrics (nonResourceURLs). Kubelets have to accept tokens: --authentication-token-webhook=true'
  examples: 'server returned HTTP status 403 Forbidden'
- kind: too-large
  pattern: 'sample limit exceeded|exceeded sample limit'
  meaning: 'a target has more metrics than sample_limit of its job allows, so Prometheus drops all of them'
  advice: 'Find the metric with ever new labels, and drop it (metricRelabelings), or raise sampleLimit of the ServiceMonitor'
  examples: 'Append failed err="sample limit exceeded"'
- kind: invalid-setting
  pattern: 'many-to-many matching not allowed|many-to-one matching must be explicit'
  meaning: 'a rule joins two metrics of which one has several series for the same labels, often since the same target is scraped twice'
  advice: 'The message shows both series. If they only differ in job or service, remove the second ServiceMonitor or Service; else join on more labels (on, group_left)'
  examples: 'found duplicate series for the match group {instance="10.0.0.7"} on the right hand-side of the operation: [...];many-to-many matching not allowed: matching labels must be unique on one side'
- kind: invalid-setting
  pattern: 'it accesses file system via (?P<variable>[\w ]+) which Prometheus specification prohibits'
  meaning: 'the operator skips this ServiceMonitor, because it names a file in the container of Prometheus, which arbitraryFSAccessThroughSMs forbids'
  advice: 'Take the token or certificate from a Secret instead (authorization.credentials, tlsConfig.ca.secret)'
  examples: 'skipping servicemonitor error="it accesses file system via bearer token file which Prometheus specification prohibits"'
- kind: invalid-setting
  pattern: 'undefined receiver "{value}" used in route'
  meaning: 'a route of Alertmanager leads to a receiver that its configuration does not have ({value})'
  advice: 'Add it to receivers; the chart kube-prometheus-stack has a route to "null", so keep - name: "null" there when you set your own'
  examples: 'undefined receiver "null" used in route'
- kind: missing-setting
  pattern: 'No StoreAPIs matched for this query'
  meaning: 'Thanos Query knows no sidecar or store that has this time and these labels'
  advice: 'See its page /stores: the sidecars have to be listed there (--endpoint=dnssrv+_grpc._tcp.<service>), and be up'
  examples: 'No StoreAPIs matched for this query'
- kind: harmless
  pattern: 'Replaying WAL, this may take a while|WAL segment loaded|found healthy block|Deleting obsolete block'
  examples: 'Replaying WAL, this may take a while'
- kind: corrupt
  pattern: 'open (?P<file>/\S+/01[0-9A-Z]{24})/meta\.json: no such file'
  meaning: 'a block of its data is not complete ({file}): it was interrupted while it wrote it, or its volume is a file share (SMB, NFS), which Prometheus does not support'
  advice: 'Move this one folder to another place on the volume, and start again: only its two hours to some days are missing then. Keep the data on a block volume'
  examples: 'err="open /prometheus/01F2Z077M9NH199P079E336R46/meta.json: no such file or directory"'
- kind: corrupt
  pattern: 'opening storage failed: (?P<file>/\S+/chunks_head/\d+): invalid magic number'
  meaning: 'a file with its newest chunks was not written to the end ({file}), mostly as the volume was full'
  advice: 'Make room on the volume (a larger claim, or shorter --storage.tsdb.retention.size). Then move this one file away, and start again: its data is also in the write-ahead log'
  examples: 'err="opening storage failed: /prometheus/chunks_head/000123: invalid magic number 0"'
- kind: refused
  pattern: 'https?://{host}:(?P<port>10249|10257|10259|10251|10252|2381)/metrics.*connection refused'
  meaning: 'this part of the control plane shows its metrics only on its own node (127.0.0.1)'
  advice: 'Let it listen on all addresses: metricsBindAddress: 0.0.0.0:10249 in the ConfigMap kube-proxy, --bind-address=0.0.0.0 for the scheduler and controller manager, --listen-metrics-urls for etcd. Where a provider runs it, switch this target off (kubeProxy.enabled: false and the like in the values)'
  risk: 'let only the cluster reach these ports'
  examples: 'Get "http://10.0.0.4:10249/metrics": dial tcp 10.0.0.4:10249: connect: connection refused'
