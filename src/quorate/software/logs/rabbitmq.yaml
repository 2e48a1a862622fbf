software: RabbitMQ
servers: [rabbitmq, lavinmq]
phrases:
- kind: login-denied
  pattern: 'ACCESS_REFUSED - Login was refused using authentication mechanism'
  examples: 'com.rabbitmq.client.AuthenticationFailureException: ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN. For details see the broker logfile.'
- kind: login-denied
  pattern: 'Exception \(403\) Reason: "username or password not allowed"'
  examples: 'Failed to connect to RabbitMQ: Exception (403) Reason: "username or password not allowed"'
- kind: login-denied
  pattern: "PLAIN login refused: user '{user}'"
  examples: "PLAIN login refused: user 'app' - invalid credentials"
- kind: login-denied
  pattern: 'Connection attempt from node .* rejected\. Invalid challenge reply|Erlang cookie mismatch|TCP connection succeeded but Erlang distribution failed'
  examples: 'TCP connection succeeded but Erlang distribution failed'
- kind: no-privilege
  pattern: "access to (?:vhost|exchange|queue) '{name}'(?: in vhost '[^']*')? refused for user '{user}'"
  examples: "NOT_ALLOWED - access to vhost 'shop' refused for user 'app'"
- kind: missing-data
  pattern: "(?:vhost|no (?:queue|exchange)) '?{name}'? (?:not found|in vhost)"
  examples: ['NOT_ALLOWED - vhost shop not found', "NOT_FOUND - no queue 'orders' in vhost '/'"]
- kind: refused
  pattern: 'Cannot connect to amqps?://(?:[^@\s]*@)?{host}:{port}|AMQPConnectionError|None of the specified endpoints were reachable'
  examples: ['[ERROR/MainProcess] consumer: Cannot connect to amqp://app:**@queue:5672//: [Errno 111] Connection refused.', 'RabbitMQ.Client.Exceptions.BrokerUnreachableException: None of the specified endpoints were reachable']
- kind: unresolved
  pattern: 'epmd error for host {host}: (?:nxdomain|non-existing domain)'
  examples: 'epmd error for host queue-1.queue.shop: nxdomain (non-existing domain)'
- kind: no-leader
  meaning: 'it waits for the members that ended after it, and they do not answer'
  advice: 'Start all members at once: a StatefulSet with podManagementPolicy OrderedReady starts the others only when this one is ready, so it needs Parallel. If the others are lost, rabbitmqctl force_boot on the member that ended last'
  steps:
    orphan: 'For another policy, delete the StatefulSet with --cascade=orphan, and create it again'
  risk: 'force_boot on another member loses what came later; delete no claims'
  pattern: 'Waiting for (?:Mnesia|Khepri) (?:tables|leader) for \d+ ms, [1-8] retries left|timeout_waiting_for_(?:tables|leader|khepri_leader)'
  over: 'Successfully synced tables|Server startup complete|Time to start RabbitMQ'
  examples: 'Waiting for Mnesia tables for 30000 ms, 8 retries left'
- kind: no-leader
  pattern: "Inconsistent cluster|inconsistent_cluster|thinks it's clustered with node"
  examples: "Node rabbit@queue-0 thinks it's clustered with node rabbit@queue-1, but rabbit@queue-1 disagrees"
- kind: old-data
  meaning: 'it needs feature flags that were not enabled before the upgrade'
  advice: 'Go back to the former version, enable all feature flags there (rabbitmqctl enable_feature_flag all), and then upgrade again'
  risk: 'do not reset the node, and keep its volume: its queues are there'
  pattern: 'required feature flags? (?:are )?not enabled|feature flags?.* required by .* (?:is|are) disabled|feature_flags.*unsupported'
  examples: 'Feature flags: the following required feature flags are not enabled: stream_queue'
- kind: too-open
  pattern: 'Cookie file {file} must be accessible by owner only|\.erlang\.cookie: eacces'
  examples: 'Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only'
- kind: full
  pattern: 'connection\.blocked'
  examples: 'received connection.blocked'
- kind: full
  pattern: 'Blocked connection timeout expired|ConnectionBlockedTimeout|connection (?:is |was )?blocked(?: by (?:the )?broker)?: low on (?:memory|disk)'
  examples: ['pika.exceptions.ConnectionBlockedTimeout: Blocked connection timeout expired.', 'connection blocked: low on disk']
- kind: invalid-setting
  pattern: "PRECONDITION_FAILED - inequivalent arg '[^']+' for (?:queue|exchange) '{name}'"
  meaning: 'a queue or exchange of this name ({name}) exists with other properties than its client declares'
  advice: 'Let all its clients declare it alike ({name}); the message has both values. To change the properties, let its consumers empty it, delete it, and let the new version declare it again. Limits and dead letters are better set by a policy, which can change'
  risk: 'to delete a queue deletes its messages'
  examples: "PRECONDITION_FAILED - inequivalent arg 'durable' for queue 'orders' in vhost '/': received 'false' but current is 'true'"
- kind: port-taken
  pattern: 'could not bind to distribution port {port}'
  examples: 'ERROR: could not bind to distribution port 25672, it is in use by another node: rabbit@queue-0'
- kind: disk-full
  pattern: '\{error,enospc\}'
  examples: '{error,enospc}'
- kind: corrupt
  pattern: '\{badmatch,\{error,(?:eof|\{not_a_dets_file)|not_a_dets_file|bad_object_header'
  examples: '{badmatch,{error,{not_a_dets_file,"/var/lib/rabbitmq/mnesia/recovery.dets"}}}'
- kind: missing-data
  pattern: 'NOT_FOUND - no (?:queue|exchange) .{name}.'
  examples: 'NOT_FOUND - no queue ''orders'' in vhost ''/'''
- kind: connection-gone
  pattern: 'AlreadyClosedException|(?:Channel|Connection)WrongStateError|channel/connection is not open|IllegalOperationError: (?:Channel|Connection) clos'
  examples: ['com.rabbitmq.client.AlreadyClosedException: connection is already closed due to connection error', 'pika.exceptions.ChannelWrongStateError: Channel is closed.', 'Exception (504) Reason: "channel/connection is not open"', 'IllegalOperationError: Channel closed']
- kind: harmless
  pattern: 'Closing all channels from connection|client unexpectedly closed TCP connection|RABBITMQ_ERLANG_COOKIE env variable support is deprecated'
  examples: ["Closing all channels from connection '10.0.0.1:54496 -> 10.0.0.7:5672' because it has been closed", 'client unexpectedly closed TCP connection']
- kind: login-denied
  pattern: "user '{user}' can only connect via localhost"
  meaning: 'RabbitMQ lets the user guest in only from its own machine'
  advice: 'Create a user of its own for the application (rabbitmqctl add_user and set_permissions, or the value auth.username of the chart), and give it that one'
  examples: "PLAIN login refused: user 'guest' can only connect via localhost"
- kind: invalid-setting
  pattern: "Conf file attempted to set unknown variable: {variable}|You've tried to set {variable}, but there is no setting with that name|failed_to_prepare_configuration|Error preparing configuration in phase"
  meaning: 'its configuration is not valid ({variable})'
  advice: 'Correct it in rabbitmq.conf, or in the values that make this file. The lines right before the end of the log name the setting. advanced.config has the form of Erlang, rabbitmq.conf has not'
  examples: ["You've tried to set mnesia_table_loading_timeout, but there is no setting with that name.", 'Application rabbitmq_prelaunch exited with reason: {{shutdown,{failed_to_start_child,prelaunch,failed_to_prepare_configuration}}']
- kind: refused
  pattern: 'Failed to (?:fetch a list of nodes|get nodes|fetch nodes) from (?:Kubernetes API|k8s)'
  meaning: 'it cannot ask the Kubernetes API for the other members'
  advice: 'Give its service account a Role that may get endpoints, and mount its token. If the message names no status but nxdomain or a timeout, its pod does not reach the DNS or the API server'
  examples: 'Failed to fetch a list of nodes from Kubernetes API: {failed_connect,[{to_address,{"kubernetes.default.svc.cluster.local",443}}'
- kind: no-leader
  pattern: 'inconsistent_database|running_partitioned_network|Network partition detected|Partial partition detected'
  meaning: 'the members did not reach each other for a while, and now each part has queues of its own'
  advice: 'Back up each part, and let the owner of the data choose the one whose messages matter most: the members of the other one rejoin at their next start, without theirs. For the future set cluster_partition_handling = pause_minority'
  risk: 'what was published to the part that is restarted is lost: let its consumers read it first'
  examples: 'Mnesia(rabbit@queue-0): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@queue-1}'
- kind: not-permitted
  pattern: 'Failed to write PID file "{file}": permission denied|(?:could_not_write_file|cannot_create_\w+|cannot_open_file)\W.{0,160}eacces'
  meaning: 'RabbitMQ may not write to the volume of its data'
  advice: 'Let the volume belong to its group: fsGroup 999 for the official image, 1001 for that of Bitnami. hostPath, local and NFS volumes ignore fsGroup: change the owner of the folder on the node or the server'
  examples: ['Failed to write PID file "/var/lib/rabbitmq/mnesia/rabbit@queue-0.pid": permission denied', 'throw:{error,{could_not_write_file,"/var/lib/rabbitmq/mnesia/rabbit@queue/cluster_nodes.config",eacces}}']
- kind: refused
  pattern: '^\s*rabbit_peer_discovery_k8s:(?:make_request|list_nodes)'
  meaning: 'it cannot ask the Kubernetes API for the other members'
  advice: 'Look at the error above this line. eacces: it may not read the token of its service account, so mount that (automountServiceAccountToken), and set an fsGroup. 403: its Role lacks get for endpoints. nxdomain or timeout: its pod does not reach the DNS or the API server'
  examples: 'rabbit_peer_discovery_k8s:make_request/0, line 121'
- kind: too-slow
  pattern: 'delivery acknowledgement on channel \d+ timed out|timed out waiting for a consumer acknowledgement'
  meaning: 'a consumer has worked on a message for longer than RabbitMQ waits for its acknowledgement (30 minutes if it is not set), so its channel was closed'
  advice: 'Let it acknowledge sooner, or take fewer messages at once (prefetch): those that only wait count, too. For work that long raise consumer_timeout in rabbitmq.conf'
  examples: 'PRECONDITION_FAILED - delivery acknowledgement on channel 1 timed out. Timeout value used: 1800000 ms. This timeout value can be configured'
- kind: program
  pattern: 'PRECONDITION_FAILED - unknown delivery tag'
  meaning: 'a consumer acknowledges a message twice, or on another channel than that on which it came'
  advice: 'Its code is at fault: acknowledge once, on the same channel, and not at all with automatic acknowledgement (no_ack, autoAck)'
  examples: 'PRECONDITION_FAILED - unknown delivery tag 1'
- kind: locked
  pattern: 'cannot obtain exclusive access to locked queue ''{name}'''
  meaning: 'another connection has this queue ({name}) for itself alone'
  advice: 'Let each instance of the application name its exclusive queue differently, or leave the name to the server. After a lost connection the queue is free once the server has noticed that (heartbeat)'
  examples: "RESOURCE_LOCKED - cannot obtain exclusive access to locked queue 'orders' in vhost '/'"
- kind: connection-gone
  pattern: 'missed heartbeats from client'
  meaning: 'a client was silent for too long, so RabbitMQ has closed its connection'
  advice: 'Look at the client: it was stopped, short of CPU, or blocked by long work in the thread that also sends the heartbeats (as in pika). A proxy or firewall between them that ends idle connections needs a longer timeout than the heartbeat'
  examples: 'missed heartbeats from client, timeout: 60s'
- kind: harmless
  pattern: 'Feature `\w+` is deprecated|Discarding message .{1,300} in an old incarnation'
  examples: 'Deprecated features: `management_metrics_collection`: Feature `management_metrics_collection` is deprecated.'
- kind: harmless
  pattern: '\{handshake_timeout,(?:frame_header|handshake)\}'
  meaning: 'a probe or load balancer only tries whether the port is open'
  examples: 'closing AMQP connection <0.700.0> (10.0.0.1:43210 -> 10.0.0.2:5672): {handshake_timeout,frame_header}'
- kind: tls-mismatch
  pattern: '\{bad_header,(?:detected_\w+|<<)'
  meaning: 'something that does not speak AMQP calls this port, such as a browser, a probe by HTTP, or a client with TLS at a port without it'
  advice: 'AMQP is at 5672, with TLS at 5671, the web interface at 15672. Let probes open the port only (tcpSocket)'
  examples: '{bad_header,<<"GET / HT">>}'
- kind: no-leader
  pattern: 'Peer discovery: could not discover (?:and|or) join another node|could not auto-cluster with node|could not join any of the discovered nodes'
  meaning: 'it does not reach the other members, and begins a cluster of its own'
  advice: 'Compare rabbitmqctl cluster_status in each pod. The members need the same Erlang cookie, the names of the headless Service also before they are ready (publishNotReadyAddresses), and ports 4369 and 25672'
  steps:
    rebuild: 'A new one that is alone and empty can join then: rabbitmqctl stop_app, reset, join_cluster, start_app'
  risk: 'reset deletes what this member has: never on one with queues of its own'
  examples: ['Peer discovery: could not discover and join another node; proceeding as a standalone node', "Peer discovery: could not auto-cluster with node 'rabbit@queue-0': {error,tables_not_present}"]
- kind: no-leader
  pattern: '(?:queue ''{name}''|queue) in vhost .{1,80} (?:process is stopped by supervisor|is down or inaccessible)|home node ''[^'']+'' of durable queue ''{name}'' .{1,80}is down or inaccessible'
  meaning: 'the member that has this queue ({name}) is down, and there is no copy elsewhere'
  advice: 'Bring that member back, with its volume. Declare such queues as quorum queues in future: they have copies on several members'
  risk: 'do not delete the queue to declare it anew: its messages are on the volume of that member'
  examples: ["NOT_FOUND - home node 'rabbit@queue-1' of durable queue 'orders' in vhost '/' is down or inaccessible", "NOT_FOUND - queue 'orders' in vhost '/' process is stopped by supervisor"]
- kind: full
  pattern: 'disk resource limit alarm set|disk (?:free )?space is insufficient\. Free bytes'
  over: 'alarm .{0,40}cleared|Free disk space is sufficient'
  meaning: 'it has less free disk space than it wants, so it takes no messages from any publisher'
  advice: 'See which queues have many messages, and why their consumers do not take them. Then give it a larger volume; disk_free_limit should be about its memory'
  risk: 'purge no queue before it is known that nobody needs its messages'
  examples: 'free disk space is insufficient. Free bytes: 40000000. Limit: 50000000'
- kind: full
  pattern: 'memory resource limit alarm set|vm_memory_high_watermark set\. Memory used'
  over: 'alarm .{0,40}cleared|vm_memory_high_watermark clear'
  meaning: 'it has less free memory than it wants, so it takes no messages from any publisher'
  advice: 'See which queues have many messages, and why their consumers do not take them. Then give it more memory'
  risk: 'purge no queue before it is known that nobody needs its messages'
  examples: 'memory resource limit alarm set on node rabbit@queue-0.'
- kind: leak
  pattern: 'number of channels .{0,80}reached the maximum allowed limit'
  meaning: 'a client opens channel after channel, and closes none'
  advice: 'Its code is at fault: open a channel for each thread, not for each message, and keep it'
  examples: "NOT_ALLOWED - number of channels opened on node 'rabbit@queue-0' has reached the maximum allowed limit of (2047)"
- kind: immutable
  pattern: 'Cluster Scale down not supported|shrinking persistent volumes is not supported|changing from ephemeral to persistent storage is not supported'
  meaning: 'the operator of RabbitMQ does not make a cluster or its volumes smaller'
  advice: 'Set replicas or storage in the RabbitmqCluster back to what they were. To make it smaller, create a second cluster, and move the messages there (shovel or federation)'
  examples: 'Cluster Scale down not supported; tried to scale cluster from 3 nodes to 1 nodes'
- kind: corrupt
  pattern: 'schema_integrity_check_failed'
  meaning: 'a member lacks a part of the tables that all members share, as after an upgrade that not all took part in'
  advice: 'If all members say so, go back to the version that ran before'
  steps:
    rebuild: 'While the others run: let this one member copy them again (rabbitmqctl stop_app, force_reset, join_cluster, start_app)'
  risk: 'force_reset deletes the queues that only this member has'
  examples: '{schema_integrity_check_failed,[{table_attributes_mismatch,rabbit_queue'
- kind: unfinished
  pattern: 'unable to perform an operation on node ''(?P<name>[^'']+)'''
  meaning: 'rabbitmqctl does not reach RabbitMQ in this pod: it has not started yet, has ended, or has another cookie'
  advice: 'Read the log of RabbitMQ itself. If that has started, the cookie differs: the "DIAGNOSTICS" below this line say so'
  examples: "Error: unable to perform an operation on node 'rabbit@queue-0'. Please see diagnostics information and suggestions below."
- kind: invalid-setting
  pattern: 'failed_to_start_child,auth,'
  meaning: 'RabbitMQ cannot read its Erlang cookie (.erlang.cookie in its home): it is no file of its own user with mode 600'
  advice: 'If the numbers in the message end in "directory", something is mounted at that path: mount a Secret with subPath, or remove the folder from the volume. If not, an init container has to copy the cookie and set its owner and mode'
  examples: 'error:{badmatch,{error,{{shutdown,{failed_to_start_child,auth,{[67,111,111,107,105,101,32,102,105,108,101|directory],[{auth,init_no_setcookie,0'
- kind: plugin
  pattern: "COMMAND_INVALID - (?:unknown|invalid) exchange type '{name}'"
  meaning: 'this type of exchange ({name}) comes with a plugin that RabbitMQ does not have'
  advice: 'Install the plugin in the version that fits, and enable it on all nodes (rabbitmq-plugins enable)'
  examples: "COMMAND_INVALID - unknown exchange type 'x-delayed-message'"
- kind: invalid-setting
  pattern: '\{error, ?not_json\}'
  meaning: 'the file with the definitions that RabbitMQ loads at its start is no valid JSON'
  advice: 'Look at load_definition.json in the Secret or ConfigMap of its chart with a JSON checker: mostly a quote in a password, or a comma of a template, has broken it'
  examples: 'Application rabbit exited with reason: {error,not_json}'
- kind: login-denied
  pattern: 'Connection attempt from disallowed node'
  meaning: 'another node or rabbitmqctl comes with another Erlang cookie, or from another cluster'
  advice: 'Give all members the same cookie, from one Secret, also after an upgrade of the chart; the one on the volume counts more than the new one'
  examples: "Connection attempt from disallowed node 'rabbit@10.1.2.3'"
- kind: invalid-setting
  pattern: 'System running to use fully qualified hostnames|Hostname {name} is illegal'
  meaning: 'the member is called by its short name, and runs with long ones'
  advice: 'Set RABBITMQ_USE_LONGNAME=true and a node name with the whole host, rabbit@POD.SERVICE.NAMESPACE.svc.cluster.local, for all members'
  examples: '** System running to use fully qualified hostnames **'
- kind: locked
  pattern: 'cannot_acquire_startup_lock'
  meaning: 'the members start at the same time, and this one did not get its turn to join or found the cluster'
  advice: 'It tries again when it is restarted. If it goes on, let the pods reach each other on ports 4369 and 25672 with the same Erlang cookie, or start one member first and the others after it'
  examples: 'exception exit: {cannot_acquire_startup_lock,{rabbit,start,[normal,[]]}}'
- kind: no-leader
  pattern: 'Waiting for Mnesia tables for \d+ ms, \d+ retries left'
  routine: true
  over: 'Successfully synced tables|Starting broker|Server startup complete'
  meaning: 'it waits for the members that ended after it'
  advice: 'Let all members start at the same time (podManagementPolicy: Parallel). Only if the others are gone for good, start this one with force_boot'
  risk: 'force_boot can lose messages that only the others have'
  examples: 'Waiting for Mnesia tables for 30000 ms, 9 retries left'
- kind: twice
  pattern: '\{duplicate_node_name,\\?"{name}'
  meaning: 'another RabbitMQ of the same name ({name}) runs at this address already: mostly one that did not end, or rabbitmq-server was started twice'
  advice: 'Let one container run one server. With hostNetwork, let RABBITMQ_NODENAME differ on each node'
  examples: 'Application rabbitmq_prelaunch exited with reason: {{shutdown,{failed_to_start_child,prelaunch,{duplicate_node_name,"rabbit","localhost"}}}'
- kind: not-permitted
  pattern: 'Failed to update enabled plugins file "{file}"|failed_to_update_enabled_plugins_file'
  meaning: 'RabbitMQ may not write the file with its plugins'
  advice: 'Mount the file by a ConfigMap and leave RABBITMQ_ENABLED_PLUGINS out, or let RABBITMQ_ENABLED_PLUGINS_FILE be in a folder that it may write'
  examples: 'Failed to update enabled plugins file "/etc/rabbitmq/enabled_plugins" from $RABBITMQ_ENABLED_PLUGINS: permission denied'
