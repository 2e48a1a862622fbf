software: any program
phrases:
- kind: signature
  pattern: 'signature (?:verification|validation) failed|signature does not match locally computed|signature resulted invalid when verified|JsonWebTokenError: invalid signature|(?:jwt|token)''?s? signature is invalid|token is unverifiable|invalid (?:jwt|token) signature'
  examples: ['Error validating token: Signature verification failed', 'JWT signature does not match locally computed signature. JWT validity cannot be asserted and should not be trusted.', 'JsonWebTokenError: invalid signature', "The Token's Signature resulted invalid when verified using the Algorithm: SHA256withRSA", 'token signature is invalid: crypto/rsa: verification error']
- kind: exec-format
  pattern: 'exec(?: user process caused:?)? "?{file}"?: exec format error'
  examples: ['exec /usr/local/bin/app: exec format error', 'exec /docker-entrypoint.sh: exec format error']
- kind: exec-format
  pattern: 'exec format error|cannot execute binary file|rosetta error: failed to open elf|wrong ELF class|invalid ELF header'
  examples: ['standard_init_linux.go:228: exec user process caused: exec format error', '/app/run: cannot execute binary file: Exec format error']
- kind: old-processor
  pattern: 'CPU does not support {name}|Illegal instruction'
  examples: 'Fatal glibc error: CPU does not support x86-64-v2'
- kind: wrong-runtime
  pattern: 'version `{name}'' not found'
  examples: "/app/server: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.34' not found (required by /app/server)"
- kind: missing-file
  pattern: 'error while loading shared libraries: {file}: cannot open shared object file'
  examples: 'app: error while loading shared libraries: libssl.so.1.1: cannot open shared object file: No such file or directory'
- kind: missing-file
  pattern: 'exec "?{file}"?: no such file or directory|{file}: not found$'
  examples: 'exec /entrypoint.sh: no such file or directory'
- kind: missing-file
  pattern: '{file}: (?:command )?not found$|(?:can''t|cannot|could not) (?:open|read|find|access|load|stat) (?:the )?(?:(?:config(?:uration)? )?file )?[''"]?{file}[''"]?:? .*No such file'
  examples: ['sh: migrate: not found', '/entrypoint.sh: line 3: envsubst: command not found']
- kind: missing-file
  pattern: '[''"(: ](?!connect: no such){file}[''")]?: No such file or directory(?!\), client: )'
  examples: ["cat: /etc/app/key: No such file or directory", "cannot open '/etc/app/config': No such file or directory"]
- kind: missing-file
  pattern: '(?:cannot|can''t|could not|couldn''t|unable to|failed to) (?:open|find|locate) (?:the )?(?:config(?:uration)? )?(?:file )?[''"`]?(?P<file>[\w./-]*\w\.(?:json|ya?ml|toml|conf|cfg|cnf|ini|properties|xml|env|pem|crt|key|lua|txt))[''"`]?[.!]?$'
  examples: ["Cannot open service-config.json", "could not find configuration file 'app.toml'"]
- kind: missing-setting
  pattern: 'The {variable} environment variable is empty or not set'
  examples: 'The MARIADB_ROOT_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords.'
- kind: missing-setting
  pattern: '{variable}: (?:unbound variable|parameter (?:null or )?not set)'
  examples: '/entrypoint.sh: line 7: DB_HOST: unbound variable'
- kind: disk-full
  pattern: 'no space left on device|\bENOSPC\b|disk (?:is )?full|disk quota exceeded|\bEDQUOT\b|not enough (?:free )?(?:disk )?space'
  examples: 'write /data/wal/000012: no space left on device'
- kind: read-only-files
  pattern: '[''"(: ]{file}[''")]?: Read-only file system'
  examples: "touch: cannot touch '/app/x': Read-only file system"
- kind: read-only-files
  pattern: 'read-only file system|\bEROFS\b'
  examples: 'OSError: [Errno 30] Read-only file system'
- kind: too-open
  pattern: 'Permissions 0?\d{3} for ''{file}'' are too open'
  examples: "Permissions 0640 for '/home/git/.ssh/id_ed25519' are too open."
- kind: not-permitted
  pattern: '\b(?:chown|chmod|chgrp): .*?(?P<file>/[^\s:''"]+)[''"]?: Operation not permitted'
  meaning: 'only root may change the owner of a file, and it does not run as root; or the volume refuses it even to root, as NFS with root_squash does'
  advice: 'Leave the change of the owner to Kubernetes: switch this step off, and set securityContext.fsGroup of the pod to the group that the application runs as. NFS ignores fsGroup: set the owner on the server'
  examples: ["chown: changing ownership of '/data': Operation not permitted", 'chown: /prometheus: Operation not permitted']
- kind: not-permitted
  pattern: '[''"(: ]{file}[''")]?: (?:Permission denied|Operation not permitted)'
  examples: ["chown: changing ownership of '/data': Operation not permitted", 'sh: /data/x: Permission denied']
- kind: not-permitted
  pattern: '(?P<file>/proc/self/fd/[12]|/dev/std(?:out|err))\b.{0,20}(?:Permission denied|Operation not permitted)'
  meaning: 'it may not open its own output ({file}) again: it runs as another user than its image expects'
  advice: 'Run it as the user of its image (runAsUser; on OpenShift its service account needs a security context constraint for that, such as nonroot-v2 or anyuid), or take a newer image, which runs as any user. fsGroup does not help here'
  examples: ["chmod: changing permissions of '/proc/self/fd/1': Permission denied", 'open() "/dev/stdout" failed (13: Permission denied)']
- kind: not-permitted
  pattern: 'permission denied|\bEACCES\b|operation not permitted|must be owned by|wrong ownership'
  examples: 'permission denied'
- kind: too-many-files
  pattern: 'too many open files|\bEMFILE\b'
  examples: 'accept tcp [::]:8080: accept4: too many open files'
- kind: out-of-memory
  pattern: 'cannot allocate memory|\bENOMEM\b|out of memory'
  examples: 'fork: Cannot allocate memory'
- kind: port-taken
  pattern: 'address (?:is )?already in use|EADDRINUSE'
  examples: 'bind: Address already in use'
- kind: unresolved
  pattern: '(?:could not resolve (?:host(?:name)?:? )?|bad address |unknown host:? |unable to resolve (?:host )?(?:address )?)[''"]?{host}'
  examples: ['curl: (6) Could not resolve host: orders', "wget: bad address 'orders:8080'"]
- kind: unresolved
  pattern: '(?:\bat {host}:{port}|: line \d+: {host}): (?:Name or service not known|Name does not resolve|Temporary failure in name resolution)'
  examples: ['Could not connect to Redis at cache.shop.svc:6379: Name does not resolve', '/docker-entrypoint.sh: line 15: docs: Name does not resolve']
- kind: unresolved
  pattern: 'Name or service not known|Temporary failure in name resolution|No address associated with hostname|Name does not resolve|nodename nor servname provided|no such host|NXDOMAIN(?! qr)|SERVFAIL|getaddrinfo|EAI_AGAIN|could not resolve|unable to resolve host'
  examples: ['getaddrinfo failed', 'socket.gaierror: [Errno -2] Name or service not known', 'socket.gaierror: [Errno -3] Temporary failure in name resolution']
- kind: refused
  pattern: 'dial unix {file}: connect: no such file or directory'
  meaning: 'nothing listens at the socket that it connects to'
  examples: 'dial unix /tmp/.s.PGSQL.5432: connect: no such file or directory'
- kind: refused
  pattern: 'Failed to connect to {host}(?: \([\d.]+\))? port {port}'
  examples: 'curl: (7) Failed to connect to orders port 8080 after 2 ms: Couldn''t connect to server'
- kind: refused
  pattern: 'connection refused|ECONNREFUSED|connect(?:ion)? time(?:d )?out|i/o timeout|no route to host|ETIMEDOUT|network is unreachable'
  examples: ['connect to orders:8080: Connection refused', 'cache orders:11211: i/o timeout', 'orders:1883: connect timed out, next try in 30s']
- kind: login-denied
  pattern: '(?:invalid|wrong|bad|incorrect) (?:username or password|user(?:name)? (?:and|or) password|password|credentials)|authentication failed|login (?:failed|denied|refused)|could not authenticate'
  routine: true
  examples: 'SMTP: 535 5.7.8 Error: authentication failed'
- kind: login-denied
  pattern: '\b401 Unauthorized|status(?: ?code)?:? ?401\b'
  routine: true
  examples: 'request failed: 401 Unauthorized'
- kind: certificate
  pattern: 'certificate (?:verify failed|has expired|is not yet valid|signed by unknown authority)|SSL certificate problem|unknown ca\b|handshake fail(?:ed|ure)'
  examples: 'curl: (60) SSL certificate problem: unable to get local issuer certificate'
- kind: no-leader
  pattern: '(?:no|lost) quorum|quorum (?:not|is not) (?:reached|available)|not enough (?:members|voters|replicas)|no leader(?: elected| found)?\b|leader not found'
  examples: 'cluster has no quorum'
- kind: corrupt
  pattern: 'corrupt|EOF trying to read \d+ bytes at offset|checksum (?:mismatch|failed)|bad magic|invalid checkpoint|malformed database schema|database disk image is malformed'
  examples: 'panic: page 7: checksum mismatch'
- kind: old-data
  pattern: '(?:data|database|schema|store|storage)\b.* (?:version|format) {version} is (?:newer|older|not supported|incompatible|too (?:new|old))'
  examples: 'store: data format 9 is newer than this program'
- kind: locked
  pattern: '(?:wait\w*|blocked) .*\block\b.*(?:held|owned|taken|locked) .*\bby (?:(?:process|pid|transaction|session|thread|backend|connection|client|job|pod)(?: id)?[ :=#/]+)*{holder}'
  examples: ['migration 12 waits for its lock, held since 04:10 by migrate-job-2', 'waiting for the lock on orders, held for 40 min by process 3977']
- kind: locked
  pattern: 'database is locked|resource temporarily unavailable.*lock|another (?:instance|process) (?:is already running|holds the lock|is using)|(?:could not|cannot|unable to|failed to) (?:acquire|obtain|get|take) (?:the |a |an )?(?:\w+ )?lock|locked by another'
  examples: 'panic: another process is using this database'
- kind: migration
  pattern: 'migrations? (?:is |are )?(?:pending|not applied|required|failed)|(?<!\b0 )pending migrations?|unapplied migrations?|schema (?:is )?(?:out of date|outdated|not up to date)|no such table:? {name}'
  examples: ['GET /readyz 500 migration pending', 'sqlite3.OperationalError: no such table: orders']
- kind: clock
  pattern: '(?<!check )clock (?:skew|drift)|token (?:used before issued|is not (?:yet valid|valid yet))|not valid yet|Signature not yet current|clock synchronization error'
  examples: ['jwt: Token used before issued', 'clock synchronization error: this node is more than 500ms away from at least half of the known nodes']
- kind: missing-setting
  pattern: '(?:required|mandatory) (?:\w+ )?(?:settings?|variables?|parameters?|options?|keys?|values?|properties|property|env vars?)\b:? [''"`]?{variable}[''"`]? (?:is |was )?(?:not set|not provided|not defined|missing|empty|unset|undefined)'
  examples: 'fatal: required setting API_KEY is not set'
- kind: missing-setting
  pattern: '(?:missing|undefined|unset)(?: required| mandatory)? (?:environment variables?|env vars?|settings?|config(?:uration)?(?: keys?| values?)?|options?|parameters?|variables?):? [''"`]?{variable}'
  examples: 'Error: Missing required environment variable: API_KEY'
- kind: missing-setting
  pattern: '(?:environment variable|env var|env|setting|variable|\$)[ :]?[''"`]?{variable}[''"`]? (?:(?:is |was |has )?(?:not (?:been )?(?:set|defined|found|provided|configured|specified|given|supplied)|required|missing|empty|unset|undefined)|must (?:be (?:set|defined|provided|configured|specified|given)|have a value))\b'
  examples: ['environment variable API_KEY not set', 'panic: env API_KEY is required']
- kind: missing-setting
  pattern: '\b(?P<variable>(?-i:[A-Z][A-Z0-9]*_[A-Z0-9_]+))[''"`]? (?:environment variable )?(?:(?:is |was |has )?(?:not (?:been )?(?:set|defined|found|provided|configured|specified|given|supplied)|required|missing|empty|unset|undefined)|must (?:be (?:set|defined|provided|configured|specified|given)|have a value))\b'
  examples: ['API_KEY is required', 'Error: API_KEY must be set', 'API_KEY environment variable is not set']
- kind: invalid-setting
  pattern: '(?:unknown|unrecognized|invalid|unsupported|illegal) (?:long |short |shorthand )?(?:flag|option|argument|setting|parameter|configuration option|config key|command line option)s?:? (?:-- )?[''"`]?-{0,2}{variable}'
  examples: "error: unrecognized option '--workers'"
- kind: invalid-setting
  pattern: '(?:failed to|could not|cannot|unable to|error) (?:parse|pars(?:e|ing)|load(?:ing)?|read(?:ing)?|unmarshal(?:ling)?) (?:the )?(?:\w+ )?config(?:uration)?(?: file)?(?: {file})?|yaml: (?:line \d+|unmarshal errors)|invalid configuration'
  examples: ['failed to parse config file /etc/app/config.yaml: yaml: line 7: did not find expected key', 'error loading config: yaml: unmarshal errors']
- kind: missing-setting
  pattern: '(?:missing|required|mandatory) (?:flag |argument |option )?[''"`]?--?{variable}[''"`]?(?: (?:flag|argument|option))?(?: (?:is |was )?(?:not (?:provided|set|given)|missing|required))?$'
  examples: ['missing --storage.path flag', 'Error: required flag --dsn not provided']
- kind: missing-setting
  pattern: '(?:missing|no) (?:api|access|secret|encryption|license|private) ?key\b'
  examples: 'Error: Missing API key. Pass it to the constructor'
- kind: missing-file
  pattern: '\b(?:file|directory|folder|path|certificate|keystore|template)\b[^:]* (?:not found|does not exist|missing|could not be found):? [''"`]?{file}'
  examples: 'Error: config file not found: /etc/app/config.yml'
- kind: missing-file
  pattern: '(?:file|directory|folder|path|certificate|keystore|template) (?!or\b|and\b|that\b|which\b)[''"`]?{file}[''"`]? (?:was |is )?(?:not found|does not exist|doesn''t exist|missing|could not be found)'
  examples: 'configuration file /etc/app/config.yml does not exist'
- kind: invalid-setting
  pattern: 'invalid (?:url|uri|dsn|connection string|port|log level)\b'
  examples: 'TypeError: Invalid URL'
- kind: refused
  pattern: '(?:could not|cannot|can''t|unable to|failed to|(?:wasn''t|was not|not) able to) (?:connect to|reach) (?:the )?(?:\w+ )?(?:at |server |host )?[''"`]?(?:\w+://)?(?:[^\s/@]*@)?{host}(?::{port})?'
  examples: ['could not connect to Elasticsearch: http://search:9200', 'error: could not connect to database: timeout', 'Wasn''t able to connect to redis']
- kind: refused
  pattern: '^waiting for (?:the )?(?P<host>db|database|postgres\w*|mysql|mariadb|mongo\w*|redis|valkey|rabbitmq|kafka|zookeeper|elasticsearch|cassandra|nats|memcached)(?: (?:to (?:be|become|start|accept|come)|connection|server)\b.*)?\W*$'
  routine: true
  examples: ['Waiting for db', 'Waiting for Postgres to be ready...']
- kind: refused
  pattern: '\b(?:database|db) connection (?:error|fail(?:ed|ure)|lost)\b'
  examples: 'method=List result=0 err="database connection error" took=5.2ms'
- kind: refused
  pattern: 'context deadline exceeded|deadline_exceeded|Client\.Timeout exceeded|(?:connection|connect|request|read|dial) timed? ?out'
  routine: true
  examples: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
- kind: not-permitted
  pattern: '[''"(= ]{file}[''")]? (?:is|are) not writ(?:e|a)ble|no write permission'
  examples: "GF_PATHS_DATA='/var/lib/grafana' is not writable."
- kind: locked
  pattern: '\block\b.*resource temporarily unavailable|lock held by another'
  examples: ['could not lock the database file: resource temporarily unavailable', 'Lock held by another program: /data/write.lock']
- kind: disk-full
  pattern: 'available disk space .* is less than|insufficient (?:disk|storage) space'
  examples: 'available disk space of 314 bytes is less than required minimum of 524288000'
- kind: refused
  pattern: '\bwait(?:ing)? for (?:[\w-]+ )?(?:at |on )?(?:\w+://)?{host}:{port}|timeout occurred after waiting \d+ seconds for {host}:{port}'
  routine: true
  examples: ['Waiting for database db:5432...', 'wait-for-it.sh: timeout occurred after waiting 15 seconds for db:5432']
- kind: refused
  pattern: 'connect to {host} port {port} \(tcp\)|timeout connecting to server'
  examples: 'nc: connect to db port 5432 (tcp) timed out: Operation in progress'
- kind: unresolved
  pattern: 'can''t (?:resolve|find) [''"`]?{host}[''"`]?(?:$|:)'
  examples: ["nslookup: can't resolve 'db.shop.svc.cluster.local'", "** server can't find db.shop.svc.cluster.local: NXDOMAIN"]
- kind: missing-setting
  pattern: '{variable}: (?:a )?(?:required|missing|mandatory) (?:value|setting|variable)|\bmissing [\w ]{1,20}\bkey\b'
  examples: ['DB_PASSWORD: required value not provided', 'Error: Missing Stripe API key']
- kind: invalid-setting
  pattern: '(?:toml|yaml|json|ini|hcl|properties): (?:line|error|unmarshal|cannot|invalid)|\bfor flag -{0,2}{variable}: invalid'
  examples: ['toml: line 4: expected value but found "x" instead', 'for flag --replicas: invalid syntax']
- kind: locked
  pattern: 'waiting (?:for|to acquire) (?:an? |the )?(?:\w+ )?lock\b'
  examples: 'alembic: waiting for advisory lock'
- kind: old-data
  pattern: '(?:created|written) by a newer version|(?:schema|data|database) version \(?{version}\)? is newer than'
  examples: ['The data directory was created by a newer version of the server', 'The database schema version (45) is newer than the binary (44)']
- kind: migration
  pattern: 'no such column:? {name}|more than one migration with version {version}|\bmultiple head revisions'
  examples: 'sqlite3.OperationalError: no such column: users.paid'
- kind: no-leader
  pattern: 'no known leader|no elected leader'
  examples: 'raft: no known leader'
- kind: login-denied
  pattern: 'username and password not accepted|SMTPAuthenticationError'
  examples: "smtplib.SMTPAuthenticationError: (535, b'5.7.8 Username and Password not accepted')"
- kind: disk-fails
  pattern: 'input/output error|\bEIO\b|Structure needs cleaning|I/O error, dev|: I/O error$'
  examples: ['read /data/segment: input/output error', 'ls: /data: Structure needs cleaning']
- kind: too-many-requests
  pattern: '\b429 Too Many Requests|too many requests'
  examples: 'request failed: 429 Too Many Requests'
- kind: too-many-requests
  pattern: '\b(?:rate|request|api) limit (?:is |was |has been )?exceeded'
  examples: ['RESOURCE_EXHAUSTED: namespace rate limit exceeded', '403 API rate limit exceeded for 203.0.113.7']
- kind: tls-mismatch
  pattern: 'SSL routines.{0,60}(?:wrong version number|unknown protocol|packet length too long|record layer failure)|HTTP request (?:was )?sent to (?:an )?HTTPS (?:port|server)'
  examples: 'error:0A00010B:SSL routines::wrong version number'
- kind: tls-mismatch
  pattern: 'must issue a STARTTLS command first|confidentiality required|strong(?:er)? authentication required|secure connection required|secure connection not available'
  examples: ['530 5.7.0 Must issue a STARTTLS command first', 'nats: secure connection not available']
- kind: auth-method
  pattern: 'no (?:common|compatible|supported|acceptable) (?:SASL |auth\w* )?mechanism|no mutually supported (?:auth\w*|SASL)|No mechanism available'
  examples: 'Error: no compatible SASL mechanism'
- kind: no-privilege
  pattern: 'ORA-01031: insufficient privileges|The \w+ permission was denied on the object ''{name}''|The server principal "{user}" is not able to access the database "{name}"|Not enough privileges|User {user} has no \w+ permission on|Permissions Violation for (?:Publish|Subscription)|etcdserver: permission denied'
  examples: ['ORA-01031: insufficient privileges', "The SELECT permission was denied on the object 'orders', database 'shop', schema 'dbo'.", 'DB::Exception: app: Not enough privileges. To execute this query, it is necessary to have the grant SELECT(id) ON shop.orders']
- kind: invalid-setting
  pattern: '(?:invalid|unknown|unsupported|illegal|unrecognized|not a valid) (?:\w+[ -]){0,3}?(?:value|level|mode|format|duration|number|integer|boolean|type|driver|provider|profile|environment|region|timezone|locale)(?: for [\w.-]+)?:? [''"`]{value}[''"`]'
  examples: ["Error: unknown log level 'verbose'", 'invalid value "maybe" for ENABLE_CACHE', 'fatal: unsupported driver "postgress"']
- kind: invalid-setting
  pattern: 'invalid digit found in string|ParseIntError|ParseBoolError|ParseFloatError'
  examples: 'thread ''main'' panicked at src/main.rs:12: called `Result::unwrap()` on an `Err` value: ParseIntError { kind: InvalidDigit }'
- kind: refused
  pattern: '(?:re)?connecting to (?:[\w-]+ )?(?:at )?(?:\w+://)?(?:[^\s/@]*@)?{host}:{port}\b.*(?:fail|timed? ?out|refused|retry|try again|next try|attempt)'
  examples: 'WARN connecting to tills:6100 failed: connect timed out, next try in 30s'
- kind: refused
  pattern: '\b(?:re)?connecting to (?:[\w-]+ )?(?:at )?(?:\w+://)?(?:[^\s/@]*@)?{host}:{port}'
  routine: true
  examples: 'INFO connecting to tills:6100'
- kind: connection-gone
  pattern: '(?:connection|channel|session) (?:is |was |has been )?already (?:been )?closed|use of (?:a )?closed (?:network )?connection|(?:write|send|publish)\w*\b.{0,60}\b(?:closed|stale|dead) (?:connection|channel|socket|session)|sql: database is closed'
  examples: ['publish failed: connection already closed', 'write tcp 10.1.2.3:41822->10.96.0.7:5672: use of closed network connection', 'cannot send on a closed channel']
- kind: gave-up
  pattern: '(?:connect\w*|broker|queue|consumer|subscri\w+|lock|lease|session|leader\w*)\b.{0,80}(?:\bgiv(?:e|es|en|ing) up|\bgave up|will not (?:retry|reconnect|be retried)|no (?:more|further) (?:retries|attempts)|(?:retries|attempts|retry limit) (?:exhausted|reached)|\bstopp(?:ed|ing) (?:retrying|consuming|reconnecting))'
  examples: ['lost connection to broker queue:5672, giving up after 10 attempts', 'consumer orders: retries exhausted, stopped consuming']
- kind: gave-up
  pattern: '(?:giv(?:e|es|en|ing) up|gave up|stopp(?:ed|ing)|will not)\b.{0,40}\b(?:reconnect\w*|connecting|consum(?:er|ing)|connection)|max(?:imum)?(?: number of)? (?:reconnect\w*(?: \w+)?|connection (?:attempts|retries)) (?:reached|exceeded)'
  examples: ['Giving up reconnecting to redis after 20 tries', 'Max reconnection attempts reached']
- kind: server-error
  pattern: 'https?://(?:[^\s/@]*@)?{host}(?::{port})?(?:[/?][^\s"'']*)?["'']?[:,]?(?: \w+){0,3}? ?(?:returned|responded|answered|replied|failed|status|HTTP(?:/[\d.]+)?|->|=>|:)(?: with| code| status|:|=)* ?["'']?{status}\b'
  examples: ['https://pay.example.com/ returned 503', 'POST https://api.example.com/v1/charges: 502 Bad Gateway', 'call to https://api.example.com/v1 failed with status code 500', 'GET "https://geo.example.com/v2?q=1": unexpected status 429']
- kind: server-error
  pattern: '\b{status}\b[^"]{0,60}?(?:\bfor url:?|\bfrom|\bcalling|\bby|\bon \w+ request for|\bduring \[\w+\] to|\bto)(?: [A-Z]+)? ["''\[]?https?://(?:[^\s/@]*@)?{host}(?::{port})?(?=[/?:"''\s\]]|$)'
  examples: ['requests.exceptions.HTTPError: 503 Server Error: Service Unavailable for url: https://api.example.com/v1/rates', '503 Service Unavailable from POST https://api.example.com/v1', 'feign.FeignException: [502 Bad Gateway] during [GET] to [https://api.example.com/v1]']
- kind: missing-setting
  pattern: '\b(?:mkdir|open|stat|lstat|chdir|unlink) (?:''''|"")?: (?:no such file or directory|invalid argument)|(?:create directory|open|stat) (?:''''|""|‘’): No such file'
  meaning: 'the path of a folder or file is empty in its configuration'
  advice: 'Set that path in the configuration of the part that the log names beside it: a folder on a volume to which it may write'
  examples: ['mkdir : no such file or directory', "mkdir: cannot create directory '': No such file or directory", 'open : no such file or directory']
- kind: license
  pattern: 'licen[cs]e (?:key |file )?(?:has (?:been )?(?:expired|revoked)|(?:is )?(?:expired|invalid|not valid)\b)|(?:invalid|expired|no valid) licen[cs]e\b|licen[cs]e (?:check|validation|verification) failed'
  routine: true
  examples: ['fatal: license has expired on 2026-12-01', 'Error: invalid license key', 'No valid license found']
- kind: wrong-file-system
  pattern: '\bno locks available|\bENOLCK\b|\bf?lock\w*\b.{0,80}(?:function not implemented|operation not supported)'
  meaning: 'the file system of its volume has no locks, as with NFS without a lock service'
  advice: 'Keep this data on a block volume, or let the NFS server and the nodes offer locks (NFS 4, or rpc.statd for NFS 3)'
  examples: ['opening storage failed: lock DB directory: no locks available', 'flock /data/index: function not implemented']
- kind: harmless
  pattern: '\b(?:mbind|set_mempolicy): Operation not permitted'
  meaning: 'the container may not bind memory to one processor, which only large machines with several of them notice (the capability SYS_NICE allows it)'
  examples: 'mbind: Operation not permitted'
- kind: harmless
  pattern: 'lost\+found.{0,6}: Permission denied'
  examples: 'find: ''/data/lost+found'': Permission denied'
- kind: login-denied
  pattern: 'The requested URL returned error: 401|^HTTP probe failed with statuscode: 401'
  meaning: 'the server does not take the user and password of this request, or it has none'
  advice: 'A probe that logs in takes its password from the Secret of the installation. If it was changed in the server alone, such as in its web interface, put the new one into the Secret, too. A probe without a login needs a path that anybody may read'
  steps:
    restart: 'After a change of the Secret, restart the pods'
  examples: 'curl: (22) The requested URL returned error: 401'
- kind: no-privilege
  pattern: '(?:\b403\b|rpc error|status code).{0,80}permission denied|code = PermissionDenied'
  meaning: 'a server does not allow what it wants to do'
  advice: 'Give its user, role or token at that server the right for exactly this, or correct which one it uses'
  examples: ['request failed: 403 (rpc error making call: Permission denied)', 'rpc error: code = PermissionDenied desc = no access to orders']
- kind: missing-file
  pattern: 'line \d+: {name}: command not found$'
  meaning: 'a script calls a program ({name}) that the image does not have'
  advice: 'Take the image, in the version, for which the script was written (that of the chart, if it is the script of a chart), or let the script call what the image has'
  examples: '/scripts/readiness-probe.sh: line 9: mongosh: command not found'
- kind: no-room
  pattern: 'line \d+:\s+\d+ Killed\b|\bexited with (?:exit )?code 137\b'
  meaning: 'a process in its container was killed, mostly as the container or the node has too little memory'
  advice: 'Compare the memory limit of the container with what the program is set to take (for Java the heap may have half of it), and look at the free memory of the node. Then raise the limit, or let the program take less'
  examples: ['/entrypoint.sh: line 128:    46 Killed                  $HOME/bin/search', 'OpenSearch exited with code 137']
- kind: invalid-setting
  pattern: '\[\[: not found'
  meaning: 'a script that is written for bash is run by sh'
  advice: 'Let bash run it (command: ["bash", "-c", …]), in an image that has bash'
  examples: 'sh: 11: [[: not found'
