software: Neo4j
servers: [neo4j]
phrases:
- kind: no-room
  pattern: 'Invalid memory configuration - exceeds (?:physical|available) memory'
  meaning: 'its heap and its page cache together are larger than the memory that it may use'
  advice: 'Lower both settings (server.memory.heap.max_size and server.memory.pagecache.size; up to version 4 dbms.memory…), so that their sum leaves room below the memory limit of the container, or raise that limit'
  examples: 'Invalid memory configuration - exceeds physical memory. Check the configured values for dbms.memory.pagecache.size and dbms.memory.heap.max_size'
- kind: harmless
  pattern: 'WARN +Un(?:recognized setting|known config option)'
  examples: '2026-01-31 09:21:24.963+0000 WARN  Unrecognized setting. No declared setting with name: PORT.7687.TCP.PORT'
- kind: invalid-setting
  pattern: '(?<!WARN )(?<!WARN  )Unrecognized setting\. No declared setting with name: {variable}'
  meaning: 'it does not know a setting ({variable}): either that is misspelt or gone, or Kubernetes has made it: a Service called neo4j gives pods variables such as NEO4J_PORT'
  advice: 'Set enableServiceLinks: false in the spec of the pod, or give the Service another name. If you have set it yourself, correct its name in the values or variables (NEO4J_…)'
  examples: 'Failed to read config /var/lib/neo4j/conf/neo4j.conf: Unrecognized setting. No declared setting with name: PORT.7474.TCP.ADDR'
- kind: not-permitted
  pattern: 'Folder {file} is not accessible for user'
  meaning: 'its user may not write to a folder of its volume ({file})'
  advice: 'Let the volume belong to its group: securityContext.fsGroup 7474, with runAsUser 7474'
  examples: 'Folder /data is not accessible for user: 7474 or group 7474 or groups 7474, this is commonly a file permissions issue on the mounted folder.'
- kind: migration
  pattern: 'database files require upgrading and upgrades are disabled'
  meaning: 'its data is of an older version, and it may not change it'
  advice: 'Make a dump first. Then allow the upgrade for one start (dbms.allow_upgrade=true in version 3 and 4)'
  examples: "Neo4j cannot be started because the database files require upgrading and upgrades are disabled in the configuration. Please set 'dbms.allow_upgrade' to 'true' in your configuration file and try again."
- kind: locked
  pattern: 'Store and its lock file has been locked by another process'
  examples: 'org.neo4j.kernel.StoreLockException: Store and its lock file has been locked by another process: /data/databases/store_lock. Please ensure no other process is using this database'
- kind: login-denied
  pattern: 'The client is unauthorized due to authentication failure|provided incorrect authentication details too many times in a row'
  examples: 'neo4j.exceptions.AuthError: {code: Neo.ClientError.Security.Unauthorized} {message: The client is unauthorized due to authentication failure.}'
- kind: not-permitted
  pattern: '(?P<file>/var/lib/neo4j/conf/\S*?): (?:Permission denied|Operation not permitted)|cannot rename (?P<name>/var/lib/neo4j/conf/\w+): Operation not permitted'
  meaning: 'the start script writes its settings into neo4j.conf, and the user of this pod may not'
  advice: 'Run it as the user of its image (runAsUser, runAsGroup and fsGroup 7474; on OpenShift a security context constraint has to allow that), and mount no ConfigMap at /var/lib/neo4j/conf. The chart of Neo4j itself needs no such write'
  examples: ['/var/lib/neo4j/bin/neo4j: line 183: /var/lib/neo4j/conf/neo4j.conf: Permission denied', 'sed: cannot rename /var/lib/neo4j/conf/sed8pylkX: Operation not permitted']
- kind: invalid-setting
  pattern: 'Invalid value for (?P<variable>NEO4J_AUTH)|Invalid value for (?P<name>password)\. The minimum password length'
  meaning: 'NEO4J_AUTH has to be neo4j/PASSWORD with at least 8 characters, or none'
  advice: 'Correct it in the Secret or the values. It counts only while the volume is empty'
  examples: ["Invalid value for NEO4J_AUTH: 'neo4j'", 'Invalid value for password. The minimum password length is 8 characters.']
