software: Keycloak
servers: [keycloak]
phrases:
- kind: missing-setting
  pattern: '(?:^|[ |])kc\.sh \[OPTIONS\] \[COMMAND\]'
  meaning: 'Keycloak was started without a command, so it prints its usage and ends'
  advice: 'Set args of the container to start (for tests start-dev). The images since version 17 do nothing without it'
  examples: 'kc.sh [OPTIONS] [COMMAND]'
- kind: missing-setting
  pattern: 'Strict hostname resolution configured but no hostname was set|hostname is not configured; either configure hostname'
  meaning: 'Keycloak does not know the address by which browsers call it'
  advice: 'Set KC_HOSTNAME to that address. For a test alone KC_HOSTNAME_STRICT=false will do'
  examples: ['ERROR: Strict hostname resolution configured but no hostname was set', 'ERROR: hostname is not configured; either configure hostname, or set hostname-strict to false']
- kind: invalid-setting
  pattern: 'The ''--optimized'' flag was used for first ever server start'
  meaning: 'the image was not built for its database and features, and is started as if it were'
  advice: 'Start it without --optimized (with the operator startOptimized: false), or build an image with kc.sh build first'
  examples: 'ERROR: The ''--optimized'' flag was used for first ever server start. Please don''t use this flag for the first startup or use ''kc.sh build'' to build the server first.'
- kind: locked
  pattern: 'Could not acquire change log lock\.\s+Currently locked by {holder}'
  over: 'Successfully released change log lock'
  meaning: 'a start that was cut off has left its lock in the database (table databasechangeloglock), so nobody may change the schema'
  advice: 'Make sure that no other pod of the application is starting or migrating. Then take the lock away in the database: UPDATE databasechangeloglock SET locked=false, lockgranted=null, lockedby=null WHERE id=1. Give the start more time, so that no probe ends it in the middle'
  risk: 'two migrations at the same time damage the schema: only one pod may run meanwhile'
  examples: 'liquibase.exception.LockException: Could not acquire change log lock.  Currently locked by keycloak-0 (10.244.1.7) since 2/3/26, 4:11 PM'
- kind: unfinished
  pattern: 'User with username ''{name}'' already added to .*keycloak-add-user\.json'
  meaning: 'the container was started again in the middle of its first start, and finds its own half-done work'
  advice: 'Give the first start more time: a startup probe, or a longer delay of the liveness probe'
  steps:
    restart-pod: 'Delete the pod, so that it begins with fresh files'
  examples: "User with username 'admin' already added to '/opt/jboss/keycloak/standalone/configuration/keycloak-add-user.json'"
- kind: harmless
  pattern: 'JGRP000015: the (?:send|receive) buffer of socket|ISPN000569: Unable to persist Infinispan internal caches|ISPN000554: jboss-marshalling is deprecated|build time non-cli options were found, but will be ignored during run time'
  meaning: 'Keycloak says this at each start, and runs well with it'
  examples: ['WARN  [org.jgroups.protocols.UDP] (keycloak-cache-init) JGRP000015: the send buffer of socket MulticastSocket was set to 1MB, but the OS only allocated 212.99KB', 'ISPN000569: Unable to persist Infinispan internal caches as no global state enabled']
- kind: other-address
  pattern: 'Invalid token issuer\. Expected ''?(?P<value>[^'' ,]+)''?,? but was'
  meaning: 'a token was issued under another address of Keycloak than the application expects'
  advice: 'Let browsers and applications use one address: set KC_HOSTNAME to the public one (with KC_HOSTNAME_BACKCHANNEL_DYNAMIC=true pods may call it inside), and the same address as issuer in the application'
  examples: "Failed to verify token: Invalid token issuer. Expected 'https://login.example.org/realms/shop', but was 'http://keycloak:8080/realms/shop'"
