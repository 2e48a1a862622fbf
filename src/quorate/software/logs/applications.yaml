software: web applications
phrases:
# WordPress, Nextcloud, Moodle
- kind: missing-file
  pattern: 'PHP installation appears to be missing the MySQL extension|Call to undefined function (?P<name>(?:mysqli?|pg|curl|imagecreate|mb|simplexml|gd|intl|ldap|redis)_?\w*)\(\)'
  examples: ['PHP Fatal error:  Uncaught Error: Call to undefined function mysqli_connect() in /var/www/html/index.php:4', 'Your PHP installation appears to be missing the MySQL extension which is required by WordPress.']
- kind: old-data
  pattern: 'version of the data \((?P<version>\d+\.\d+\.\d+)[\d.]*\) is higher than the docker image version'
  meaning: 'Nextcloud was updated in place before, so its data is newer than its image'
  advice: 'Run the image of the version that the data has ({version}) or a later one of the same major version, and update only by the image from now on'
  risk: 'Nextcloud cannot go back to an older version: copy the volume and the database first, and do not edit version.php'
  examples: "Can't start Nextcloud because the version of the data (31.0.6.2) is higher than the docker image version (31.0.5.1) and downgrading is not supported. Are you sure you have pulled the newest image version?"
- kind: old-data
  pattern: 'version of the data \((?P<version>\d+\.\d+\.\d+)[\d.]*\) is more than one major version behind|Updates between multiple major versions and downgrades are unsupported'
  meaning: 'Nextcloud updates by one major version at a time, and this image skips one'
  advice: 'Run the image of each major version in between first, one after the other, and wait each time until the upgrade is done'
  risk: 'copy the volume and the database before each step'
  examples: ["Can't start Nextcloud because the version of the data (27.0.2.1) is more than one major version behind the docker image version (29.0.3.4) and upgrading more than one major version is not supported.", 'Exception: Updates between multiple major versions and downgrades are unsupported.']
- kind: migration
  pattern: 'Nextcloud or one of the apps require upgrade'
  meaning: 'Nextcloud has new code, but its database is not upgraded'
  advice: 'Run "php occ upgrade" in its pod as the user of the web server, then "php occ maintenance:mode --off"'
  examples: 'Nextcloud or one of the apps require upgrade - only a limited number of commands are available'
- kind: unknown-host
  pattern: 'Trusted domain error\. "[^"]*" tried to access using "{host}" as host'
  meaning: 'Nextcloud answers only to the names in trusted_domains, and this one is not among them'
  advice: 'Add the name that its clients and probes use to trusted_domains (NEXTCLOUD_TRUSTED_DOMAINS, or "php occ config:system:set trusted_domains"). A probe can send a Host header'
  examples: 'Trusted domain error. "10.244.1.1" tried to access using "10.244.1.17" as host.'
- kind: not-permitted
  pattern: 'Cannot write into "config" directory|\$CFG->(?:dataroot|tempdir|cachedir|localcachedir) is not writable'
  examples: ['Cannot write into "config" directory!', 'Fatal error: $CFG->dataroot is not writable, admin has to fix directory permissions! Exiting.']
- kind: not-set-up
  pattern: 'Config table does not contain the version'
  meaning: 'the database of Moodle is empty or only half installed'
  advice: 'Check that it uses the right database. If it is a new one, run admin/cli/install_database.php once; else restore the database from its backup'
  examples: 'Config table does not contain the version, can not continue, sorry'
# Odoo, ERPNext
- kind: not-set-up
  pattern: 'Database {name} not initialized, you can force it with'
  meaning: 'the database of Odoo is empty'
  advice: 'Check that it uses the right database. If it is a new one, run odoo once with "-i base --stop-after-init", in a Job or an init container'
  examples: 'ERROR odoo odoo.modules.loading: Database odoo not initialized, you can force it with `-i base`'
- kind: invalid-setting
  pattern: 'Using the database user ''postgres'' is a security risk'
  meaning: 'Odoo refuses to work as the superuser of PostgreSQL'
  advice: 'Create a user of its own in PostgreSQL that owns its database, and give Odoo that one (USER, or db_user)'
  examples: "Using the database user 'postgres' is a security risk, aborting."
- kind: not-permitted
  pattern: 'AssertionError: {file}: directory is not writable'
  examples: 'AssertionError: /var/lib/odoo/sessions: directory is not writable'
- kind: not-set-up
  pattern: 'frappe\.exceptions\.(?:IncorrectSitePath|SiteNotSpecifiedError)|\b404 Not Found: {host} does not exist$'
  meaning: 'Frappe has no site of this name on its volume'
  advice: 'Create the site with "bench new-site" (in the chart: the Job create-site), or correct the name: by default it is that of the host that is asked for (FRAPPE_SITE_NAME_HEADER)'
  examples: 'frappe.exceptions.IncorrectSitePath: erp.example.org does not exist'
# Ghost, Directus, Strapi, n8n, Rocket.Chat
- kind: locked
  pattern: 'MigrationsAreLockedError|Migration lock was never released|ERROR! Control is locked|migration(?: control)? is locked'
  meaning: 'a migration was interrupted before, and has left its lock in the database'
  advice: 'Make sure that no other pod migrates at the moment, then release the lock in the database (Ghost: table migrations_lock; Rocket.Chat: collection migrations)'
  examples: 'MigrationsAreLockedError: Migration lock was never released or currently a migration is running.'
- kind: migration
  pattern: "Database doesn't have Directus tables installed"
  meaning: 'the database of Directus is empty'
  advice: 'Check that it uses the right database. If it is a new one, run "npx directus bootstrap" once'
  examples: "Database doesn't have Directus tables installed."
- kind: migration
  pattern: 'Your database migration failed:'
  meaning: 'the migration of its database to this version has failed'
  advice: 'Read the next line, which says why. Go back to the image that ran before, and update by one major version at a time'
  risk: 'copy the database first'
  examples: '|                    Your database migration failed:                   |'
- kind: missing-setting
  pattern: 'Missing jwtSecret\. Please, set|Missing (?P<variable>admin\.auth\.secret|apiToken\.salt|transfer\.token\.salt) configuration|App keys are required\. Please set (?P<variable_b>app\.keys)'
  meaning: 'Strapi needs keys that are not set'
  advice: 'Give it APP_KEYS, ADMIN_JWT_SECRET, API_TOKEN_SALT, TRANSFER_TOKEN_SALT and JWT_SECRET from a Secret, with random values that stay the same'
  examples: ['Error: Middleware "strapi::session": App keys are required. Please set app.keys in config/server.js (ex: keys: [''myKeyA'', ''myKeyB''])', 'Error: Missing jwtSecret. Please, set configuration variable "jwtSecret" for the users-permissions plugin in config/plugins.js']
- kind: wrong-key
  pattern: 'Credentials could not be decrypted'
  meaning: 'its credentials were stored with another encryption key than the one that it gets'
  advice: 'Give all pods of n8n, also its workers and webhooks, the N8N_ENCRYPTION_KEY with which the credentials were stored'
  risk: 'keep the old key: without it the stored credentials are lost'
  examples: 'Credentials could not be decrypted. The likely reason is that a different "encryptionKey" was used to encrypt the data.'
- kind: wrong-key
  pattern: 'Mismatching encryption keys'
  meaning: 'it gets another encryption key than the one on its volume, with which its credentials are stored'
  advice: 'Set N8N_ENCRYPTION_KEY to the key in /home/node/.n8n/config of its volume, the same for all its pods'
  risk: 'do not delete that file: with its key the stored credentials would be lost'
  examples: 'Error: Mismatching encryption keys. The encryption key in the settings file /home/node/.n8n/config does not match the N8N_ENCRYPTION_KEY env var.'
# GitLab, Gitea, Jenkins, SonarQube, Nexus, Artifactory, Harbor
- kind: migration
  pattern: 'Database Schema - .*current: (?P<version>\d+), codebase: (?!(?P=version)\b)(?P<expected>\d+)|NOTICE: Database has not been initialized yet'
  over: 'current: (?P<version>\d+), codebase: (?P=version)\b'
  meaning: 'the database of GitLab is empty or has an older schema than this version'
  advice: 'See whether the Job of its migrations runs or has failed: the other pods of GitLab start when it has succeeded'
  examples: ['Database Schema - main (gitlabhq_production) - current: 20250918062505, codebase: 20260918062505', 'NOTICE: Database has not been initialized yet.']
- kind: old-data
  pattern: 'It is required to upgrade to the latest {name} version first'
  meaning: 'this update skips a version that has to come in between'
  advice: 'Go back to the version that ran, and update to the one that the log names first ({name}). Let its background migrations finish, then go on'
  risk: 'copy the database and the volumes before each step'
  examples: ['It is required to upgrade to the latest 18.5.x version first before proceeding.', 'It is required to upgrade to the latest 9.5.x version first before proceeding.']
- kind: old-data
  pattern: 'is for a newer (?:Gitea|Forgejo), you can not use the newer database for this old'
  meaning: 'a newer version has upgraded the database, which this older one does not read'
  advice: 'Run the newer image again, or restore the copy of the database from before the update'
  risk: 'do not change the version in the database by hand'
  examples: 'Your database (migration version: 323) is for a newer Gitea, you can not use the newer database for this old Gitea release (299).'
- kind: not-permitted
  pattern: 'Can not write to {file}\. Wrong volume permissions|missing rw permissions on JENKINS_HOME: {file}'
  examples: 'Can not write to /var/jenkins_home/copy_reference_file.log. Wrong volume permissions?'
- kind: wrong-runtime
  pattern: 'Running with Java \d+.*, which is older than the minimum required version|maximum Java version for OrientDb is Java'
  examples: ['Running with Java 17 from /opt/java/openjdk, which is older than the minimum required version (Java 21).', 'java.lang.IllegalStateException: The maximum Java version for OrientDb is Java 11. Please check current Java version meets this requirement.']
- kind: plugin
  pattern: 'Failed to load: {name}.*\(\S+\)$|- (?:Jenkins|Update required:|Plugin is missing:) .*(?:or higher required|to be updated to|\(\S+\))'
  meaning: 'plugins of Jenkins do not fit its version or each other, so Jenkins does not load them'
  advice: 'Let the image or the chart install versions of the plugins that fit this version of Jenkins (jenkins-plugin-cli resolves what they need), or update Jenkins itself'
  risk: 'copy JENKINS_HOME first: a newer plugin may write its settings in a form that the old one does not read'
  examples: ['java.io.IOException: Failed to load: Credentials Plugin (1271.v54b_1c2c6388a_)', ' - Jenkins (2.479.1) or higher required', ' - Update required: Structs Plugin (325.vcb_307d2a_2782) to be updated to 337.v1b_04ea_4df7c8 or higher']
- kind: invalid-setting
  pattern: 'io\.jenkins\.plugins\.casc\.\w*Exception'
  meaning: 'the configuration as code of Jenkins has an entry that it does not understand'
  advice: 'Correct the entry that the log names in the YAML of the configuration, or install the plugin that it belongs to'
  examples: "io.jenkins.plugins.casc.UnknownAttributesException: jenkins: Invalid configuration elements for type: class jenkins.model.Jenkins : foo."
- kind: migration
  pattern: 'The database must be manually upgraded|Database needs to be migrated\. Please refer to'
  over: 'Compute Engine is (?:operational|started)|SonarQube is (?:operational|up)'
  meaning: 'SonarQube waits for somebody to start the upgrade of its database'
  advice: 'Open /setup of SonarQube in a browser, or send a POST to /api/system/migrate_db'
  examples: 'WARN  app[][startup] The database must be manually upgraded. Please backup the database and browse /setup. For more information: https://docs.sonarqube.org/latest/setup/upgrading'
- kind: old-data
  pattern: 'Current version is too old\. Please upgrade to Long Term Support|version of SonarQube you are trying to upgrade from is too old'
  meaning: 'this update of SonarQube skips a long-term version that has to come in between'
  advice: 'Run the long-term version that the log names first and upgrade the database with it, then go on'
  risk: 'copy the database before each step'
  examples: ['Web server startup failed: Current version is too old. Please upgrade to Long Term Support version firstly.', 'The version of SonarQube you are trying to upgrade from is too old. Please upgrade to the 2025.1 Long-Term Active version first.']
- kind: old-data
  pattern: 'Database was upgraded to a more recent version of SonarQube'
  meaning: 'a newer SonarQube has upgraded the database, which this older one does not read'
  advice: 'Run the newer image again, or restore the copy of the database from before the update'
  examples: 'Database was upgraded to a more recent version of SonarQube. A backup must probably be restored or the DB settings are incorrect.'
- kind: disk-full
  pattern: 'executing a write operation to database .{1,40} due to limited free space on the disk'
  examples: "Error occurred while executing a write operation to database 'component' due to limited free space on the disk (3898 MB)."
- kind: missing-setting
  pattern: 'Cluster join: Join key is missing|Failed resolving join key; (?P<variable>Missing join key)'
  routine: true
  meaning: 'the services of Artifactory have no join key, or its main service did not come up to give them one'
  advice: 'Read the log of its main service first (artifactory-service.log): often its database is the reason. Else set artifactory.joinKey or joinKeySecretName of the chart'
  examples: 'Cluster join: Join key is missing. Pending for 5 seconds with 5m0s timeout'
- kind: wrong-key
  pattern: 'Master key mismatch'
  meaning: 'Artifactory has another master key than the one with which its database was made'
  advice: 'Give it the master key of that installation again (artifactory.masterKey or masterKeySecretName of the chart), or correct the database that it uses'
  examples: "Master key mismatch. The provided master.key file doesn't match the DB fingerprint."
- kind: old-data
  pattern: 'failed to migrate.*please upgrade to version {name} first'
  meaning: 'the database of Harbor is from a version before 1.10, or was only half set up when Harbor was stopped'
  advice: 'If Harbor is new and has no data, point it to a new database, and give its first start more time. Else update to the version that the log names first ({name})'
  risk: 'keep the old database until it is certain that nobody has used this Harbor'
  examples: '[FATAL] [/core/main.go:179]: failed to migrate the database, error: please upgrade to version 1.10 first'
# Mattermost
- kind: other-address
  pattern: 'URL Blocked because of CORS\. Url: '
  meaning: 'Mattermost is called by another address than its site URL, so browsers get no new messages'
  advice: 'Set MM_SERVICESETTINGS_SITEURL to the address in the browser, and let the proxy pass Host and the headers of websockets on'
  examples: 'URL Blocked because of CORS. Url: https://chat.example.org'
# Keycloak, Authentik
- kind: missing-setting
  pattern: 'Key material not provided to setup HTTPS'
  meaning: 'Keycloak has no certificate, and may not serve plain HTTP'
  advice: 'Behind an Ingress that ends TLS, set KC_HTTP_ENABLED=true and KC_PROXY_HEADERS=xforwarded (before version 24: KC_PROXY=edge). Else mount a certificate (KC_HTTPS_CERTIFICATE_FILE and KC_HTTPS_CERTIFICATE_KEY_FILE)'
  examples: 'ERROR: Key material not provided to setup HTTPS. Please configure your keys/certificates or start the server in development mode.'
- kind: invalid-setting
  pattern: 'build time options have values that differ from what is persisted'
  meaning: 'an option of Keycloak that is fixed when its image is built has another value now'
  advice: 'Give the named options the values that the image was built with, build it again with the new ones (kc.sh build), or start it without --optimized'
  examples: 'The following build time options have values that differ from what is persisted - the new values will NOT be used until another build is run: kc.metrics-enabled'
- kind: missing-setting
  pattern: 'Secret key missing, check https://goauthentik\.io'
  meaning: 'Authentik has no secret key'
  advice: 'Set AUTHENTIK_SECRET_KEY from a Secret, the same for server and worker. An installation that has data needs the key that it had'
  examples: 'Secret key missing, check https://goauthentik.io/docs/installation/.'
- kind: other-address
  pattern: 'type="?\w+_ERROR"?.*error="?(?:invalid_redirect_uri|ssl_required)'
  meaning: 'Keycloak refuses logins, because the client came by an address or scheme that it does not allow'
  advice: 'Add the address in redirect_uri to the valid redirect URIs of the client in Keycloak. Behind an Ingress that ends TLS, let Keycloak trust its headers (KC_PROXY_HEADERS=xforwarded)'
  examples: 'WARN  [org.keycloak.events] (executor-thread-1) type="LOGIN_ERROR", realmId="shop", clientId="web", userId="null", ipAddress="10.244.0.1", error="invalid_redirect_uri", redirect_uri="http://shop.example.org/callback"'
# Metabase, Superset, Sentry
- kind: wrong-key
  pattern: 'Database was encrypted with a different key than|Database is encrypted but the MB_ENCRYPTION_SECRET_KEY'
  meaning: 'Metabase lacks the key with which its database is encrypted'
  advice: 'Set MB_ENCRYPTION_SECRET_KEY to the key that it had before, from a Secret'
  examples: ['Database was encrypted with a different key than the MB_ENCRYPTION_SECRET_KEY environment contains', 'Database is encrypted but the MB_ENCRYPTION_SECRET_KEY environment variable was NOT set']
- kind: missing-setting
  pattern: 'Refusing to start due to insecure (?P<variable>SECRET_KEY)'
  meaning: 'Superset does not start with the secret key that everybody knows'
  advice: 'Set SUPERSET_SECRET_KEY (or SECRET_KEY in superset_config.py) to a random value from a Secret. An installation that has data needs the key that it had'
  examples: 'Refusing to start due to insecure SECRET_KEY'
- kind: migration
  pattern: 'snuba\.migrations\.errors\.MigrationInProgress'
  meaning: 'a migration of Snuba, a part of Sentry, was interrupted and counts as still running'
  advice: 'Make sure that no other Job migrates, reverse the migration that the log names ("snuba migrations reverse ... --force"), and let the Job run again'
  examples: 'snuba.migrations.errors.MigrationInProgress: events: 0011_rebuild_errors'
- kind: key-refused
  pattern: '\b(?:expired|invalid|incorrect|revoked|unknown) api[ _-]?key provided\b|\bapi[ _-]?key (?:not valid|expired)\. please\b|\binvalid x-api-key\b|\binvalid_api_key\b|\b(?:code|error|reason)\W{1,5}(?:API_KEY_INVALID|API_KEY_EXPIRED|token_revoked|token_expired|invalid_auth)\b|\bprovided authorization grant is invalid, expired,? or revoked|\b401\b.{0,20}\bbad credentials\b'
  examples: ['Stripe::AuthenticationError: (Status 401) (Request req_x1) Expired API Key provided: rk_live_****4xQb', 'openai.AuthenticationError: Error code: 401 - Incorrect API key provided: sk-****abcd', 'API key not valid. Please pass a valid API key.', 'slack_sdk.errors.SlackApiError: error: token_revoked', 'The provided authorization grant is invalid, expired, or revoked', 'GET https://api.github.com/repos/a/b: 401 Bad credentials']
