software: Java
phrases:
- kind: refused
  pattern: 'I/O error on [A-Z]+ request for "https?://{host}(?::{port})?[^"]*": .{0,120}(?:Connection refused|connect timed out|Connection timed out|No route to host)'
  examples: 'org.springframework.web.client.ResourceAccessException: I/O error on GET request for "http://orders:8080/list": Connection refused'
- kind: refused
  pattern: 'java\.net\.(?:ConnectException|NoRouteToHostException)|Connection refused: (?:no further information: )?{host}(?:/[\d.]+)?[:/]{port}'
  examples: ['java.net.ConnectException: Connection refused', 'io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: cache:6379', 'Connection refused: orders/10.96.41.7:8080']
- kind: unresolved
  pattern: 'UnknownHostException: (?:Failed to resolve ''|Invalid host name: local host is: .* destination host is: "?)?{host}'
  examples: ['java.net.UnknownHostException: orders-db', 'java.net.UnknownHostException: Failed to resolve ''orders-db'' [A(1)]']
- kind: unresolved
  pattern: 'Exception: {host}: (?:Name or service not known|Temporary failure in name resolution|Name does not resolve)'
  examples: 'com.mongodb.MongoSocketException: orders-db: Name or service not known'
- kind: pool-empty
  pattern: 'Connection is not available, request timed out after|Timeout waiting for idle object|Cannot get a connection, pool error'
  examples: 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.'
- kind: missing-setting
  pattern: "Could not resolve placeholder '{variable}'"
  examples: "java.lang.IllegalArgumentException: Could not resolve placeholder 'DB_HOST' in value \"${DB_HOST}\""
- kind: missing-setting
  pattern: "Failed to configure a DataSource: '{variable}' attribute is not specified"
  examples: "Failed to configure a DataSource: 'url' attribute is not specified and no embedded datasource could be configured."
- kind: missing-setting
  pattern: 'SRCFG\d+: The config property {variable} is required but it could not be found'
  examples: 'java.util.NoSuchElementException: SRCFG00014: The config property greeting.name is required but it could not be found in any config source'
- kind: low-port
  pattern: '(?:BindException|SocketException|NativeIoException): (?:bind\S* failed: )?Permission denied'
  examples: ['java.net.BindException: Permission denied', 'java.net.SocketException: Permission denied (Bind failed)']
- kind: port-taken
  pattern: 'Port {port} was already in use|Port already in use: {port}'
  examples: 'Web server failed to start. Port 8080 was already in use.'
- kind: port-taken
  pattern: 'java\.net\.BindException: Address already in use|Failed to bind to \S*:{port}'
  examples: 'java.net.BindException: Address already in use (Bind failed)'
- kind: migration
  pattern: 'Schema-validation: missing (?:table|column) \[{name}\]'
  examples: 'org.hibernate.tool.schema.spi.SchemaManagementException: Schema-validation: missing table [orders]'
- kind: migration
  pattern: 'Migrations have failed validation|Migration checksum mismatch|Detected failed migration to version {version}|no schema history table|Validate failed'
  examples: ['FlywayException: Validate failed: Migrations have failed validation', 'Detected failed migration to version 7 (add orders)']
- kind: locked
  pattern: 'Could not acquire change log lock\.\s+Currently locked by {holder}'
  examples: 'liquibase.exception.LockException: Could not acquire change log lock.  Currently locked by shop-7d9f-x2x (10.244.0.31) since 12/18/26'
- kind: locked
  pattern: 'Waiting for changelog lock'
  examples: 'liquibase.lockservice: Waiting for changelog lock....'
- kind: out-of-memory
  pattern: 'OutOfMemoryError: unable to create (?:new )?native thread'
  meaning: 'it can start no further thread'
  advice: 'Find out why it has so many threads, and limit them; also look at podPidsLimit of the kubelet. Do not enlarge the heap: the stacks of threads need memory beside it'
  examples: 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
- kind: out-of-memory
  pattern: 'OutOfMemoryError: (?P<name>Metaspace|Direct buffer memory|Compressed class space)'
  meaning: 'an area of memory beside the heap is full ({name})'
  advice: 'Raise the size of that area (-XX:MaxMetaspaceSize, -XX:MaxDirectMemorySize, -XX:CompressedClassSpaceSize), and the memory limit by as much. Do not enlarge the heap. If its use only grows, it has a leak'
  examples: 'java.lang.OutOfMemoryError: Metaspace'
- kind: out-of-memory
  pattern: 'java\.lang\.OutOfMemoryError(?:: {name})?'
  examples: 'java.lang.OutOfMemoryError: Java heap space'
- kind: out-of-memory
  pattern: 'Could not reserve enough space for|insufficient memory for the Java Runtime Environment|GC overhead limit exceeded'
  examples: 'Error occurred during initialization of VM: Could not reserve enough space for 4194304KB object heap'
- kind: missing-file
  pattern: 'Unable to access jarfile {file}'
  examples: 'Error: Unable to access jarfile /app/app.jar'
- kind: missing-file
  pattern: 'Could not find or load main class {name}|ClassNotFoundException: {name}|NoClassDefFoundError'
  examples: 'Error: Could not find or load main class org.example.Main'
- kind: missing-file
  pattern: '(?:FileNotFoundException|NoSuchFileException): {file}(?: \(No such file or directory\))?$'
  examples: ['java.io.FileNotFoundException: /etc/app/keystore.jks (No such file or directory)', 'java.nio.file.NoSuchFileException: /etc/app/config.yaml']
- kind: not-permitted
  pattern: 'AccessDeniedException: {file}|FileNotFoundException: {file} \(Permission denied\)'
  examples: 'java.nio.file.AccessDeniedException: /data/index'
- kind: invalid-setting
  pattern: "Unrecognized (?:VM )?option:? '?{variable}|Invalid (?:maximum|initial) heap size: \\S+"
  examples: "Unrecognized VM option 'UseConcMarkSweepGC'"
- kind: wrong-runtime
  pattern: 'UnsupportedClassVersionError|compiled by a more recent version of the Java Runtime'
  examples: 'java.lang.UnsupportedClassVersionError: org/example/Main has been compiled by a more recent version of the Java Runtime (class file version 65.0)'
- kind: certificate
  pattern: 'PKIX path (?:building|validation) failed|unable to find valid certification path|CertificateExpiredException|No subject alternative (?:DNS )?names?|certificate_unknown|No trusted certificate found'
  examples: ['sun.security.validator.ValidatorException: PKIX path building failed: unable to find valid certification path to requested target', 'java.security.cert.CertificateExpiredException: NotAfter: Fri Dec 18 01:00:00 UTC 2026']
- kind: tls-mismatch
  pattern: 'Unsupported or unrecognized SSL message|NotSslRecordException|plaintext connection\?'
  examples: 'javax.net.ssl.SSLException: Unsupported or unrecognized SSL message'
- kind: invalid-setting
  pattern: 'org\.yaml\.snakeyaml\.(?:scanner|parser)\.\w+(?:Exception|Error)'
  examples: 'org.yaml.snakeyaml.scanner.ScannerError: mapping values are not allowed here'
- kind: missing-setting
  pattern: 'Strict hostname resolution configured but no hostname setting provided|hostname is not configured'
  examples: 'Strict hostname resolution configured but no hostname setting provided'
- kind: invalid-setting
  pattern: 'NumberFormatException: (?:For input string|Cannot parse null string|Invalid value): "?{value}"?|No enum constant \S+\.{value}$|DateTimeParseException: Text ''{value}'' could not be parsed'
  examples: ['java.lang.NumberFormatException: For input string: "1h"', 'java.lang.IllegalArgumentException: No enum constant org.example.Mode.FAST']
- kind: invalid-setting
  pattern: "Failed to bind properties under '{variable}' to|Failed to convert value of type '\\S+' to required type '\\S+'; (?:nested exception is .*)?[Ff]or input string: \"{value}\""
  examples: "Failed to bind properties under 'server.port' to java.lang.Integer:"
- kind: disk-full
  pattern: 'java\.io\.IOException: No space left on device'
  examples: 'java.io.IOException: No space left on device'
- kind: leak
  pattern: 'connection leak detect|Connection has been abandoned|JDBC connection leak|A connection to \S+ was leaked'
  examples: ['Connection leak detection triggered for com.mysql.cj.jdbc.ConnectionImpl@4b989ba3 on thread exec-10, stack trace follows', 'java.lang.Exception: Apparent connection leak detected', 'WARNING: Connection has been abandoned PooledConnection[org.postgresql.jdbc.PgConnection@1f]', 'A connection to https://api.example.com/ was leaked. Did you forget to close a response body?']
- kind: deadlock
  pattern: 'Found (?:one|a total of \d+) Java-level deadlock|Found \d+ deadlocks?\.'
  examples: ['Found one Java-level deadlock:', 'Found 1 deadlock.']
- kind: program
  pattern: 'required a (?:single )?bean (?:of type ''?{name}''? that could not be found|, but \d+ were found)'
  meaning: 'Spring cannot put the application together: a component is missing, or there are several'
  advice: 'If it ran elsewhere, compare the active profiles (SPRING_PROFILES_ACTIVE) and the settings that switch components on; else its code is at fault'
  examples: ["Parameter 0 of constructor in org.example.OrderService required a bean of type 'org.example.OrderRepository' that could not be found."]
- kind: refused
  pattern: "Unable to determine Dialect without JDBC metadata|Access to DialectResolutionInfo cannot be null when 'hibernate\\.dialect' not set"
  meaning: 'Hibernate could not reach its database when it started'
  examples: "Unable to determine Dialect without JDBC metadata (please set 'jakarta.persistence.jdbc.url' for common cases or 'hibernate.dialect' when a custom Dialect implementation must be provided)"
- kind: missing-setting
  pattern: 'No (?P<variable>spring\.config\.import) property has been defined'
  examples: 'No spring.config.import property has been defined'
- kind: missing-file
  pattern: "Config data resource '.*?{file}\\]?' .*does not exist|Config data location '{file}' .*does not exist"
  examples: "Config data resource 'file [/config/application.yaml]' via location 'file:/config/application.yaml' does not exist"
- kind: other-address
  pattern: 'The Issuer "[^"]*" provided in the configuration (?:metadata )?did not match the requested issuer'
  meaning: 'the identity provider calls itself by another address than the one that is configured here'
  advice: 'Set issuer-uri to exactly the address that the provider names, and let that be reachable from the pods; or give the provider one fixed address (Keycloak: KC_HOSTNAME)'
  examples: 'The Issuer "https://id.example.org/realms/shop" provided in the configuration metadata did not match the requested issuer "http://keycloak:8080/realms/shop"'
- kind: other-release
  pattern: 'Unsupported Database: (?P<name>\w+) {expected}'
  meaning: 'this version of Flyway does not know a database of that version'
  advice: 'Update Flyway, and since version 10 add its module for that database (such as flyway-database-postgresql)'
  examples: 'org.flywaydb.core.api.FlywayException: Unsupported Database: PostgreSQL 16.1'
- kind: migration
  pattern: 'Detected applied migration not resolved locally: {version}|changesets? check sum\b|Validation Failed:.*check ?sum'
  meaning: 'the migrations in this image are not those that the database has had'
  advice: 'Run the image whose migrations the database has, or bring back the migration that was removed or changed: a new change belongs in a new migration'
  risk: 'repair or clearCheckSums only hide the difference; copy the database first'
  examples: ['Detected applied migration not resolved locally: 7. If you removed this migration intentionally, run repair to mark the migration as deleted.', 'liquibase.exception.ValidationFailedException: Validation Failed: 1 changesets check sum']
- kind: harmless
  pattern: 'SLF4J: (?:Failed to load class|Defaulting to no-operation|Class path contains multiple|No SLF4J providers)'
  examples: 'SLF4J: Failed to load class "org.slf4j.impl.StaticLoggerBinder".'
- kind: port-taken
  pattern: 'JMX connector server communication error|Exception thrown by the agent ?: java\.rmi\.server\.ExportException: Port already in use'
  meaning: 'a second program in the container wants the port for JMX that the server has: it inherits the variable JMX_PORT'
  advice: 'Start the tool without that variable: JMX_PORT= kafka-topics.sh ..., or unset JMX_PORT in the shell first. If a probe says so, the same holds for its command. The server itself is well'
  examples: ['Error: JMX connector server communication error: service:jmx:rmi://events-0:5555', 'Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: 7203; nested exception is:']
- kind: wrong-runtime
  pattern: 'CgroupInfo\.getMountPoint\(\)" because "anyController" is null'
  meaning: 'its Java is too old for the control groups (cgroup v2) of this node, and fails before the program starts'
  advice: 'Use an image with a newer Java (at least 8u372, 11.0.16, 17.0.3 or 18)'
  examples: 'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null'
