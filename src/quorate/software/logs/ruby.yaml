software: Ruby
phrases:
- kind: migration
  pattern: 'PendingMigrationError|Migrations are pending'
  examples: 'ActiveRecord::PendingMigrationError: Migrations are pending. To resolve this issue, run: bin/rails db:migrate RAILS_ENV=production'
- kind: locked
  pattern: 'ConcurrentMigrationError'
  examples: 'ActiveRecord::ConcurrentMigrationError: Cannot run migrations because another migration process is currently running.'
- kind: locked
  pattern: 'A server is already running(?: \(pid: \d+, file: {file}\)|\. Check {file})?'
  examples: 'A server is already running (pid: 1, file: /app/tmp/pids/server.pid). Exiting'
- kind: missing-setting
  pattern: 'key not found: "{variable}"|Missing `?{variable}`? for .production. environment'
  examples: 'KeyError: key not found: "DATABASE_URL"'
- kind: missing-setting
  pattern: "Missing `?{variable}`? for '\\w+' environment"
  examples: "ArgumentError: Missing `secret_key_base` for 'production' environment"
- kind: missing-file
  pattern: 'cannot load such file -- {file}'
  examples: 'LoadError: cannot load such file -- pg'
- kind: missing-file
  pattern: 'Could not find (?:gem ''?)?{name}.* in (?:locally installed gems|any of the sources|rubygems repository)'
  examples: 'Bundler::GemNotFound: Could not find rake-13.0.6 in locally installed gems'
- kind: refused
  pattern: 'Errno::(?:ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH)|Failed to open TCP connection to {host}:{port}'
  examples: 'Errno::ECONNREFUSED: Failed to open TCP connection to orders:8080 (Connection refused - connect(2) for "orders" port 8080)'
- kind: invalid-setting
  pattern: 'invalid value for (?:Integer|Float)\(\): "{value}"'
  examples: 'ArgumentError: invalid value for Integer(): "1h"'
- kind: wrong-key
  pattern: 'ActiveSupport::MessageEncryptor::InvalidMessage|ActiveRecord::Encryption::Errors::Decryption|OpenSSL::Cipher::CipherError'
  meaning: 'what it has stored was encrypted with another key than the one it gets now'
  advice: 'Give it the keys that it had before: RAILS_MASTER_KEY or SECRET_KEY_BASE, for GitLab the Secret with its secrets.yml'
  risk: 'keep the Secret: without the old keys the encrypted data cannot be read again'
  examples: ['ActiveSupport::MessageEncryptor::InvalidMessage (ActiveSupport::MessageEncryptor::InvalidMessage)', 'OpenSSL::Cipher::CipherError: bad decrypt']
- kind: missing-setting
  pattern: 'Missing encryption key to decrypt file with'
  meaning: 'Rails has no key for its encrypted credentials'
  advice: 'Set RAILS_MASTER_KEY to the content of config/master.key, from a Secret'
  examples: 'Missing encryption key to decrypt file with. Ask your team for your master key and write it to /app/config/master.key or put it in the ENV[''RAILS_MASTER_KEY''].'
- kind: unknown-host
  pattern: 'Blocked hosts?: {host}'
  meaning: 'Rails answers only to the host names in config.hosts, and this one is not among them'
  advice: 'Add the name that its clients and probes use to config.hosts, or leave out the path of the probes (config.host_authorization)'
  examples: '[ActionDispatch::HostAuthorization::DefaultResponseApp] Blocked hosts: 10.244.1.17:3000'
- kind: other-address
  pattern: 'HTTP Origin header \(\S+\) didn''t match request\.base_url'
  meaning: 'browsers come by HTTPS, but Rails sees plain HTTP behind the proxy, and so refuses their forms'
  advice: 'Let the proxy in front of it pass X-Forwarded-Proto and X-Forwarded-Host on, or set config.assume_ssl to true'
  examples: "HTTP Origin header (https://shop.example.org) didn't match request.base_url (http://shop.example.org)"
- kind: wrong-runtime
  pattern: 'Your Ruby version is {version}, but your Gemfile specified'
  examples: 'Your Ruby version is 3.1.2, but your Gemfile specified 3.3.0'
- kind: other-release
  pattern: 'You are connecting to Redis {expected}, Sidekiq requires Redis'
  meaning: 'this version of Sidekiq needs a newer Redis'
  advice: 'Update Redis to the version that the log names, or go back to the Sidekiq of before'
  examples: 'You are connecting to Redis 5.0.14, Sidekiq requires Redis 6.2.0 or greater'
- kind: login-denied
  pattern: 'issue connecting to your database with your username/password, username: {user}'
  examples: 'There is an issue connecting to your database with your username/password, username: gitlab.'
- kind: missing-data
  pattern: 'We could not find your database: {name}'
  examples: 'ActiveRecord::NoDatabaseError: We could not find your database: shop. Available database configurations can be found in config/database.yml.'
- kind: refused
  pattern: 'There is an issue connecting with your hostname: {host}'
  examples: 'ActiveRecord::DatabaseConnectionError: There is an issue connecting with your hostname: orders-db.'
