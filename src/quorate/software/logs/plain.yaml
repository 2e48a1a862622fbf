# How programs of one's own say the usual troubles: in plain words, not in those of a library.
software: any program
phrases:
- kind: login-denied
  pattern: '\b(?:reject|refus|declin|deni|turn)\w* (?:down )?(?:our |the |my |its )?(?:credentials|password|login|log-in)\b|\bnot accept (?:our |the |my )?(?:credentials|password|login)\b|\b(?:credentials|password|login)(?: for [\w''"@.-]+)? (?:is |are |was |were )?(?:rejected|refused|declined|not accepted|wrong|incorrect)\b'
  routine: true
  examples: ['broker rejected our credentials', 'the server did not accept the password', 'password for ledger was refused']
- kind: login-denied
  pattern: '(?:cannot|can''t|could not|couldn''t|unable to|failed to) (?:log ?in|log on|sign in|authenticate) (?:to|at|with|against|on) (?:the )?{host}'
  routine: true
  examples: 'cannot log in to orders-db as orders: access denied'
- kind: login-denied
  pattern: 'connection refused:? (?:not authori[sz]ed|bad user ?name or password)'
  meaning: 'the broker refuses its user or password'
  examples: 'Connection Refused: not authorised.'
- kind: refused
  pattern: '(?<![\w.-])(?=[\w.-]*[a-z.]){host}:{port}\)?[:,]? (?:- )?(?:is |was |still )*(?:no response|no answer|not (?:reachable|responding|answering|available)|unreachable|(?:does|did)(?: not|n''t) (?:answer|respond|reply)|refus(?:ed|es)\b|timeout$|timed out)'
  examples: ['pg:5432 - no response', 'cache redis:6379 is not reachable', 'api:8080 does not answer', 'connection to queue:5672 was refused', 'tcp connect (pg:5432): timeout']
- kind: refused
  pattern: '\bno (?:answer|response|reply|connection|route) (?:from|to) (?:[\w-]+ )?(?:at )?(?:\w+://)?{host}:{port}'
  examples: 'no answer from stock:9000 after 5s'
- kind: refused
  pattern: '\bhttps?://(?:[^\s/@]*@)?{host}(?::{port})?(?:[/?][^\s"'']*)?["'']?:? (?:has )?(?:timed out|timeout\b|(?:is )?(?:unreachable|not reachable)|(?:does|did) not (?:answer|respond)|no (?:answer|response))'
  routine: true
  examples: 'GET http://stock:8080/items timed out after 2000ms'
- kind: refused
  pattern: '\btimeout expired\b|(?:database|server|broker|cache|backend|upstream|db) (?:is )?(?:unreachable|not reachable|not responding|does not answer)'
  routine: true
  examples: ['report failed: timeout expired', 'the database is not reachable']
- kind: refused
  pattern: 'actively refused it|tcp connect error|connect to server at [''"]{host}[''"] failed|connect to {host} \([\d.a-f:]+\) port {port} \(tcp\) (?:failed|timed out)'
  examples: ['No connection could be made because the target machine actively refused it.', 'tcp connect error: deadline has elapsed', "mysqladmin: connect to server at 'db' failed", 'nc: connect to db (10.0.0.4) port 3306 (tcp) timed out']
- kind: refused
  pattern: '" 503 (?:UF|URX|UF,URX|URX,UF) .*"{host}:{port}"$'
  examples: '[2026-03-04T09:12:41.101Z] "GET /a HTTP/1.1" 503 UF 0 91 5001 - "-" "curl" "a1" "shop" "10.96.0.22:9091"'
- kind: refused
  pattern: '(?:could not|cannot|unable to|failed to) connect to:? [\w.-]*/{host}:{port}'
  examples: 'Could not connect to: /10.244.0.22:5701. Reason: SocketTimeoutException'
- kind: refused
  pattern: 'able to connect to {host} over TCP but UDP probes failed'
  meaning: 'another member ({host}) answers over TCP, but not over UDP'
  examples: 'memberlist: Was able to connect to ring-1 over TCP but UDP probes failed, network may be misconfigured'
- kind: unresolved
  pattern: '(?:cannot|can''t|couldn''t|failed to) (?:resolve|look ?up) (?:the )?(?:host(?:name)?|address|name|server)(?: of| for|:)? [''"`]?(?!information\b){host}|\b(?:DNS|host(?:name)?|name) (?:lookup|resolution) (?:(?:of|for) [''"`]?{host}[''"`]? (?:has )?failed|failed (?:for|of) [''"`]?{host})|\bno (?:such )?address(?:es)? (?:was )?found for [''"`]?{host}|(?<![\w.-]){host}: (?:host(?:name)? (?:is )?(?:unknown|not found)|unknown host$)|\bhost(?:name)? [''"`]?(?!is\b|was\b|name\b){host}[''"`]? (?:is |was )?(?:not found|unknown|does not resolve|(?:could not|cannot) be resolved)'
  examples: ['cannot resolve host orders-db', 'DNS lookup of stock.shop failed', 'hostname lookup failed for pg', 'no address found for queue', 'host orders-db could not be resolved']
- kind: unresolved
  pattern: 'failed to lookup address information|\bhost not found\b|\b(?:name|host) has no address|\b(?:DNS|name) (?:lookup|resolution) (?:failed|failure|error|timed out)'
  examples: ['dns error: failed to lookup address information: Try again', 'name resolution failed']
- kind: too-many-connections
  pattern: '\b(?:at|reached|hit|over|exceeded) (?:its |the )?(?:[''"]?max(?:imum)?(?:_user)?[ _](?:number of )?(?:client )?(?:connections|clients)|(?:connection|client) limit)|\b(?:max(?:imum)?[ _](?:number of )?(?:client )?(?:connections|clients)|(?:connection|client) limit)(?: of \d+| \(\d+\))? (?:is |was |has been )?(?:reached|exceeded)|too many (?:open |client |concurrent )?(?:connections|clients|sessions)|no (?:free |more )connection slots|(?:database|server)\b.{0,30}\bno connections? left|SQLSTATE\W{1,2}53300'
  examples: ['server is at its connection limit (100)', "User 'a' has exceeded the 'max_user_connections' resource", 'maximum number of connections reached', 'Too many open connections']
- kind: read-only
  pattern: '\b(?:writes?|insert|update|save|commit|transaction)\b.{0,60}\b(?:fail|reject|refus|deni)\w*.{0,60}(?:read[ -]?only(?! file)|\bis a (?:standby|replica|secondary|follower))|(?:cannot|can''t|could not|failed to) (?:write|update|insert|save)\b.{0,60}(?:(?:database|server|node|instance) is (?:in )?read[ -]?only|\b(?:a|the) (?:read[ -]?only )?(?:standby|replica|secondary|follower)$)|(?:takes|accepts) no writes|does not (?:accept|take|allow) writes|No write operations are allowed'
  examples: ['write rejected: database is in read-only mode', 'cannot write to a replica', 'Failed to update database "shop" because the database is read-only.', 'this server takes no writes']
- kind: read-only
  pattern: '\b1836\b.{0,20}Running in read-only mode|ORA-16000'
  examples: ['ERROR 1836 (HY000): Running in read-only mode', 'ORA-16000: database open for read-only access']
- kind: port-taken
  pattern: '\bport:? {port} (?:is |was )?(?:already )?(?:taken|in use|occupied|busy|being used|bound by)|\b(?:bind|listen)\w* (?:to |on |at )?\S*:{port}\b.{0,30}(?:\bin use|\btaken|another process)|\baddress in use'
  examples: ['port 8080 is already taken', 'could not bind to :9100: in use', 'bind: Address in use']
- kind: old-data
  pattern: '\b(?:data\w*|store|storage|index|snapshot|journal|on-disk)\b.{0,30}\b(?:written|created|made|initiali[sz]ed) (?:by|with) (?:an? (?:older|earlier|newer|later|different) (?:version|release)\b.{0,60}\b(?:cannot|can''t|not|must|unsupported)\b|(?:version |release ){version}[,;] (?:but |and )?this (?:is|build|version|program|server))|\b(?:unsupported|incompatible|unknown) (?:on-disk|data(?:base| directory| file)?|storage|store|index|snapshot) (?:format|version|layout)\b'
  examples: ['data directory was written by version 2.4, this is 3.1', 'index was created with an older release and cannot be opened', 'incompatible on-disk format: found v3, expected v5']
- kind: old-data
  pattern: '(?:fatal|error|cannot|refus)\w*\b.{0,60}\b(?:data\w*|store|storage|index|snapshot|journal)\b.{0,30}\b(?:format|version) {version}[,;] (?:but |and )?(?:this|we|expected|need|want)'
  examples: 'fatal: store has format 7, this build reads up to 5'
- kind: exec-format
  pattern: 'can''t load [\w -]{1,20} \.so on an? [\w -]{1,20} platform'
  meaning: 'a library of the image is of another architecture'
  examples: "/app/x.so: cannot open shared object file: No such file or directory (Possible cause: can't load AMD 64 .so on a AARCH64 platform)"
- kind: exec-format
  pattern: '\b1: \W{0,4}ELF\S{0,20}: not found'
  meaning: 'the kernel does not take it for a program, so a shell reads it as a script'
  examples: '/usr/bin/app: 1: ELF: not found'
- kind: exec-format
  pattern: 'installed \S+ for another platform|(?:built|compiled) for (?:another|a different|the wrong) (?:architecture|platform|CPU)|unsupported (?:CPU )?architecture'
  examples: ["You installed esbuild for another platform than the one you're currently using.", 'unsupported architecture: aarch64']
- kind: missing-setting
  pattern: '(?:\bno (?:value|setting|variable)(?: (?:set|given|found))?(?: for)?|\bplease (?:set|provide|define)|\b(?:must|need to|have to) (?:set|provide|define)|\bneeds?|\brequires?|\bmissing(?: required)? env|^set)(?: the)?(?: environment)?(?: variable| setting)?:? [''"`$]?(?P<variable>(?-i:[A-Z][A-Z0-9]*_[A-Z0-9_]*[A-Z0-9]))\b(?![=(])|(?:\bno (?:value for|setting|variable)|^set the (?:variable|setting)) [''"`$]?(?P<variable_2>(?-i:[A-Z]{3,}))\b'
  routine: true
  examples: ['no value for STABLE', 'please set API_TOKEN', 'need QUEUE_URL to start', 'Missing required env: S3_BUCKET', 'set the variable MODE and start again']
- kind: missing-setting
  pattern: 'could not fetch environment variable "{variable}"|\b{variable}(?: must be set)?: NotPresent|\bconfig\w*: [''"`]?{variable}[''"`]? (?:is required|is not set|must be set)'
  examples: ['could not fetch environment variable "SECRET_KEY_BASE" because it is not set', 'DATABASE_URL: NotPresent', 'config: ledger.url is required']
- kind: certificate
  pattern: '\b(?:certificate|cert)(?: (?:of|for) \S+)? (?:is |has |had )?(?:expired|no longer valid)\b|invalid peer certificate|CERT_HAS_EXPIRED'
  examples: ['peer certificate expired on 2026-12-01', 'invalid peer certificate: Expired', 'the certificate of auth is no longer valid']
- kind: out-of-memory
  pattern: 'memory allocation of \d+ bytes failed|std::bad_alloc|Cannot allocate \d+ bytes'
  examples: ['memory allocation of 1073741824 bytes failed', "terminate called after throwing an instance of 'std::bad_alloc'", 'eheap_alloc: Cannot allocate 915 bytes of memory']
- kind: disk-full
  pattern: '\b(?:volume|file ?system|partition|data directory)(?: /\S+)? is full\b|\bout of (?:disk|storage) space|\bno (?:free |more )(?:disk )?space (?:left )?(?:on|in)\b'
  examples: ['volume is full, refusing to append', 'write failed: out of disk space', 'no free space on /data']
- kind: locked
  pattern: '\block (?:is )?(?:still )?(?:held|owned|taken) by {holder}|another migration is (?:in progress|running)'
  routine: true
  examples: ['migration lock is held by migrate-4kx', 'another migration is in progress']
- kind: missing-data
  pattern: '\b(?:topic|queue|stream|bucket|table|keyspace|collection|index|database) [''"`]?(?!that\b|which\b|file\b|directory\b){name}[''"`]? (?:does not|doesn''t) exist'
  routine: true
  vague: true
  examples: 'not ready: topic payments does not exist'
- kind: invalid-setting
  pattern: '^(?:\S+:? ){0,3}line \d+(?:,? col(?:umn)? \d+)?: (?:expected|unexpected|syntax error|unknown (?:key|directive|section))\b'
  vague: true
  examples: 'line 7: expected "}" but found end of file'
- kind: login-denied
  pattern: '\bbad login\b|\b(?:auth\w*|login|logging in) (?:to|at|with|against) (?:the )?{host} (?:has )?failed|\bnot authori[sz]ed (?:for user|to connect)|\btoken (?:for \S+ )?(?:is |was )?(?:not accepted|rejected|refused)'
  routine: true
  examples: ['the database said: bad login', 'auth to cache failed: unauthorized', "not authorized for user 'app'", 'the token for vault is not accepted']
- kind: refused
  pattern: '(?:nothing (?:listens|is listening|answers) (?:on|at)|(?:failed|unable) to (?:dial|contact|ping)|(?:cannot|can''t|could not|couldn''t) (?:dial|contact|ping|get through to|talk to)|couldn''t (?:connect to|reach))(?: the)?(?: server| host)? [''"`]?(?:\w+://)?(?:[^\s/@]*@)?(?!tcp\b|udp\b|port\b|it\b|this\b){host}(?::{port})?'
  examples: ['nothing listens on localhost:6379', 'failed to dial orders:50051', 'cannot get through to rates', "couldn't connect to server mongo:27017"]
- kind: refused
  pattern: '(?<![\w.-])(?=[\w.-]*[a-z.]){host}:{port}:? (?:no connection|is (?:still )?(?:down|not up|not there))|giving up on {host}:{port}|\bhost is unreachable|All host\(s\) tried for query failed'
  examples: ['stock:8080: no connection', 'giving up on pg:5432 after 10 tries', 'connect: host is unreachable', 'All host(s) tried for query failed']
- kind: refused
  pattern: '\b(?:backend|upstream|server) {host} is (?:down|unavailable)\b|\b(?:db|database) ping failed|request to https?://{host}(?::{port})?\S* failed.{0,20}socket hang up'
  routine: true
  examples: ['backend seats is down', 'db ping failed', 'request to http://rates/v1 failed: socket hang up']
- kind: unresolved
  pattern: '\bno (?:DNS |A )(?:record|entry|answer) for {host}|(?:could not|cannot|can''t|unable to) find (?:the )?host [''"`]?{host}|(?:unable|failed) to look up [''"`]?{host}[''"`]?$|\bENOTFOUND {host}|(?<![\w.-]){host}:? (?:does not resolve$|name not known)|UnresolvedAddressException'
  examples: ['no DNS record for db', 'could not find host db', 'unable to look up db.prod', 'ENOTFOUND db', 'db does not resolve', 'java.nio.channels.UnresolvedAddressException']
- kind: too-many-connections
  pattern: 'refus\w+\b.{0,30}\ball (?:\d+ )?(?:connections|slots) (?:are )?(?:in use|taken|used)|max number of clients\b.{0,30}\breached|\bconnection_limit reached'
  examples: ['pg refuses: all 20 connections are in use', 'ERR max number of clients + cluster connections reached', "connection_limit reached for vhost '/'"]
- kind: read-only
  pattern: '\b(?:database|db|table \S+|server) is read[ -]?only\b(?! for\b| by\b)|cannot execute \S+ in a read-only transaction|\bwrite\w* (?:failed|refused|rejected):? not (?:the )?(?:leader|primary|master)'
  vague: true
  examples: ['the database is read-only, order not saved', "Table 'orders' is read only", 'cannot execute nextval() in a read-only transaction', 'write failed: not the leader']
- kind: port-taken
  pattern: '\b(?:bind|listen)\w* (?:to |on |at )?port {port}\b.{0,30}(?:\bin use|\btaken|already bound|another process)|\bport {port} is (?:not available|unavailable)'
  examples: ['cannot listen on port 8080: already bound', 'Port 8080 is not available']
- kind: old-data
  pattern: '\b(?:data\w*|schema|store|storage|index|on-disk)\b.{0,50}\b(?:this (?:binary|build|version|program|server) (?:only )?(?:supports|reads|understands) .{0,12}(?:at most|only)|minimum compatible version|version mismatch|is from (?:a newer|an older|another) (?:version|release))'
  examples: ['on-disk schema is v9, this binary supports v7 at most', 'The index was created by version 6.8 but the minimum compatible version is 7.0', 'storage engine version mismatch: have 2, want 3', 'Your database is from a newer version']
- kind: missing-setting
  pattern: '^(?:\w+: )?(?:no )?(?P<variable>(?-i:[A-Z][A-Z0-9_]{2,})) (?:not (?:given|set)|in the environment)$|\bforgot to set {variable}'
  routine: true
  examples: ['STABLE not given', 'error: no DATABASE_URL in the environment', 'you forgot to set TOKEN']
- kind: certificate
  pattern: '\bcertificate(?: (?:of|for) \S+)? (?:is |has )?(?:not valid any ?more|not trusted|untrusted|r[au]n out)'
  examples: ['the certificate of ledger ran out', 'certificate is not valid anymore', 'server certificate not trusted']
- kind: locked
  pattern: 'another \w+ (?:holds|has) the (?:\w+ )?lock|\block file \S+ (?:already )?exists|\btable is already locked'
  routine: true
  examples: ['another instance holds the migration lock', 'lock file /data/LOCK exists', 'Migration table is already locked']
- kind: harmless
  pattern: '\b(?:not (?:set|given|defined|provided|configured)|is (?:unset|empty))[,;:]? (?:- )?(?:using|defaulting to|falling back to|assuming)\b'
  examples: ['LOG_LEVEL not given, using info', 'variable PORT is not set; defaulting to 8080']
- kind: unresolved
  pattern: 'UnresolvableContactPoints|\bUnresolvable(?:Host|Address)\w*'
  examples: 'cassandra.UnresolvableContactPoints: {}'
- kind: old-data
  pattern: 'migration specification not found|\bunknown migration\b.{0,60}\b(?:in|from) (?:the )?database'
  meaning: 'its data has been through a migration that this version does not know: a newer one wrote it'
  advice: 'Run the version that wrote the data, or a newer one'
  risk: 'the data is whole: do not delete the claim'
  examples: 'reading migrations: migration "add remotes": migration specification not found'
- kind: old-data
  pattern: 'IndexFormatToo(?:Old|New)Exception|\b(?:format|file) version (?:\S+ )?is not supported'
  examples: 'org.apache.lucene.index.IndexFormatTooOldException: Format version is not supported'
