software: collectors
phrases:
# Logstash, Fluent Bit, Fluentd
- kind: plugin
  pattern: 'Couldn''t find any (?:input|output|filter|codec) plugin named ''{name}''|Unknown (?:input|output|filter|parser) plugin ''{name}'''
  meaning: 'its image lacks a plugin that its configuration uses'
  advice: 'Use an image that has the plugin (logstash-plugin install, or fluent-gem install, when it is built), or correct its name'
  examples: ["Couldn't find any output plugin named 'opensearch'. Are you sure this is correct?", "config error file=\"/fluentd/etc/fluent.conf\" error_class=Fluent::NotFoundPluginError error=\"Unknown output plugin 'elasticsearch'. Run 'gem search -rd fluent-plugin' to find plugins\""]
- kind: invalid-setting
  pattern: 'LogStash::ConfigurationError|Expected one of \[ .{0,80}at line \d+, column \d+|Pipelines YAML file is empty'
  meaning: 'a pipeline of Logstash is not valid'
  advice: 'Correct the pipeline at the line that the log names, in its ConfigMap; "logstash --config.test_and_exit" checks it'
  examples: 'Failed to execute action {:action=>LogStash::PipelineAction::Create/pipeline_id:main, :exception=>"LogStash::ConfigurationError", :message=>"Expected one of [ \t\r\n], \"#\", \"=>\" at line 5, column 12"}'
- kind: other-release
  pattern: 'contains an unknown parameter \[_type\]'
  meaning: 'it sends a type of documents, which Elasticsearch 8 and OpenSearch 2 no longer take'
  advice: 'Let it leave out the type: Suppress_Type_Name On in the output of Fluent Bit, suppress_type_name true in that of Fluentd'
  examples: '{"error":{"root_cause":[{"type":"illegal_argument_exception","reason":"Action/metadata line [1] contains an unknown parameter [_type]"}]'
- kind: full
  pattern: 'BufferOverflowError|buffer space has too many data|sending queue is full'
  meaning: 'data comes in faster than it gets rid of it, so its buffer is full and data is lost'
  advice: 'Look first why its target takes the data slowly or not at all: the lines of failed exports say so. Then enlarge the buffer'
  examples: ['Fluent::Plugin::Buffer::BufferOverflowError: buffer space has too many data', 'Exporting failed. Rejecting data. error: sending queue is full']
- kind: not-permitted
  pattern: 'Path "{file}" must be a writable directory\. It is not writable'
  examples: 'Path "/usr/share/logstash/data" must be a writable directory. It is not writable.'
- kind: invalid-setting
  pattern: "unknown configuration property '{variable}'"
  meaning: 'this version of Fluent Bit does not know a property of its configuration'
  advice: 'Remove the property that the log names, or correct it: the log lists those that are allowed'
  examples: "[error] [config] es: unknown configuration property 'hosts'. The following properties are allowed: host, port"
# OpenTelemetry Collector
- kind: invalid-setting
  pattern: 'the (?P<name>logging) exporter has been deprecated, use the debug exporter'
  meaning: 'this version of the collector has no exporter "logging" any more'
  advice: 'Replace "logging" by "debug" in the exporters and in the pipelines of its configuration'
  examples: "'exporters' the logging exporter has been deprecated, use the debug exporter instead"
- kind: invalid-setting
  pattern: 'unknown type: "{variable}" for id|references (?:receiver|processor|exporter|extension|connector) "{variable}" which is not configured|has invalid keys: {variable}'
  meaning: 'the configuration of the collector has an entry that this version or distribution does not know'
  advice: 'Correct the entry that the log names. Some components are only in the image otel/opentelemetry-collector-contrib'
  examples: ["'exporters' unknown type: \"loki\" for id: \"loki\" (valid values: [debug otlp otlphttp])", 'service::pipelines::traces: references exporter "jaeger" which is not configured', "'exporters' error reading configuration for \"otlp\": decoding failed due to the following error(s): '' has invalid keys: endpint"]
# Thanos, Mimir, Tempo
- kind: corrupt
  pattern: 'critical error detected; halting'
  meaning: 'the compactor of Thanos has found blocks that it may not merge, and has stopped for good'
  advice: 'Read the reason after it: with overlapping blocks, two compactors work on one bucket, or two Prometheus servers have the same external labels. Mark the bad block (thanos tools bucket mark) rather than delete it'
  examples: 'critical error detected; halting err="compaction: group 0@5679675083797525161: pre compaction overlap check: overlaps found while gathering blocks."'
