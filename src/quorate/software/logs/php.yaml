software: PHP
phrases:
- kind: refused
  pattern: 'SQLSTATE\[\w+\] \[2002\] (?:Connection refused|Connection timed out|No such file or directory)'
  examples: 'PDOException: SQLSTATE[HY000] [2002] Connection refused'
- kind: unresolved
  pattern: 'php_network_getaddresses: getaddrinfo(?: for {host})? failed'
  examples: 'SQLSTATE[HY000] [2002] php_network_getaddresses: getaddrinfo for orders-db failed: Name or service not known'
- kind: out-of-memory
  pattern: 'Allowed memory size of \d+ bytes exhausted'
  examples: 'PHP Fatal error:  Allowed memory size of 134217728 bytes exhausted (tried to allocate 20480 bytes)'
- kind: missing-setting
  pattern: 'No application encryption key has been specified'
  examples: 'Illuminate\Encryption\MissingAppKeyException: No application encryption key has been specified.'
- kind: migration
  pattern: 'Base table or view not found|Undefined table'
  examples: "SQLSTATE[42S02]: Base table or view not found: 1146 Table 'shop.orders' doesn't exist"
- kind: not-permitted
  pattern: '(?:file_put_contents|fopen|mkdir|touch|require|include)\({file}\): (?:Failed|failed) to open stream: Permission denied|The stream or file "{file}" could not be opened'
  examples: 'file_put_contents(/var/www/storage/logs/laravel.log): Failed to open stream: Permission denied'
- kind: not-permitted
  pattern: 'The (?:stream or file|{file}) .* could not be opened|directory must be present and writable'
  examples: 'The stream or file "/var/www/storage/logs/laravel.log" could not be opened in append mode'
- kind: too-many-connections
  pattern: 'server reached pm\.max_children'
  examples: 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'
- kind: missing-file
  pattern: "Failed opening required '{file}'"
  examples: "PHP Fatal error: require(): Failed opening required '/var/www/vendor/autoload.php'"
- kind: wrong-key
  pattern: 'DecryptException: (?:The MAC is invalid|The payload is invalid|Could not decrypt)'
  meaning: 'Laravel gets another key than the one with which its data and cookies were encrypted'
  advice: 'Give all its pods the same APP_KEY from a Secret, the one that it had before; older ones can stay readable in APP_PREVIOUS_KEYS'
  examples: 'Illuminate\Contracts\Encryption\DecryptException: The MAC is invalid.'
- kind: invalid-setting
  pattern: 'Unsupported cipher or incorrect key length'
  meaning: 'APP_KEY of Laravel is not a valid key'
  advice: 'Set APP_KEY to a key as "php artisan key:generate --show" prints it, with its prefix base64:'
  examples: 'RuntimeException: Unsupported cipher or incorrect key length. Supported ciphers are: aes-128-cbc, aes-256-cbc.'
- kind: not-permitted
  pattern: 'Unable to (?:write in|create) the "[\w ]+" directory \({file}\)|Please provide a valid cache path|The {file} directory must be present and writable'
  examples: ['Unable to write in the "cache" directory (/var/www/html/var/cache/prod).', 'InvalidArgumentException: Please provide a valid cache path.']
- kind: program
  pattern: 'Vite manifest not found at: {file}|Mix manifest (?:not found|does not exist)'
  meaning: 'the image lacks the scripts and styles of Laravel that its build should have made'
  advice: 'Run "npm run build" when the image is built, and copy public/build into it'
  examples: 'Vite manifest not found at: /var/www/html/public/build/manifest.json'
- kind: too-large
  pattern: 'POST Content-Length of \d+ bytes exceeds the limit of \d+ bytes'
  meaning: 'an upload is larger than PHP takes'
  advice: 'Raise post_max_size and upload_max_filesize of PHP, and the limit of the proxy in front of it'
  examples: 'PHP Warning:  POST Content-Length of 12345678 bytes exceeds the limit of 8388608 bytes in Unknown on line 0'
- kind: missing-file
  pattern: 'Primary script unknown'
  meaning: 'PHP-FPM does not find the file that nginx names: their containers have different files, or other paths'
  advice: 'Mount the application at the same path in both containers, and let SCRIPT_FILENAME of nginx name it as PHP-FPM sees it'
  examples: 'FastCGI sent in stderr: "Primary script unknown" while reading response header from upstream, client: 10.244.0.1, server: _, request: "GET / HTTP/1.1"'
- kind: invalid-setting
  pattern: 'No pool defined\. at least one pool section must be specified|\[pool \w+\] (?:user has not been defined|please specify user and group)'
  examples: 'ERROR: No pool defined. at least one pool section must be specified in config file'
