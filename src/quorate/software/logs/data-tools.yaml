software: data tools
phrases:
# Airflow
- kind: migration
  pattern: 'There are still unapplied migrations after \d+ seconds|You need to initialize the database\. Please run .{0,3}airflow db'
  meaning: 'the database of Airflow is empty or of another version'
  advice: 'See whether the Job of its migrations (run-airflow-migrations in the chart) has run and succeeded; it runs "airflow db migrate". With "helm --wait" or Argo CD, let it be no hook (migrateDatabaseJob.useHelmHooks: false)'
  examples: ["TimeoutError: There are still unapplied migrations after 60 seconds. MigrationHead(s) in DB: set() | Migration Head(s) in Source Code: {'88344c1d9134'}", 'ERROR: You need to initialize the database. Please run `airflow db init`. Make sure the command is run using Airflow version 2.8.1.']
- kind: wrong-key
  pattern: "have the same 'secret_key' configured"
  meaning: 'the components of Airflow have different secret keys, so they do not trust each other'
  advice: 'Give all of them the same secret_key from one Secret (webserverSecretKeySecretName or apiSecretKeySecretName of the chart), and check the clocks of the nodes'
  examples: "Please make sure that all your Airflow components (e.g. schedulers, webservers, workers and triggerer) have the same 'secret_key' configured in 'webserver' section"
# Temporal, Camunda
- kind: migration
  pattern: 'schema version compatibility check failed(?!.*(?:too many|connect|refused|no such host|timeout))'
  meaning: 'the schema of the database is not that of this version of Temporal'
  advice: 'Let the schema Job of the chart run to its end, or run temporal-sql-tool (temporal-cassandra-tool) update-schema for both databases, that of visibility too'
  risk: 'copy the database first'
  examples: 'sql schema version compatibility check failed: version mismatch for keyspace/database: "temporal". Expected version: 1.13 cannot be greater than Actual version: 1.12'
- kind: migration
  pattern: 'There are no Camunda tables in the database'
  meaning: 'the database of Camunda is empty, and Camunda may not create its tables'
  advice: 'Check that it uses the right database. If it is a new one, run the SQL scripts of this version, or set databaseSchemaUpdate to true'
  examples: 'ENGINE-03057 There are no Camunda tables in the database. Hint: Set <property name="databaseSchemaUpdate" to value="true"'
# Spark, Flink, Trino
- kind: other-release
  pattern: 'java\.io\.InvalidClassException: \S+; local class incompatible'
  meaning: 'two parts of the application run different versions of a library, so they do not understand each other'
  advice: 'Give all parts, such as the driver and the executors, images with the same version of Spark and Scala'
  examples: 'java.io.InvalidClassException: org.apache.spark.rdd.RDD; local class incompatible: stream classdesc serialVersionUID = 1, local class serialVersionUID = 2'
- kind: no-slots
  pattern: 'Initial job has not accepted any resources|Could not acquire the minimum required resources'
  over: 'Starting task \d|switched from (?:state )?(?:CREATED|RESTARTING|DEPLOYING|INITIALIZING) to RUNNING'
  examples: ['Initial job has not accepted any resources; check your cluster UI to ensure that workers are registered and have sufficient resources', 'org.apache.flink.runtime.jobmanager.scheduler.NoResourceAvailableException: Could not acquire the minimum required resources.']
- kind: old-data
  pattern: 'Cannot map checkpoint/savepoint state for operator'
  meaning: 'the savepoint has the state of an operator that the new version of the job lacks or names differently'
  advice: 'Go back to the old version of the job, or give its operators the same uid() again. Only if that state may be lost, allow non-restored state (allowNonRestoredState)'
  risk: 'with allowNonRestoredState the state of that operator is gone for good'
  examples: 'Cannot map checkpoint/savepoint state for operator 6cdc5bb954874d922eaee11a8e7b5dd5 to the new program, because the operator is not available in the new program.'
- kind: invalid-setting
  pattern: "Configuration property '{variable}(?:=[^']*)?' was not used"
  meaning: 'this version of Trino does not know a property of its configuration'
  advice: 'Remove the property that the log names, or use its new name, in the ConfigMap or the values of the chart'
  examples: "1) Error: Configuration property 'query.max-total-memory-per-node' was not used"
- kind: invalid-setting
  pattern: 'sum of max (?:total )?query memory per node .* cannot be larger than the available heap memory'
  meaning: 'Trino may use more memory for a query than its heap has'
  advice: 'Lower query.max-memory-per-node or memory.heap-headroom-per-node, or raise the heap (-Xmx) and with it the memory limit'
  examples: 'Invalid memory configuration. The sum of max query memory per node (9GB) and heap headroom (2.4GB) cannot be larger than the available heap memory (6GB)'
# Kafka Connect, Debezium, Schema Registry
- kind: plugin
  pattern: 'Failed to find any class that implements Connector and which name matches {name}'
  meaning: 'the image of Kafka Connect lacks the plugin of this connector'
  advice: 'Use an image that has it below plugin.path (with Strimzi: spec.build of the KafkaConnect), or correct connector.class'
  examples: 'org.apache.kafka.connect.errors.ConnectException: Failed to find any class that implements Connector and which name matches io.debezium.connector.postgresql.PostgresConnector, available connectors are: ...'
- kind: invalid-setting
  pattern: "Topic '{name}' supplied via the '\\S+' property is required to have 'cleanup\\.policy=compact'|retention policy of the schema topic {name} is incorrect"
  meaning: 'a topic in which it keeps its own state would lose old entries'
  advice: 'Set cleanup.policy=compact for the topic that the log names (kafka-configs.sh --alter, or its KafkaTopic)'
  risk: 'do not delete the topic: it has the state of all connectors, or all schemas'
  examples: ["org.apache.kafka.common.config.ConfigException: Topic 'connect-offsets' supplied via the 'offset.storage.topic' property is required to have 'cleanup.policy=compact' to guarantee consistency and durability of source connector offsets", 'The retention policy of the schema topic _schemas is incorrect. You must configure the topic to ''compact'' cleanup policy']
- kind: invalid-setting
  pattern: 'server wal_level property must be .?logical'
  meaning: 'PostgreSQL does not write what Debezium needs to follow its changes'
  advice: 'Set wal_level=logical in PostgreSQL (in Amazon RDS: rds.logical_replication=1)'
  steps:
    restart-server: 'Then restart PostgreSQL'
  examples: "Postgres server wal_level property must be 'logical' but is: 'replica'"
- kind: left-behind
  pattern: 'The connector is trying to read (?:bin)?log starting at .*, but this is no longer available on the server(?!\. Forcing)'
  meaning: 'the database has removed the log of changes that Debezium had still to read'
  advice: 'Let the connector take a new snapshot (snapshot.mode when_needed). Keep the log of the database for longer than the connector may be down'
  risk: 'changes that happened in between are not in the topics one by one; consumers see the rows as they are now'
  examples: "io.debezium.DebeziumException: The connector is trying to read binlog starting at mysql-bin.000003, but this is no longer available on the server. Reconfigure the connector to use a snapshot when needed."
# JupyterHub, MLflow
- kind: migration
  pattern: 'Found database schema version \w+ != \w+|Detected out-of-date database schema'
  meaning: 'the schema of its database is not that of this version'
  advice: 'Run "jupyterhub upgrade-db" (hub.db.upgrade: true in the chart) or "mlflow db upgrade" once. If the database is newer than the image, run the newer image'
  examples: ['Found database schema version 4dc2d5a8c53c != 651f5419b74d. Backup your database and run `jupyterhub upgrade-db` to upgrade to the latest schema.', 'mlflow.exceptions.MlflowException: Detected out-of-date database schema (found version 6f8d9c3b2a1e, but expected b7e2c1a4d9f3).']
- kind: unknown-host
  pattern: 'Invalid Host header - possible DNS rebinding attack'
  meaning: 'MLflow refuses requests to a host name that it was not told'
  advice: 'Add the names with which its clients call it, with their ports, to --allowed-hosts (MLFLOW_SERVER_ALLOWED_HOSTS)'
  examples: 'Invalid Host header - possible DNS rebinding attack detected'
- kind: unfinished
  pattern: 'waiting for default (?:keyspace|store|database) to become ready'
  meaning: 'Temporal waits for the Job that creates its database and schema'
  advice: 'See whether that Job (its name has schema) exists and why it has not succeeded. With "helm --wait" it may be a hook that only runs after the pods are ready: install without --wait'
  examples: 'waiting for default keyspace to become ready'
- kind: no-leader
  pattern: 'Not enough hosts to serve the request'
  routine: true
  meaning: 'one of the services of Temporal (frontend, history, matching) has no running member'
  advice: 'Look at the pods of history and matching: one of them does not run, or has not joined yet. In the first minute after a start it is normal'
  examples: 'Not enough hosts to serve the request'
- kind: missing-data
  pattern: 'Namespace {name} is not found\.'
  meaning: 'Temporal has no namespace of its own with this name ({name})'
  advice: 'Create it once: temporal operator namespace create NAME (older: tctl --ns NAME namespace register)'
  examples: 'Namespace default is not found.'
