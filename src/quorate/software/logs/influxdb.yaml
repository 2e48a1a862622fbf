software: InfluxDB
servers: [influxdb]
phrases:
- kind: login-denied
  pattern: '\bunauthorized access\b|unable to parse authentication credentials'
  examples: ['{"code":"unauthorized","message":"unauthorized access"}', 'error: unable to parse authentication credentials']
- kind: missing-data
  pattern: '(?:organization name|bucket|database)(?: not found:)? \\?"{name}\\?"(?: not found|$|")'
  examples: ['bucket "metrics" not found', 'database not found: "metrics"']
- kind: unreadable-record
  pattern: 'field type conflict: input field'
  meaning: 'a field comes with another type than it has had so far, so these points are refused'
  advice: 'Let the sender write the field always with the same type (for numbers always float, say), or under another name. The others of the batch are kept'
  examples: 'partial write: field type conflict: input field "value" on measurement "cpu" is type float, already exists as type integer dropped=1'
- kind: full
  pattern: 'max-series-per-database limit exceeded|max-values-per-tag limit exceeded|cache-max-memory-size exceeded'
  meaning: 'it has more series, or more points that are not yet on its disk, than its limits allow'
  advice: 'Look for a tag with ever new values (ids, times): make it a field. With cache-max-memory-size, its disk is too slow for what comes in'
  examples: 'partial write: max-series-per-database limit exceeded: (1000000) dropped=3'
- kind: locked
  pattern: 'Failed opening bolt|unable to open boltdb: timeout'
  meaning: 'another process still has its file of settings open, or the file system has no locks'
  advice: 'Let only one pod use the volume: strategy Recreate and one replica. On NFS take a block volume instead'
  examples: ['Failed opening bolt error=timeout', 'Error: unable to open boltdb: timeout']
