software: Python
phrases:
- kind: unresolved
  pattern: 'Error -?\d+ connecting to {host}:{port}\. (?:Name or service not known|Temporary failure|No address|Name does not resolve|nodename nor)'
  examples: 'redis.exceptions.ConnectionError: Error -2 connecting to cache:6379. Name or service not known.'
- kind: unresolved
  pattern: '(?:Name or service not known|Temporary failure in name resolution) \({host}\)'
  examples: 'mail not sent: [Errno -3] Temporary failure in name resolution (smtp.example.com)'
- kind: unresolved
  pattern: "Failed to resolve '{host}'"
  examples: "NameResolutionError(\"<urllib3.connection.HTTPConnection object>: Failed to resolve 'orders' ([Errno -2] Name or service not known)\")"
- kind: unresolved
  pattern: "HTTPS?ConnectionPool\\(host='{host}', port={port}\\): Max retries exceeded.*\\[Errno -[235]\\]"
  examples: "HTTPConnectionPool(host='orders', port=8080): Max retries exceeded with url: / (Caused by NewConnectionError('Failed to establish a new connection: [Errno -3] Temporary failure in name resolution'))"
- kind: refused
  pattern: "HTTPS?ConnectionPool\\(host='{host}', port={port}\\): (?:Max retries exceeded|Read timed out)(?!.*(?:Name or service|resol[vu]|Errno -|CERTIFICATE|SSLError))"
  examples: "requests.exceptions.ConnectionError: HTTPConnectionPool(host='orders', port=8080): Max retries exceeded with url: / (Caused by NewConnectionError('[Errno 111] Connection refused'))"
- kind: refused
  pattern: 'ConnectionRefusedError|Connect call failed \(''{host}'', {port}'
  examples: ["ConnectionRefusedError: [Errno 111] Connect call failed ('10.96.4.2', 5432)", 'ConnectionRefusedError: [Errno 111] Connection refused']
- kind: pool-empty
  pattern: 'QueuePool limit of size \d+ overflow \d+ reached|couldn''t get a connection after'
  examples: 'sqlalchemy.exc.TimeoutError: QueuePool limit of size 5 overflow 10 reached, connection timed out, timeout 30.00'
- kind: missing-setting
  pattern: "KeyError: '(?P<variable>(?-i:[A-Z][A-Z0-9_]+))'"
  examples: "KeyError: 'DATABASE_URL'"
- kind: missing-setting
  pattern: 'ImproperlyConfigured: (?:Set the|The|Requested setting) {variable}'
  examples: ['django.core.exceptions.ImproperlyConfigured: Set the DATABASE_URL environment variable', 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.']
- kind: missing-setting
  pattern: 'Field required \[type=missing|field required \(type=value_error\.missing'
  examples: 'Field required [type=missing, input_value={}, input_type=dict]'
- kind: missing-setting
  pattern: "decouple\\.UndefinedValueError: {variable} not found"
  examples: "decouple.UndefinedValueError: SECRET_KEY not found. Declare it as envvar or define a default value."
- kind: missing-file
  pattern: "No module named '?{name}"
  examples: "ModuleNotFoundError: No module named 'psycopg2'"
- kind: missing-file
  pattern: "FileNotFoundError: \\[Errno 2\\] No such file or directory: '{file}'"
  examples: "FileNotFoundError: [Errno 2] No such file or directory: '/etc/app/config.yaml'"
- kind: not-permitted
  pattern: "PermissionError: \\[Errno (?:13|1)\\] (?:Permission denied|Operation not permitted)(?:: '{file}')?"
  examples: "PermissionError: [Errno 13] Permission denied: '/data/cache'"
- kind: migration
  pattern: "You have \\d+ unapplied migration|Can't locate revision identified by|Target database is not up to date"
  examples: ['You have 3 unapplied migration(s). Your project may not work properly until you apply the migrations', "alembic.util.exc.CommandError: Can't locate revision identified by '1975ea83b712'"]
- kind: port-taken
  pattern: "attempt(?:ing)? to bind on address \\('{host}', {port}\\): address already in use|Connection in use: \\('[^']*', {port}\\)"
  examples: "[Errno 98] error while attempting to bind on address ('0.0.0.0', 8000): address already in use"
- kind: port-taken
  pattern: "Connection in use: \\('[^']*', {port}\\)"
  examples: "Connection in use: ('0.0.0.0', 8000)"
- kind: out-of-memory
  pattern: '^MemoryError|was sent SIGKILL! Perhaps out of memory'
  examples: ['MemoryError', '[ERROR] Worker (pid:12) was sent SIGKILL! Perhaps out of memory?']
- kind: certificate
  pattern: 'CERTIFICATE_VERIFY_FAILED'
  examples: 'ssl.SSLCertVerificationError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate (_ssl.c:1006)'
- kind: tls-mismatch
  pattern: 'WRONG_VERSION_NUMBER'
  examples: 'ssl.SSLError: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:1006)'
- kind: invalid-setting
  pattern: "invalid literal for (?:int|float)\\(\\) with base \\d+: ['\"]{value}['\"]|could not convert string to float: ['\"]{value}['\"]|invalid truth value '?{value}'?$"
  examples: ["ValueError: invalid literal for int() with base 10: '1h'", "ValueError: could not convert string to float: 'high'"]
- kind: invalid-setting
  pattern: "Unknown level: '{value}'|ValidationError: \\d+ validation errors? for \\w*(?:Settings|Config)\\w*"
  examples: ["ValueError: Unknown level: 'VERBOSE'", 'pydantic_core._pydantic_core.ValidationError: 1 validation error for Settings']
- kind: leak
  pattern: 'garbage collector is trying to clean up (?:non-checked-in )?connection|Unclosed client session'
  examples: 'The garbage collector is trying to clean up non-checked-in connection <AdaptedConnection>, which will be terminated.'
- kind: unknown-host
  pattern: "Invalid HTTP_HOST header: '\\[?{host}[^']*'"
  meaning: 'Django answers only to the host names in ALLOWED_HOSTS, and this one is not among them'
  advice: 'Add the name that its clients use to ALLOWED_HOSTS. The kubelet asks by the address of the pod: give its probes an httpHeaders entry Host with an allowed name'
  examples: "Invalid HTTP_HOST header: '10.244.1.17:8000'. You may need to add '10.244.1.17' to ALLOWED_HOSTS."
- kind: other-address
  pattern: 'Origin checking failed - \S+ does not match any trusted origins'
  meaning: 'Django refuses forms from this address, often because it sees plain HTTP behind a proxy that ends TLS'
  advice: 'Add the address with its scheme to CSRF_TRUSTED_ORIGINS, and set SECURE_PROXY_SSL_HEADER if a trusted proxy sets X-Forwarded-Proto'
  examples: 'Forbidden (Origin checking failed - https://shop.example.org does not match any trusted origins.): /login/'
- kind: missing-setting
  pattern: 'You must set settings\.(?P<variable>ALLOWED_HOSTS) if DEBUG is False'
  examples: 'CommandError: You must set settings.ALLOWED_HOSTS if DEBUG is False.'
- kind: migration
  pattern: 'InconsistentMigrationHistory|Conflicting migrations detected; multiple leaf nodes'
  meaning: 'the migrations of Django in this image do not fit those that the database has had'
  advice: 'Run the image whose migrations the database has, or correct their order (makemigrations --merge)'
  risk: 'copy the database first'
  examples: 'django.db.migrations.exceptions.InconsistentMigrationHistory: Migration admin.0001_initial is applied before its dependency accounts.0001_initial on database ''default''.'
- kind: program
  pattern: "Missing staticfiles manifest entry for '{name}'"
  meaning: 'the static files of Django were not collected when the image was built'
  advice: 'Run "manage.py collectstatic" when the image is built, and let no volume hide the folder (STATIC_ROOT)'
  examples: "ValueError: Missing staticfiles manifest entry for 'css/site.css'"
- kind: wrong-key
  pattern: 'cryptography\.fernet\.InvalidToken|Invalid decryption key'
  meaning: 'what it has stored was encrypted with another key than the one it gets now'
  advice: 'Give it the key that it had before, the same for all its pods (Airflow: AIRFLOW__CORE__FERNET_KEY; Superset: SECRET_KEY)'
  risk: 'keep the old key: without it the stored passwords cannot be read again'
  examples: 'cryptography.fernet.InvalidToken'
- kind: invalid-setting
  pattern: 'Fernet key must be 32 url-safe base64-encoded bytes'
  examples: 'ValueError: Fernet key must be 32 url-safe base64-encoded bytes.'
- kind: invalid-setting
  pattern: "Failed to find attribute '{value}' in '{name}'|Failed to parse '{value}' as an attribute name or function call"
  meaning: 'Gunicorn is told to start an application that the module does not have'
  advice: 'Correct the argument MODULE:NAME of gunicorn in the command of the container'
  examples: "Failed to find attribute 'app' in 'shop.wsgi'."
- kind: invalid-setting
  pattern: 'no python application found, check your startup logs|unable to load app \d+ \(mountpoint='
  routine: true
  meaning: 'uWSGI could not load the application'
  advice: 'Read the lines before it: they say why the import failed. Else correct module, callable or wsgi-file in its configuration'
  examples: ['--- no python application found, check your startup logs for errors ---', "unable to load app 0 (mountpoint='') (callable not found or import failure)"]
- kind: too-large
  pattern: 'invalid request block size: \d+ \(max \d+\)\.\.\.skip'
  meaning: 'a request has longer headers or cookies than uWSGI takes, or speaks HTTP to a port for the uwsgi protocol'
  advice: 'Raise buffer-size of uWSGI (such as 32768); if each request fails, use http-socket instead of socket'
  examples: 'invalid request block size: 4423 (max 4096)...skip'
- kind: program
  pattern: "Received unregistered task of type '{name}'"
  meaning: 'the worker of Celery does not know a task that it is sent'
  advice: 'Run the workers from the same image as the application that sends the task, and let them import its module (imports, autodiscover_tasks)'
  examples: "Received unregistered task of type 'shop.tasks.send_mail'."
- kind: invalid-setting
  pattern: 'argument [^:]{1,60}: invalid choice: [''"]?{value}[''"]? \(choose from'
  meaning: 'its command line has a word ({value}) that the program does not know there'
  advice: 'Correct the word ({value}) in command or args to one of those that the log lists'
  examples: "serve: error: argument COMMAND: invalid choice: 'wroker' (choose from 'web', 'worker')"
