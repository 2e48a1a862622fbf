software: Node.js
phrases:
- kind: refused
  pattern: 'connect (?:ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH) {host}:{port}'
  examples: ['Error: connect ECONNREFUSED 127.0.0.1:6379', 'Error: connect ECONNREFUSED ::1:5432', 'MongooseServerSelectionError: connect ETIMEDOUT 10.96.3.3:27017']
- kind: refused
  pattern: "Can't reach database server at `{host}`?:`?{port}`"
  examples: "Error: P1001: Can't reach database server at `orders-db:5432`"
- kind: unresolved
  pattern: 'getaddrinfo (?:ENOTFOUND|EAI_AGAIN) {host}'
  examples: 'Error: getaddrinfo ENOTFOUND orders-db'
- kind: login-denied
  pattern: 'Authentication failed against (?:the )?database server(?: at `[^`]+`)?, the provided database credentials for `{user}` are not valid'
  examples: 'Error: P1000: Authentication failed against database server at `orders-db`, the provided database credentials for `app` are not valid.'
- kind: pool-empty
  pattern: 'Timed out fetching a new connection from the connection pool|timeout exceeded when trying to connect|Knex: Timeout acquiring a connection|ResourceRequest timed out'
  examples: 'KnexTimeoutError: Knex: Timeout acquiring a connection. The pool is probably full.'
- kind: port-taken
  pattern: 'listen EADDRINUSE(?:: address already in use)? \S*?:{port}\b'
  examples: 'Error: listen EADDRINUSE: address already in use :::3000'
- kind: low-port
  pattern: 'listen EACCES: permission denied \S*?:{port}\b'
  examples: 'Error: listen EACCES: permission denied 0.0.0.0:80'
- kind: not-permitted
  pattern: "EACCES: permission denied, \\w+ '{file}'"
  examples: "Error: EACCES: permission denied, mkdir '/data/uploads'"
- kind: read-only-files
  pattern: "EROFS: read-only file system, \\w+ '{file}'"
  examples: "Error: EROFS: read-only file system, open '/app/.cache/x'"
- kind: missing-file
  pattern: "ENOENT: no such file or directory, \\w+ '{file}'"
  examples: "Error: ENOENT: no such file or directory, open '/etc/app/config.json'"
- kind: missing-file
  pattern: "Cannot find (?:module|package) '{file}'"
  examples: "Error: Cannot find module '/app/dist/main.js'"
- kind: missing-setting
  pattern: 'Missing script: ?"?(?P<value>[\w:.-]+)"?$'
  meaning: 'the package.json in its image has no script of the name that npm is to run'
  advice: 'Let its command run a script that "scripts" in package.json has, or the program itself (node server.js). Look, too, whether the image was built from the right folder'
  examples: ['npm error Missing script: "start:prod"', 'npm ERR! missing script: start']
- kind: missing-setting
  pattern: 'Environment variable not found: {variable}'
  examples: 'error: Environment variable not found: DATABASE_URL.'
- kind: out-of-memory
  pattern: 'JavaScript heap out of memory'
  examples: 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'
- kind: too-many-files
  pattern: 'EMFILE: too many open files|System limit for number of file watchers reached'
  examples: "Error: ENOSPC: System limit for number of file watchers reached, watch '/app'"
- kind: migration
  pattern: 'failed migrations in the target database|The (?:table|column) `{name}` does not exist in the current database'
  examples: ['Error: P3009: migrate found failed migrations in the target database', 'The table `public.Order` does not exist in the current database.']
- kind: locked
  pattern: 'Timed out trying to acquire a postgres advisory lock'
  examples: 'Error: P1002: Timed out trying to acquire a postgres advisory lock (SELECT pg_advisory_lock(72707369)).'
- kind: certificate
  pattern: 'self[- ]signed certificate|CERT_HAS_EXPIRED|certificate has expired|unable to verify the first certificate|unable to get (?:local )?issuer certificate|ERR_TLS_CERT_ALTNAME_INVALID|Hostname/IP does not match certificate'
  examples: ['Error: self-signed certificate in certificate chain', 'Error: certificate has expired']
- kind: tls-mismatch
  pattern: 'ssl3_get_record:wrong version number|packet length too long|SSL routines:.*wrong version number'
  examples: 'Error: write EPROTO 80D2:error:0A00010B:SSL routines:ssl3_get_record:wrong version number'
- kind: wrong-runtime
  pattern: 'could not locate the Query Engine for runtime "{name}"|The engine "node" is incompatible with this module'
  examples: 'PrismaClientInitializationError: Prisma Client could not locate the Query Engine for runtime "linux-musl".'
- kind: missing-setting
  pattern: '{variable} must have a value'
  examples: 'Error: secretOrPrivateKey must have a value'
- kind: missing-setting
  pattern: '"received": ?"undefined", ?"path": ?\[ ?"{variable}"'
  examples: 'ZodError: [ { "code": "invalid_type", "expected": "string", "received": "undefined", "path": [ "DATABASE_URL" ], "message": "Required" } ]'
- kind: invalid-setting
  pattern: 'ERR_SOCKET_BAD_PORT\S*: .*Received (?:type \w+ \()?[''"]?{value}[''")]*\.?$|ERR_INVALID_URL'
  examples: ["RangeError [ERR_SOCKET_BAD_PORT]: options.port should be >= 0 and < 65536. Received type string ('80a').", "code: 'ERR_INVALID_URL',"]
- kind: program
  pattern: "Could not find a production build in the '{file}' directory"
  meaning: 'the image lacks the build of Next.js'
  advice: 'Run "next build" when the image is built and copy .next into it; let no volume hide that folder'
  examples: "Error: Could not find a production build in the '.next' directory. Try building your app with 'next build' before starting the production server."
- kind: program
  pattern: "Nest can't resolve dependencies of the {name}"
  meaning: 'Nest cannot put the application together: a component is missing in a module'
  advice: 'Its code is at fault: the module has to import or provide what the log names'
  examples: "Nest can't resolve dependencies of the OrdersService (?). Please make sure that the argument OrdersRepository at index [0] is available in the OrdersModule context."
- kind: other-address
  pattern: '`x-forwarded-host` header with value `[^`]*` does not match `origin` header'
  meaning: 'the proxy in front of Next.js names another host than the browser, so its forms are refused'
  advice: 'Let the proxy pass the host of the browser on as X-Forwarded-Host, or add that host to serverActions.allowedOrigins'
  examples: '`x-forwarded-host` header with value `web:3000` does not match `origin` header with value `shop.example.org` from a forwarded Server Actions request. Aborting the action.'
- kind: other-address
  pattern: 'Cannot send secure cookie over unencrypted connection|UntrustedHost: Host must be trusted'
  meaning: 'browsers come by HTTPS, but it sees plain HTTP behind the proxy, and so sets no cookies'
  advice: 'Let it trust the headers of the proxy (Strapi and Koa: proxy true; Auth.js: AUTH_TRUST_HOST=true), and the proxy pass X-Forwarded-Proto on'
  examples: 'Error: Cannot send secure cookie over unencrypted connection'
- kind: missing-setting
  pattern: '\[next-auth\]\[error\]\[(?P<variable>NO_SECRET)\]|MissingSecret: Please define a `secret`'
  meaning: 'the login of the application has no secret'
  advice: 'Set NEXTAUTH_SECRET (AUTH_SECRET since version 5) from a Secret, the same for all pods'
  examples: '[next-auth][error][NO_SECRET] Please define a `secret` in production.'
- kind: program
  pattern: '@prisma/client did not initialize yet'
  meaning: 'the client of Prisma was not generated when the image was built'
  advice: 'Run "prisma generate" when the image is built, after the packages are installed'
  examples: 'Error: @prisma/client did not initialize yet. Please run "prisma generate" and try to import it again.'
- kind: migration
  pattern: 'P3005.{0,20}The database schema is not empty|P3018.{0,20}A migration failed to apply'
  meaning: 'the migrations of Prisma do not fit what the database already has'
  advice: 'Mark what it already has as applied ("prisma migrate resolve --applied"), or correct the migration that failed'
  examples: ['Error: P3005 The database schema is not empty. Read more about how to baseline an existing production database', 'Error: P3018 A migration failed to apply. New migrations cannot be applied before the error is recovered from.']
