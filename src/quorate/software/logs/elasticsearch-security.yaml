# Logins, certificates and the start of the nodes of Elasticsearch and OpenSearch, and what their operators say.
software: Elasticsearch
servers: [elasticsearch, opensearch]
phrases:
- kind: certificate
  pattern: 'client did not trust (?:this )?server''s certificate, closing connection'
  meaning: 'a client does not know the authority of its certificate, and hangs up'
  advice: 'Look at remoteAddress in the line, and give that client the authority (CA) of Elasticsearch: with ECK it is in the Secret <name>-es-http-certs-public. If the clients are its own other nodes, their certificates come from another authority'
  examples: "http client did not trust this server's certificate, closing connection Netty4HttpChannel{localAddress=/10.0.0.7:9200, remoteAddress=/10.0.0.9:4711}"
- kind: certificate
  pattern: 'failed to establish trust with (?:server|client) at \[{host}\]'
  meaning: 'it does not trust the certificate of another node or server ({host}): the line tells whether its authority or its names do not fit'
  advice: 'Give all nodes certificates of one authority, with the names or addresses by which they call each other; or set verification_mode: certificate, which leaves the names out'
  examples: 'failed to establish trust with server at [es-1]; the server provided a certificate with subject name [CN=es] and fingerprint [0650]; the certificate has subject alternative names [DNS:localhost]'
- kind: login-denied
  pattern: 'Authentication of \[{user}\] was terminated by realm|Authentication finally failed for {user} from'
  meaning: 'a client logs in with a wrong password ({user})'
  advice: 'Compare the password of that client with the one in the data of the cluster, which keeps that of its first start: a changed Secret or variable alone does not change it. bin/elasticsearch-reset-password -u USER in the pod, or the Secret <name>-es-elastic-user of ECK, help out'
  examples: ['Authentication of [kibana_system] was terminated by realm [reserved] - failed to authenticate user [kibana_system]', 'Authentication finally failed for admin from 10.0.0.1:4567']
- kind: login-denied
  pattern: 'failed to authenticate service account \[{user}\] with token name'
  meaning: 'Elasticsearch does not know the token of this service account ({user}), as after a restore or with another cluster behind the same name'
  advice: 'Let the operator or chart create the token again: with ECK delete the Secret of the association (<name>-kibana-user), which it then makes anew'
  examples: 'failed to authenticate service account [elastic/kibana] with token name [logging_kb_2f1a]'
- kind: certificate
  pattern: 'Transport client authentication no longer supported|Illegal parameter in http or transport request found'
  meaning: 'the nodes do not take each other for nodes: the name in their certificate is not in plugins.security.nodes_dn'
  advice: 'Set plugins.security.nodes_dn on all nodes to the subject of the certificates of the nodes, exactly as openssl x509 -subject -nameopt RFC2253 prints it'
  examples: 'Caused by: org.opensearch.OpenSearchException: Transport client authentication no longer supported.'
- kind: no-privilege
  pattern: '^ERR: .{1,200} is not an admin user'
  meaning: 'securityadmin was called with a certificate that is not that of an administrator'
  advice: 'Call it with the admin certificate, whose subject is in plugins.security.authcz.admin_dn, not with that of a node'
  examples: 'ERR: CN=node-0,OU=ops is not an admin user'
- kind: invalid-setting
  pattern: 'initial heap size \[\d+\] not equal to maximum heap size \[\d+\]'
  meaning: 'the heap begins smaller than it may become, which Elasticsearch refuses in production'
  advice: 'Set both to the same: ES_JAVA_OPTS="-Xms1g -Xmx1g" (OPENSEARCH_JAVA_OPTS), about half of the memory limit of the container'
  examples: 'initial heap size [1073741824] not equal to maximum heap size [2147483648]; this can cause resize pauses and prevents mlockall from locking the entire heap'
- kind: node-setup
  pattern: 'system call filters failed to install'
  meaning: 'the kernel of the node, or the emulator of another architecture, has no seccomp, which Elasticsearch wants'
  advice: 'Use an image for the architecture of the node. If the kernel lacks seccomp, set bootstrap.system_call_filter: false (up to version 7)'
  examples: 'system call filters failed to install; check the logs and fix your configuration or disable system call filters at your own risk'
- kind: refused
  pattern: '\[\]?\[?{host}:{port}\] connect_(?:timeout|exception)'
  meaning: 'it does not reach another node of its cluster ({host})'
  advice: 'Look whether the pod with this address runs: the address may be that of one that is gone. Else let port 9300 through between the nodes, also in NetworkPolicies'
  examples: 'org.elasticsearch.transport.ConnectTransportException: [es-1][10.0.0.1:9300] connect_timeout[30s]'
- kind: unresolved
  pattern: 'failed to resolve host \[{host}\]'
  meaning: 'it does not find the other nodes: their name has no address ({host})'
  advice: 'discovery.seed_hosts has to name the headless Service of its nodes, in this namespace, and that needs publishNotReadyAddresses: true'
  examples: 'failed to resolve host [es-headless]'
- kind: twice
  pattern: 'found existing node .{1,600}with the same id but is a different node instance'
  meaning: 'another node has the same identity: mostly this one before its restart, which the master has not removed yet; or both volumes are copies of one'
  advice: 'After a restart wait for a minute. If it stays so, let the node with the copied volume begin with an empty one: it gets its data from the others'
  examples: "can't add node {es-1}{a1}{b2}{10.0.0.7}{10.0.0.7:9300}, found existing node {es-0}{a1}{c3}{10.0.0.6}{10.0.0.6:9300} with the same id but is a different node instance"
- kind: plugin
  pattern: 'plugin \[{name}\] (?:was built for (?:Elasticsearch|OpenSearch) version {version} but version {expected} is (?:running|required)|is incompatible with version \[?{expected})'
  meaning: 'a plugin ({name}) was built for another version of Elasticsearch than the one that runs ({expected})'
  advice: 'Install the plugin in exactly the version of Elasticsearch: in an own image, or by an init container that calls elasticsearch-plugin install'
  examples: 'java.lang.IllegalArgumentException: Plugin [analysis-icu] was built for Elasticsearch version 7.10.0 but version 7.17.0 is running'
- kind: refused
  pattern: '^readiness probe failed$|readiness probe failed", "curl_rc": "(?:7|28|52)"'
  meaning: 'Elasticsearch does not answer in its pod: it still starts (curl_rc 7), or is too busy (28)'
  advice: 'Read its own log. A node that waits for a master is the usual reason; else give it more CPU and memory, or a longer timeout (READINESS_PROBE_TIMEOUT)'
  examples: 'Readiness probe failed: {"timestamp": "2026-01-14T09:32:38+00:00", "message": "readiness probe failed", "curl_rc": "7"}'
- kind: unfinished
  pattern: 'Requested topology change is stalled'
  meaning: 'ECK cannot remove a node, because its data has no place on the others'
  advice: 'Ask GET _cluster/allocation/explain: the others lack room, or an index wants as many copies as there are nodes now. Lower number_of_replicas of that index, or add room'
  risk: 'delete neither the pod nor its claim: it may have the only copy'
  examples: 'Requested topology change is stalled. User intervention maybe required if this condition persists. shard [0] [primary] of index [logs] cannot move'
- kind: not-set-up
  pattern: 'no such index \[\.(?:opendistro|opensearch|plugins)[\w-]*security\w*\]|Not yet initialized \(you may need to run securityadmin\)'
  over: 'Node ''[^'']+'' initialized'
  meaning: 'OpenSearch has no index with its users and roles yet, so it lets nobody in'
  advice: 'The first master nodes create it when they form the cluster: look whether they run and have elected one. With an operator or certificates of your own a Job runs securityadmin.sh, with the admin certificate: read its log'
  examples: ['Failure no such index [.opendistro_security] retrieving configuration for [INTERNALUSERS, ACTIONGROUPS, CONFIG]', 'Not yet initialized (you may need to run securityadmin)']
- kind: not-permitted
  pattern: 'AccessDeniedException\[(?P<file>/[^\]\s]+)'
  meaning: 'the user that runs Elasticsearch may not write to its files ({file})'
  advice: 'Give the volume to that user, 1000: fsGroup: 1000 in the securityContext of the pod. NFS and hostPath ignore fsGroup: there change the owner where the files are kept, or by an init container'
  examples: 'ElasticsearchException[failed to bind service]; nested: AccessDeniedException[/usr/share/elasticsearch/data/_state];'
- kind: invalid-setting
  pattern: 'cannot read configured \[\w+\] (?P<variable>keystore|truststore) .{0,200}(?:incorrect password|password was incorrect)'
  meaning: 'the password that it has for its file of certificates is wrong or missing'
  advice: 'Put that password into the keystore of all nodes: xpack.security.transport.ssl.keystore.secure_password and truststore.secure_password (elasticsearch-keystore add, or the Secret for the keystore of the chart or ECK). For a file without a password leave both out'
  examples: 'cannot read configured [PKCS12] keystore (as a truststore) [/usr/share/elasticsearch/config/certs/elastic.p12] - this is usually caused by an incorrect password'
- kind: missing-file
  pattern: 'failed to load SSL configuration \[{variable}\] - cannot (?:read|load) .{0,200}?(?:\[(?P<file>/[^\],\s]+)|$)'
  meaning: 'it cannot read its certificates ({file})'
  advice: 'Mount the Secret with them below its config folder (/usr/share/elasticsearch/config/certs): it may read no other place. Then compare the names of the files with the settings'
  examples: 'org.elasticsearch.ElasticsearchSecurityException: failed to load SSL configuration [xpack.security.transport.ssl] - cannot read configured PEM certificate_authorities [/certs/ca.crt] because access to read the file is blocked'
- kind: missing-setting
  pattern: '\[{variable}\] is not set, but the following settings have been configured'
  meaning: 'it has settings for TLS, and is not told whether to use it ({variable})'
  advice: 'Set it to true, or take the other settings of the same group away'
  examples: 'invalid configuration for xpack.security.transport.ssl - [xpack.security.transport.ssl.enabled] is not set, but the following settings have been configured in elasticsearch.yml'
- kind: node-setup
  pattern: 'sysctl: (?:error setting|setting) key "?''?(?P<name>vm\.max_map_count)'
  meaning: 'its init container may not set a kernel parameter of the node ({name})'
  advice: 'Set it on all nodes themselves (vm.max_map_count=262144 in /etc/sysctl.d), and switch the init container off (sysctlInitContainer.enabled=false, sysctlInit.enabled=false). Or allow it to be privileged. node.store.allow_mmap: false does without'
  examples: ["sysctl: error setting key 'vm.max_map_count': Read-only file system", 'sysctl: setting key "vm.max_map_count": Permission denied']
- kind: out-of-memory
  pattern: '(?:Elasticsearch|OpenSearch) exited unexpectedly, with exit code 137'
  meaning: 'the kernel has killed it, as the container reached its memory limit'
  advice: 'Let the heap be half of the memory limit (-Xms and -Xmx), or raise the limit: Elasticsearch needs as much beside its heap'
  examples: 'ERROR: Elasticsearch exited unexpectedly, with exit code 137'
