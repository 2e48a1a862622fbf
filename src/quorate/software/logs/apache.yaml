software: Apache httpd
phrases:
- kind: low-port
  pattern: '\(13\)Permission denied: AH00072: make_sock: could not bind to address \S*:{port}'
  examples: '(13)Permission denied: AH00072: make_sock: could not bind to address [::]:80'
- kind: port-taken
  pattern: '\(98\)Address already in use: AH00072: make_sock: could not bind to address \S*:{port}'
  examples: '(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:80'
- kind: invalid-setting
  pattern: "AH00526: Syntax error on line \\d+ of {file}|Invalid command '{variable}', perhaps misspelled|AH00534: .*(?:More than one|No) MPM loaded"
  examples: ['AH00526: Syntax error on line 12 of /usr/local/apache2/conf/httpd.conf:', "Invalid command 'RewriteEngine', perhaps misspelled or defined by a module not included in the server configuration", 'AH00534: apache2: Configuration error: More than one MPM loaded.']
- kind: not-permitted
  pattern: 'AH0003[56]: access to \S+ (?:denied|failed) \(filesystem path ''{file}''\)'
  examples: "(13)Permission denied: [client 10.244.0.1:52144] AH00035: access to / denied (filesystem path '/var/www/html') because search permissions are missing on a component of the path"
- kind: too-many-connections
  pattern: 'AH00(?:161|484): server reached MaxRequestWorkers'
  examples: '[mpm_prefork:error] [pid 1] AH00161: server reached MaxRequestWorkers setting, consider raising the MaxRequestWorkers setting'
