# What healthy software says when it starts, shortened. No line of it tells of trouble.
wordpress: |
  WordPress not found in /var/www/html - copying now...
  Complete! WordPress has been successfully copied to /var/www/html
  AH00558: apache2: Could not reliably determine the server's fully qualified domain name, using 10.244.1.9. Set the 'ServerName' directive globally to suppress this message
  [Thu Dec 24 09:12:01.120415 2026] [mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.62 (Debian) PHP/8.2.28 configured -- resuming normal operations
nextcloud: |
  Initializing nextcloud 31.0.6.2 ...
  => Searching for hook scripts (*.sh) to run, located in the folder "/docker-entrypoint-hooks.d/before-starting"
  [24-Dec-2026 09:12:01] NOTICE: fpm is running, pid 1
  [24-Dec-2026 09:12:01] NOTICE: ready to handle connections
moodle: |
  -->Applying database configuration
  moodle 09:12:01.10 INFO  ==> ** Moodle setup finished! **
odoo: |
  2026-12-24 09:12:01,101 1 INFO ? odoo: Odoo version 18.0-20260901
  2026-12-24 09:12:01,320 1 INFO ? odoo.service.server: HTTP service (werkzeug) running on odoo-7c9f:8069
  2026-12-24 09:12:04,020 1 INFO shop odoo.modules.loading: Modules loaded.
gitlab: |
  Checking: main
  Database Schema - main (gitlabhq_production) - current: 20260918062505, codebase: 20260918062505
  {"timestamp":"2026-12-24T09:12:01.101Z","pid":1,"message":"* Listening on http://0.0.0.0:8080"}
gitea: |
  2026/12/24 09:12:01 cmd/web.go:253:runWeb() [I] Starting Gitea on PID: 7
  2026/12/24 09:12:01 routers/init.go:133:InitWebInstalled() [I] ORM engine initialization successful!
  2026/12/24 09:12:02 cmd/web.go:315:listen() [I] Listen: http://0.0.0.0:3000
keycloak: |
  2026-12-24 09:12:01,101 INFO  [org.infinispan.CONTAINER] (ForkJoinPool.commonPool-worker-1) ISPN000556: Starting user marshaller 'org.infinispan.jboss.marshalling.core.JBossUserMarshaller'
  2026-12-24 09:12:04,301 INFO  [io.quarkus] (main) Keycloak 26.4.0 on JVM (powered by Quarkus 3.27.0) started in 8.102s. Listening on: http://0.0.0.0:8080
authentik: |
  {"event": "Loaded config", "level": "info", "logger": "authentik.lib.config", "timestamp": 1766567521.1, "file": "/authentik/lib/default.yml"}
  {"event": "Finished authentik bootstrap", "level": "info", "logger": "authentik.root.setup", "timestamp": 1766567523.2}
harbor: |
  2026-12-24T09:12:01Z [INFO] [/controller/artifact/annotation/parser.go:71]: the annotation parser to parser artifact annotation version v1alpha1 registered
  2026-12-24T09:12:02Z [INFO] [/core/main.go:309]: Version: v2.14.0, Git commit: ba3d4a5
jenkins: |
  Running from: /usr/share/jenkins/jenkins.war
  2026-12-24 09:12:01.101+0000 [id=31]	INFO	jenkins.InitReactorRunner$1#onAttained: Prepared all plugins
  2026-12-24 09:12:05.101+0000 [id=24]	INFO	hudson.lifecycle.Lifecycle#onReady: Jenkins is fully up and running
sonarqube: |
  2026.12.24 09:12:01 INFO  app[][o.s.a.SchedulerImpl] Waiting for Elasticsearch to be up and running
  2026.12.24 09:12:31 INFO  web[][o.s.s.p.Platform] Web Server is operational
  2026.12.24 09:12:41 INFO  app[][o.s.a.SchedulerImpl] SonarQube is operational
nexus: |
  2026-12-24 09:12:01,101+0000 INFO  [main] *SYSTEM org.sonatype.nexus.bootstrap.spring - Started Nexus
  Started Sonatype Nexus COMMUNITY 3.83.0-08
mattermost: |
  {"timestamp":"2026-12-24 09:12:01.101 Z","level":"info","msg":"Server is initializing...","caller":"platform/service.go:188","go_version":"go1.24.6"}
  {"timestamp":"2026-12-24 09:12:02.101 Z","level":"info","msg":"Server is listening on [::]:8065","caller":"app/server.go:985","address":"[::]:8065"}
ghost: |
  [2026-12-24 09:12:01] INFO Ghost is running in production...
  [2026-12-24 09:12:02] INFO Database is in a ready state.
  [2026-12-24 09:12:03] INFO Ghost booted in 3.101s
directus: |
  [09:12:01.101] INFO: Initializing bootstrap...
  [09:12:01.201] INFO: Database already initialized, skipping install
  [09:12:02.101] INFO: Server started at http://0.0.0.0:8055
n8n: |
  Permissions 0644 for n8n settings file /home/node/.n8n/config are too wide. This is ignored for now, but in the future n8n will attempt to change the permissions automatically.
  Initializing n8n process
  n8n ready on ::, port 5678
  Editor is now accessible via:
temporal: |
  {"level":"info","ts":"2026-12-24T09:12:01.101Z","msg":"Starting server for services","value":{"frontend":{}},"logging-call-at":"server_impl.go:93"}
  {"level":"info","ts":"2026-12-24T09:12:02.101Z","msg":"Frontend is now healthy","logging-call-at":"workflow_handler.go:224"}
metabase: |
  2026-12-24 09:12:01,101 INFO db.setup :: Successfully verified PostgreSQL 16.4 application database connection.
  2026-12-24 09:12:05,101 INFO db.setup :: Database Migrations Current ...
  2026-12-24 09:12:09,101 INFO core.core :: Metabase Initialization COMPLETE in 12.1 secs
superset: |
  Loaded your LOCAL configuration at [/app/pythonpath/superset_config.py]
  [2026-12-24 09:12:01 +0000] [1] [INFO] Starting gunicorn 23.0.0
  [2026-12-24 09:12:01 +0000] [7] [INFO] Booting worker with pid: 7
airflow: |
  [2026-12-24T09:12:01.101+0000] {migration.py:211} INFO - Context impl PostgresqlImpl.
  [2026-12-24T09:12:02.101+0000] {scheduler_job_runner.py:970} INFO - Starting the scheduler
  [2026-12-24T09:12:02.301+0000] {scheduler_job_runner.py:1827} INFO - Adopting or resetting orphaned tasks for active dag runs
jupyterhub: |
  [I 2026-12-24 09:12:01.101 JupyterHub app:3346] Running JupyterHub version 5.3.0
  [I 2026-12-24 09:12:01.301 JupyterHub app:3763] JupyterHub is now running, internal Hub API at http://hub:8081/hub/
vllm: |
  INFO 12-24 09:12:01 [api_server.py:1896] vLLM API server version 0.11.0
  (EngineCore_DP0 pid=71) INFO 12-24 09:13:01 [gpu_worker.py:298] Available KV cache memory: 13.21 GiB
  (EngineCore_DP0 pid=71) INFO 12-24 09:13:02 [kv_cache_utils.py:1087] GPU KV cache size: 98,304 tokens
  INFO:     Application startup complete.
ollama: |
  time=2026-12-24T09:12:01.101Z level=INFO source=routes.go:1528 msg="Listening on [::]:11434 (version 0.13.0)"
  time=2026-12-24T09:12:01.301Z level=INFO source=types.go:60 msg="inference compute" id=cpu library=cpu total="15.5 GiB" available="13.1 GiB"
flink: |
  2026-12-24 09:12:01,101 INFO  org.apache.flink.runtime.entrypoint.ClusterEntrypoint [] - Starting StandaloneSessionClusterEntrypoint.
  2026-12-24 09:12:04,101 INFO  org.apache.flink.runtime.executiongraph.ExecutionGraph [] - Job orders (2f1c) switched from state CREATED to RUNNING.
trino: |
  2026-12-24T09:12:01.101Z	INFO	main	io.trino.server.Server	Server startup completed in 14.21s
  2026-12-24T09:12:01.102Z	INFO	main	io.trino.server.Server	======== SERVER STARTED =debezium: |
  2026-12-24 09:12:01,101 INFO   ||  Kafka Connect started   [org.apache.kafka.connect.runtime.Connect]
  2026-12-24 09:12:04,101 INFO   Postgres|shop|streaming  Searching for WAL resume position   [io.debezium.connector.postgresql.PostgresStreamingChangeEventSource]
logstash: |
  [2026-12-24T09:12:01,101][INFO ][logstash.javapipeline    ][main] Pipeline started {"pipeline.id"=>"main"}
  [2026-12-24T09:12:01,201][INFO ][logstash.agent           ] Pipelines running {:count=>1, :running_pipelines=>[:main], :non_running_pipelines=>[]}
fluent-bit: |
  [2026/12/24 09:12:01] [ info] [fluent bit] version=4.1.0, commit=, pid=1
  [2026/12/24 09:12:01] [ info] [output:es:es.0] worker #0 started
opentelemetry-collector: |
  2026-12-24T09:12:01.101Z	info	service@v0.137.0/service.go:211	Starting otelcol-contrib...	{"Version": "0.137.0", "NumCPU": 4}
  2026-12-24T09:12:01.301Z	info	service@v0.137.0/service.go:234	Everything is ready. Begin running and processing data.
thanos: |
  ts=2026-12-24T09:12:01.101Z caller=compact.go:1501 level=info msg="start of compactions"
  ts=2026-12-24T09:12:02.101Z caller=compact.go:1527 level=info msg="compaction iterations done"
rails: |
  => Booting Puma
  * Listening on http://0.0.0.0:3000
  INFO -- : Migrating to CreateOrders (20260901120000)
django: |
  Operations to perform:
    Apply all migrations: admin, auth, contenttypes, sessions
    No migrations to apply.
  128 static files copied to '/app/static', 342 post-processed.
celery: |
  [2026-12-24 09:12:01,101: INFO/MainProcess] mingle: all alone
  [2026-12-24 09:12:01,301: INFO/MainProcess] celery@worker-6d9f ready.
laravel: |
  INFO  Nothing to migrate.
  INFO  Configuration cached successfully.
spring: |
  2026-12-24T09:12:01.101Z  INFO 1 --- [main] o.f.core.internal.command.DbMigrate      : Schema "public" is up to date. No migration necessary.
  2026-12-24T09:12:04.101Z  INFO 1 --- [main] org.example.ShopApplication              : Started ShopApplication in 6.1 seconds (process running for 6.9)
dotnet: |
  info: Microsoft.Hosting.Lifetime[14]
        Now listening on: http://[::]:8080
  warn: Microsoft.AspNetCore.DataProtection.Repositories.FileSystemXmlRepository[60]
        Storing keys in a directory '/root/.aspnet/DataProtection-Keys' that may not be persisted outside of the container. Protected data will be unavailable when container is destroyed.
next: |
  - Local:        http://localhost:3000
  ✓ Ready in 181ms
nginx: |
  /docker-entrypoint.sh: Configuration complete; ready for start up
  2026/12/24 09:12:01 [notice] 1#1: start worker processes
envoy: |
  [2026-12-24 09:12:01.101][1][info][config] [source/server/configuration_impl.cc:168] loading 1 listener(s)
  [2026-12-24 09:12:01.301][1][info][main] [source/server/server.cc:1076] starting main dispatch loop
traefik: |
  2026-12-24T09:12:01Z INF Traefik version 3.5.3 built on 2026-09-26T09:23:01Z version=3.5.3
  2026-12-24T09:12:01Z INF Starting provider aggregator *aggregator.ProviderAggregator
mysql: |
  2026-12-24T09:12:01.101000Z 0 [Warning] [MY-010068] [Server] CA certificate ca.pem is self signed.
  2026-12-24T09:12:04.101000Z 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '8.0.44'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.
  mbind: Operation not permitted
clickhouse: |
  2026.12.24 09:12:01.101 [ 1 ] {} <Error> Application: Listen [::]:8123 failed: Poco::Exception. Code: 1000, e.code() = 0, DNS error: EAI: -9. If it is an IPv6 or IPv4 address and your host has disabled IPv6 or IPv4, then consider to specify not disabled IPv4 or IPv6 address to listen in <listen_host> element of configuration file.
  2026.12.24 09:12:01.301 [ 1 ] {} <Information> Application: Ready for connections.
zookeeper: |
  2026-12-24 09:12:01,310 [myid:1] - WARN  [NIOWorkerThread-1:NIOServerCnxn@364] - Unexpected exception
  EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.3.1:48210, session = 0x0
  2026-12-24 09:12:09,112 [myid:1] - INFO  [QuorumConnectionThread:QuorumCnxManager@511] - Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)
rabbitmq: |
  2026-12-24 09:12:01.933 [info] <0.2015.0> Closing all channels from connection '10.0.3.1:54496 -> 10.0.3.7:5672' because it has been closed
  2026-12-24 09:12:02.101 [warning] <0.2031.0> closing AMQP connection <0.2031.0> (10.0.3.1:54498 -> 10.0.3.7:5672): client unexpectedly closed TCP connection
strimzi: |
  2026-12-24 09:12:01 WARN  AbstractOperator:377 - Reconciliation #7(timer) Kafka(box/tickets): Failed to acquire lock lock::box::Kafka::tickets within 10000ms.
  2026-12-24 09:12:04 INFO  AbstractOperator:262 - Reconciliation #6(watch) Kafka(box/tickets): reconciled
redis: |
  1:M 24 Dec 2026 09:12:01.234 # WARNING overcommit_memory is set to 0! Background save may fail under low memory condition.
  1:M 24 Dec 2026 09:12:01.235 # Failed to write PID file: Permission denied
  1:M 24 Dec 2026 09:12:01.236 * Ready to accept connections
mariadb of bitnami: |
  mariadb 09:12:01.60 WARN  ==> The mariadb configuration file '/opt/bitnami/mariadb/conf/my.cnf' is not writable. Configurations based on environment variables will not be applied for this file.
  mariadb 09:12:01.60 INFO  ==> Using persisted data
  2026-12-24 09:12:02 0 [ERROR] Could not open mysql.plugin table. Some plugins may be not loaded
  2026-12-24 09:12:09 0 [Note] /opt/bitnami/mariadb/sbin/mysqld: ready for connections.
  2026-12-24 09:12:19 45 [Warning] Aborted connection 45 to db: 'unconnected' user: 'unauthenticated' host: '10.42.1.7' (This connection closed normally without authentication)
postgresql behind a load balancer: |
  2026-12-24 09:12:01.466 UTC [1] LOG:  database system is ready to accept connections
  2026-12-24 09:12:09.920 UTC [73] FATAL:  role "root" does not exist
  2026-12-24 09:12:11.920 UTC [75] LOG:  could not receive data from client: Connection reset by peer
stolon keeper: |
  2026-12-24T09:12:01.947Z	WARN	cmd/keeper.go:182	password file permissions are too open. This file should only be readable to the user executing stolon! Continuing...	{"file": "/etc/secrets/stolon/pg_su_password", "mode": "01000000777"}
  2026-12-24T09:12:02.974Z	ERROR	cmd/keeper.go:673	cannot get configured pg parameters	{"error": "dial unix /tmp/.s.PGSQL.5432: connect: no such file or directory"}
  2026-12-24T09:12:09.930Z	INFO	cmd/keeper.go:1497	already standby
certificates: |
  I0304 09:12:01.101000       1 conditions.go:203] Setting lastTransitionTime for Certificate "seeds-tls" condition "Ready" to 2026-03-04 09:12:01 +0000 UTC
  E0304 09:12:01.301000       1 controller.go:167] "cert-manager/certificates-readiness: re-queuing item due to error processing" err="Operation cannot be fulfilled on certificates.cert-manager.io \"seeds-tls\": the object has been modified; please apply your changes to the latest version and try again" key="garden/seeds-tls"
gateway: |
  2026-03-04T09:12:01.101000Z	info	xdsproxy	connected to upstream XDS server: istiod.istio-system.svc:15012
  2026-03-04T09:42:03.101000Z	warning	envoy config	StreamAggregatedResources gRPC config stream closed: 13,
  2026-03-04T09:42:03.401000Z	info	xdsproxy	connected to upstream XDS server: istiod.istio-system.svc:15012
webhook: |
  2026/03/04 09:12:01 http: TLS handshake error from 10.244.0.1:57866: EOF
  2026/03/04 09:12:11 http: TLS handshake error from 10.244.0.1:57884: EOF
mariadb that is stopped: |
  2026-12-24  9:12:01 0 [Note] mariadbd: ready for connections.
  2026-12-24  9:42:01 0 [Note] mariadbd (initiated by: unknown): Normal shutdown
  2026-12-24  9:42:02 0 [Note] InnoDB: Starting shutdown...
zookeeper alone: |
  2026-12-24 09:12:01,101 [myid:] - WARN  [main:QuorumPeerMain@139] - Either no config or no quorum defined in config, running in standalone mode
  2026-12-24 09:12:02,101 [myid:] - INFO  [main:ContextHandler@916] - Started
etcd that starts: |
  2026-12-24 09:12:00.101000 W | pkg/flags: unrecognized environment variable ETCD_CLIENT_PORT=tcp://10.96.146.121:2379
  2026-12-24 09:12:01.101000 E | rafthttp: failed to find member 11bff47b8baf3ee9 in cluster c14c235c147937a
  2026-12-24 09:12:02.101000 I | embed: ready to serve client requests
