software: NATS
servers: [nats, nats-server]
phrases:
- kind: login-denied
  pattern: 'nats: ''?Authorization Violation|User Authentication Expired'
  examples: 'nats: Authorization Violation'
- kind: refused
  pattern: 'nats: no servers available for connection'
  examples: 'nats: no servers available for connection'
- kind: too-many-connections
  pattern: 'maximum connections exceeded'
  examples: 'nats: maximum connections exceeded'
- kind: no-leader
  pattern: 'JetStream (?:cluster no metadata leader|system temporarily unavailable)|JetStream is not currently available'
  examples: 'nats: JetStream system temporarily unavailable'
- kind: missing-data
  pattern: 'nats: (?:stream|consumer) not found'
  examples: 'nats: stream not found'
- kind: invalid-setting
  pattern: 'nats\S*\.conf:\d+:\d+: '
  meaning: 'a line of its configuration is not valid'
  advice: 'Correct that line of nats.conf, or the value from which its chart makes it: the numbers behind the file are the line and the column. "is bool, not int64" and the like say that the value has the wrong type'
  examples: 'nats-server: /etc/nats-config/nats.conf:12:3: unknown field "jetstreamm"'
- kind: full
  pattern: 'JetStream resource limits exceeded|insufficient (?:storage|memory) resources'
  examples: 'JetStream resource limits exceeded for server'
- kind: corrupt
  pattern: 'JetStream stream .* recovery error|Error recovering (?:stream|consumer)'
  examples: 'JetStream stream ''$G > ORDERS'' recovery error'
- kind: connection-gone
  pattern: 'nats: connection closed|(?-i:CONNECTION_CLOSED)' # Erlang programs log it in lower case when a peer stops
  examples: ['publish orders.created: nats: connection closed', 'NatsError: CONNECTION_CLOSED']
- kind: no-leader
  pattern: 'JetStream (?:has not established contact with a) meta leader'
  over: 'new metadata leader'
  meaning: 'JetStream has no leader yet: more than half of the servers must run and reach each other'
  advice: 'See whether the other servers run. If the StatefulSet starts them one by one (podManagementPolicy: OrderedReady), the first waits for the others, and these for the first: the policy must be Parallel. Let probes ask /healthz?js-server-only=true'
  steps:
    orphan: 'The policy cannot be changed, so delete the StatefulSet without its pods (--cascade=orphan), and create it again'
  risk: 'keep the claims: streams are there'
  examples: ['{"status":"unavailable","error":"JetStream has not established contact with a meta leader"}']
- kind: harmless
  pattern: 'Router connection closed: Duplicate Route'
  examples: '10.0.0.5:6222 - rid:26 - Router connection closed: Duplicate Route'
- kind: missing-data
  pattern: 'nats: no responders available'
  meaning: 'nobody subscribes to the subject of its request, or no stream has it'
  advice: 'See whether the service that answers runs and is connected. For JetStream create the stream with this subject first'
  examples: 'nats: no responders available for request'
- kind: missing-setting
  pattern: 'nats: jetstream not enabled'
  meaning: 'JetStream is not switched on for this server or account'
  advice: 'Switch it on in the configuration of the server, in its Helm chart with config.jetstream.enabled=true, and for the account'
  examples: 'nats: jetstream not enabled for account'
- kind: too-large
  pattern: 'maximum payload (?:violation|exceeded)'
  meaning: 'a message is larger than the server takes'
  advice: 'Send less in one message, or raise max_payload of the server (1 MB if it is not set)'
  examples: 'nats: maximum payload exceeded'
- kind: too-slow
  pattern: 'slow consumer, messages dropped|Slow Consumer Detected'
  meaning: 'a subscriber does not read as fast as messages come, so NATS drops them or closes its connection'
  advice: 'Look at that client: it needs more CPU, quicker work for each message, or several instances in one queue group. What must not be lost belongs into a stream of JetStream'
  examples: ['nats: slow consumer, messages dropped', 'Slow Consumer Detected: WriteDeadline of 10s exceeded with 1 chunks of 4096 total bytes.']
- kind: no-room
  pattern: 'no suitable peers for placement|Retrying cluster placement for stream'
  meaning: 'too few servers can take the stream: it is to have more copies than servers run, or these lack the space or the tags'
  advice: 'Compare its replicas and max_bytes with nats server report jetstream. A single server can only have replicas: 1; max_bytes is reserved at once on each of them'
  examples: 'nats: API error: code=400 err_code=10005 description=no suitable peers for placement'
- kind: no-leader
  pattern: 'JetStream cluster (?:stream|consumer) ''.{1,160}'' has NO quorum'
  over: 'new (?:stream|consumer) leader|is current'
  meaning: 'more than half of the servers that have a copy of the stream are gone, so it takes and gives no messages'
  advice: 'Bring the missing servers back, with their claims. nats stream info names them (Cluster Information)'
  risk: 'delete no claim and no stream: a peer may only be removed once it is gone for good'
  examples: "JetStream cluster stream '$G > ORDERS' has NO quorum, stalled"
- kind: twice
  pattern: 'subjects overlap with an existing stream'
  meaning: 'another stream already has these subjects'
  advice: 'See which one (nats stream ls, nats stream find --subject), and use that, or give the new one other subjects'
  examples: 'nats: API error: code=400 err_code=10065 description=subjects overlap with an existing stream'
- kind: immutable
  pattern: 'stream name already in use with a different configuration'
  meaning: 'the stream exists, with other settings than those that the program wants to create it with'
  advice: 'Let the program update the stream (UpdateStream, nats stream edit), or write into its configuration what the stream has (nats stream info)'
  risk: 'do not delete the stream: its messages go with it'
  examples: 'nats: API error: code=400 err_code=10058 description=stream name already in use with a different configuration'
- kind: full
  pattern: 'nats: .{0,80}maximum (?:messages|bytes)(?: per subject)? exceeded'
  meaning: 'the stream is full, and is set to refuse new messages'
  advice: 'See whether its consumers keep up (nats consumer report). Then raise its limit (max_bytes, max_msgs), or let it drop the oldest (discard: old)'
  examples: 'nats: API error: code=503 err_code=10077 description=maximum messages exceeded'
- kind: tls-mismatch
  pattern: 'Client parser ERROR, state=0, i=0: proto='
  meaning: 'something that does not speak NATS calls this port, such as a browser or a probe by HTTP'
  advice: 'Clients come to port 4222; the pages for probes and metrics are at 8222'
  examples: 'Client parser ERROR, state=0, i=0: proto=''"GET / HTTP/1.1'
- kind: twice
  pattern: 'duplicate server name'
  meaning: 'two servers of the cluster have the same name'
  advice: 'Give each the name of its pod (server_name: $POD_NAME)'
  examples: 'Router connection closed: Duplicate Server Name'
- kind: wrong-key
  pattern: 'Error decrypting our (?:stream|consumer) metafile|unable to recover keys'
  meaning: 'its streams were encrypted with another key than the one that it has now, so it leaves them out'
  advice: 'Give JetStream the key back with which they were written (jetstream.key, from its Secret or a backup of that). A Secret that is made anew with each installation has to be kept'
  steps:
    restart: 'Then restart the servers'
  risk: 'create no streams of the same names meanwhile, and delete no claims'
  examples: 'Error decrypting our stream metafile: unable to recover keys'
- kind: harmless
  pattern: 'Recovering stream state from index errored|Stream state (?:magic and version mismatch|checksum did not match|outdated)'
  meaning: 'it makes the index of a stream anew from the messages, as after a hard stop or an upgrade'
  examples: 'Filestore [_meta_] Recovering stream state from index errored: corrupt state file'
- kind: unfinished
  pattern: 'JetStream is not current with the meta leader|Falling behind in health check'
  over: 'JetStream cluster recovery complete|Self is new JetStream cluster metadata leader'
  meaning: 'this server still copies what the leader of JetStream has, and counts as not ready until then'
  advice: 'Give it time, and let no probe end it meanwhile: a startupProbe with many tries, and /healthz?js-server-only=true for the others'
  steps:
    restart-pod: 'If "applied" in its log does not grow for minutes, restart this one pod'
  risk: 'one server at a time, and keep its claim'
  examples: ['Healthcheck failed: "JetStream is not current with the meta leader"', 'RAFT [9R4RvVMj - _meta_] Falling behind in health check, commit 59078 != applied 58988']
- kind: harmless
  pattern: '- (?:cid|rid|gid|lid):\d+ - TLS (?:\w+ )?handshake error: (?:EOF|.*client didn''t provide a certificate|.*connection reset)'
  meaning: 'somebody opens the port and closes it again, as health checks of load balancers and monitoring do'
  examples: '[1] 2026/11/26 14:52:29.877977 [ERR] 10.0.3.4:48306 - cid:48260 - TLS handshake error: EOF'
- kind: not-set-up
  pattern: 'JetStream not enabled(?: for account)?'
  meaning: 'the server, or the account of this client, has no JetStream'
  advice: 'Enable it in the configuration (config.jetstream.enabled: true in the chart), and with accounts also for the one that the client uses. The system account never has it'
  examples: 'nats: error: JetStream not enabled for account (10039)'
- kind: full
  pattern: 'maximum (?:consumers|number of streams|streams) (?:limit )?(?:reached|exceeded)|insufficient resources \(10023\)'
  meaning: 'JetStream has as many streams or consumers as it may, or too little room on its servers'
  advice: 'Delete consumers that nobody uses, raise the limit of the account or stream, or give the servers more storage (max_file_store must fit on the volume)'
  examples: ['nats: error: maximum consumers limit reached (10026)', 'nats: error: insufficient resources (10023)']
- kind: missing-setting
  pattern: 'jetstream cluster requires `(?P<variable>server_name)` to be set'
  meaning: 'with JetStream each member of a cluster needs a name of its own, and this one has none'
  advice: 'Set server_name to the name of the pod: server_name: $POD_NAME, with POD_NAME from metadata.name'
  examples: 'nats-server: jetstream cluster requires `server_name` to be set'
