software: Go
phrases:
- kind: refused
  pattern: 'dial (?:tcp|udp)[46]? {host}:{port}: (?:connect: (?:connection refused|connection timed out|no route to host|network is unreachable)|i/o timeout|operation was canceled)'
  examples: ['dial tcp 127.0.0.1:6379: connect: connection refused', 'dial tcp 10.96.0.9:5432: i/o timeout']
- kind: unresolved
  pattern: 'lookup {host}(?: on \[?(?P<nameserver>[\da-f.:]+?)\]?:53)?: (?:no such host|server misbehaving|read udp .*|dial udp .*|i/o timeout|Temporary failure in name resolution|Try again)'
  examples: ['dial tcp: lookup orders-db on 10.96.0.10:53: no such host', 'lookup chart on 10.0.0.11:53: read udp 10.244.0.80:40112->10.0.0.11:53: i/o timeout', 'lookup orders-db: no such host']
- kind: login-denied
  pattern: 'failed to connect to `(?:host=\S+ )?user={user} database=\S*`:.*(?:28P01|28000)'
  examples: 'failed to connect to `user=app database=shop`: 10.96.0.9:5432 (orders-db): failed SASL auth: FATAL: password authentication failed (SQLSTATE 28P01)'
- kind: port-taken
  pattern: 'listen (?:tcp|udp)[46]? (?:\[?[\w.:]*\]?)?:{port}: bind: address already in use'
  examples: ['listen tcp :8080: bind: address already in use', 'listen tcp 0.0.0.0:9090: bind: address already in use']
- kind: low-port
  pattern: 'listen (?:tcp|udp)[46]? \S*?:{port}: bind: permission denied'
  examples: 'listen tcp :80: bind: permission denied'
- kind: certificate
  pattern: 'x509: certificate is valid for .*, not {host}'
  examples: 'x509: certificate is valid for db.example.net, not orders-db'
- kind: certificate
  pattern: 'x509: (?:certificate (?:signed by unknown authority|has expired or is not yet valid|relies on legacy Common Name|is not valid for any names)|cannot validate certificate)|tls: (?:bad certificate|unknown certificate authority|expired certificate|certificate required|failed to verify certificate)'
  examples: ['x509: certificate signed by unknown authority', 'x509: certificate has expired or is not yet valid: current time 2026-12-18T02:00:00Z is after 2026-12-17T00:00:00Z']
- kind: tls-mismatch
  pattern: 'first record does not look like a TLS handshake|server gave HTTP response to HTTPS client|malformed HTTP response "\\x15'
  examples: ['tls: first record does not look like a TLS handshake', 'http: server gave HTTP response to HTTPS client']
- kind: invalid-setting
  pattern: 'flag provided but not defined: -{variable}|unknown shorthand flag'
  meaning: 'its program does not know an option with which it is started ({variable})'
  advice: 'The arguments are made for another version, or another program, than the image has: compare the image with the one that the chart or the documentation names. Else correct or remove the option'
  examples: 'flag provided but not defined: -log-level'
- kind: invalid-setting
  pattern: '(?:unknown|unrecognized|unexpected) (?:long |short )?(?:flag|option|argument|command-line option)s?:? [''"]?-{0,2}{variable}'
  meaning: 'its program does not know an option with which it is started ({variable})'
  advice: 'The arguments are made for another version, or another program, than the image has: compare the image with the one that the chart or the documentation names. Else correct or remove the option'
  examples: ['unknown flag: --enable-foo', 'error: unrecognized arguments: --workers']
- kind: invalid-setting
  pattern: 'invalid (?:argument|value) "[^"]*" for "?-{0,2}{variable}"? flag|unknown command "{name}" for'
  examples: 'invalid argument "fast" for "--timeout" flag: time: invalid duration "fast"'
- kind: missing-setting
  pattern: 'required flag\(s\) "{variable}"[^:]* not set'
  examples: 'Error: required flag(s) "dsn" not set'
- kind: missing-setting
  pattern: 'required key {variable} missing value|required environment variable "?{variable}"? is not set'
  examples: 'required key API_TOKEN missing value'
- kind: missing-file
  pattern: '(?:open|stat|lstat|exec|readlink|chdir|read) "?{file}"?: no such file or directory'
  examples: 'open /etc/app/config.yaml: no such file or directory'
- kind: not-permitted
  pattern: '(?:open|mkdir|create|unlink|rename|chown|chmod|stat|remove|read|write) {file}: (?:permission denied|operation not permitted)'
  examples: 'mkdir /data/wal: permission denied'
- kind: read-only-files
  pattern: '(?:open|mkdir|create|unlink|rename|chown|chmod|remove|write) {file}: read-only file system'
  examples: 'open /app/state.db: read-only file system'
- kind: out-of-memory
  pattern: 'runtime: out of memory|runtime: cannot allocate memory'
  examples: 'fatal error: runtime: out of memory'
- kind: migration
  pattern: 'Dirty database version {version}\. Fix and force version'
  examples: 'error: Dirty database version 17. Fix and force version.'
- kind: invalid-setting
  pattern: 'strconv\.\w+: parsing "{value}": (?:invalid syntax|value out of range)|time: (?:invalid duration|missing unit in duration|unknown unit "[^"]*" in duration) "?{value}"?$'
  examples: ['panic: strconv.Atoi: parsing "1h": invalid syntax', 'time: missing unit in duration "30"']
- kind: invalid-setting
  pattern: "envconfig\\.Process: assigning {variable} to \\w+: converting '{value}' to type"
  examples: "envconfig.Process: assigning CACHE_TTL to CacheTTL: converting '5x' to type time.Duration. details: time: unknown unit \"x\" in duration \"5x\""
- kind: deadlock
  pattern: 'all goroutines are asleep - deadlock'
  examples: 'fatal error: all goroutines are asleep - deadlock!'
- kind: refused
  pattern: 'TLS handshake timeout|Client\.Timeout exceeded while awaiting headers'
  routine: true
  examples: 'Get "https://geo.example.org/v1": net/http: TLS handshake timeout'
- kind: other-address
  pattern: 'issuer did not match the issuer returned by provider'
  meaning: 'the identity provider calls itself by another address than the one that is configured here'
  advice: 'Set the issuer to exactly the address that the provider names, also the slash at its end, and let that be reachable from the pods'
  examples: 'oidc: issuer did not match the issuer returned by provider, expected "http://dex:5556/dex" got "https://id.example.org/dex"'
- kind: migration
  pattern: 'no migration found for version {version}'
  meaning: 'the database has a migration that this image lacks: a newer version has run on it'
  advice: 'Run the newer image again, or restore the copy of the database from before the update'
  examples: 'failed to run migrations: no migration found for version 165: read down for version 165 .: file does not exist'
- kind: invalid-setting
  pattern: 'line \d+: field {variable} not found in type {name}'
  meaning: 'this version does not know a field of its configuration ({variable})'
  advice: 'Remove the field, correct its name or its place (the indentation), or run the version for which the configuration was written: a chart and its image have to fit'
  examples: 'line 12: field backoff_config not found in type client.raw'
- kind: harmless
  pattern: 'http: TLS handshake error from \S+: (?:EOF|read tcp \S+: connection reset by peer)'
  examples: 'http: TLS handshake error from 10.104.2.1:57866: EOF'
- kind: invalid-setting
  pattern: 'net/url: invalid control character in URL|invalid control character in URL|net/http: invalid header field value'
  meaning: 'an address or a token that it is given has a line break or another character that cannot be seen'
  advice: 'Mostly it comes from a Secret whose value was encoded with a line break at its end: write it again with printf instead of echo, or under stringData'
  command: 'kubectl get secret <secret> -n <namespace> -o jsonpath="{.data.<key>}" | base64 -d | tail -c 16 | od -c'
  examples: ['parse "amqp://rabbit.shop.svc:5672\n": net/url: invalid control character in URL', 'net/http: invalid header field value for "Authorization"']
- kind: certificate
  pattern: 'TLS handshake error from (?P<host>[\d.]+|\[[\da-f:]+\]):\d+: remote error: tls: (?:bad|unknown) certificate'
  meaning: 'who calls it ({host}) does not accept its certificate'
  advice: 'If it serves a webhook, the caller is the API server: caBundle in the configuration of the webhook has to be the authority of the certificate that the pod has now. With cert-manager see whether its cainjector runs. Other callers need that authority as well'
  steps:
    restart-pod: 'Restart the pod if it still has an older certificate'
  command: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
  examples: 'http: TLS handshake error from 10.0.0.5:43212: remote error: tls: bad certificate'
