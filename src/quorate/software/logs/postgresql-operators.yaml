# What Patroni, pgBackRest and CloudNativePG say around PostgreSQL.
software: PostgreSQL
servers: [postgres, postgresql, spilo, patroni]
phrases:
- kind: archive
  pattern: 'WAL segment {file} was not archived before the \d+ms timeout|could not find WAL segment {file} after'
  meaning: 'the primary does not archive its write-ahead log, and without that no backup is complete'
  advice: 'Look on the primary why archive_command fails: the log of PostgreSQL names the error. Mostly the repository is full or cannot be reached, or its stanza is missing (pgbackrest check tells)'
  risk: 'what is not archived stays in pg_wal until that volume is full: delete nothing there by hand'
  examples: ['ERROR: [082]: WAL segment 00000016000000BF000000F2 was not archived before the 60000ms timeout', 'ERROR [082]: : could not find WAL segment 00000001000000000000000C after 60 second(s)']
- kind: forbidden
  pattern: 'failed to update leader lock|endpoint address \S+ is not allowed'
  meaning: 'the Kubernetes API does not let Patroni write its lock, so there is no primary'
  advice: 'Allow its service account to get, create, update, patch, list and watch endpoints, configmaps and pods. OpenShift allows no addresses in Endpoints: let Patroni use ConfigMaps there (KUBERNETES_USE_CONFIGMAPS=true; for the operator of Zalando kubernetes_use_configmaps)'
  examples: ['ERROR: failed to update leader lock', 'endpoints "books-db" is forbidden: endpoint address 10.128.2.7 is not allowed']
- kind: missing-data
  pattern: 'refusing to create the primary instance while the latest generated serial is not zero'
  meaning: 'the Cluster had instances, but none of their claims is left, so CloudNativePG does not start with empty data'
  advice: 'Look for the volumes of the deleted claims first (kubectl get pv; with the reclaim policy Retain they are there). Otherwise restore a backup into a new Cluster (bootstrap.recovery)'
  risk: 'do not delete the volumes that are Released: they may hold the data'
  examples: 'refusing to create the primary instance while the latest generated serial is not zero'
- kind: copy-failed
  pattern: 'failed to bootstrap from leader'
  over: 'replica has been created using|no action\. I am'
  meaning: 'the replica cannot copy the data of its leader'
  advice: 'Read the lines of pg_basebackup above it, and the log of the leader at that time: mostly the password of the replication user, pg_hba.conf, or a full volume. Passwords that were changed in a Secret only do not hold in the data'
  examples: "ERROR: failed to bootstrap from leader 'books-db-0'"
- kind: login-denied
  pattern: 'pooler error: (?:SASL|password) authentication failed|\(nodb\)/\(nouser\)\S* no such user'
  meaning: 'PgBouncer does not know this user, or has another password for it'
  advice: 'Add the user to the list of PgBouncer (userlist.txt, with the hash that PostgreSQL has), or let it ask PostgreSQL by auth_query. Superusers are mostly left out there: give the application a user of its own'
  examples: ['shop/app@10.244.3.75:37722 pooler error: SASL authentication failed', '(nodb)/(nouser)@10.244.3.75:37722 no such user: app']
- kind: refused
  pattern: 'could not connect to server: No such file or directory|Is the server running locally and accepting'
  meaning: 'PostgreSQL does not run in this pod: its socket is missing'
  advice: 'Read the log of PostgreSQL itself, also that of the previous run: it says why it does not start. With Patroni and Crunchy it is a file below the data directory (pg_log or log)'
  examples: ['psql: could not connect to server: No such file or directory', 'Is the server running locally and accepting connections on Unix domain socket "/tmp/.s.PGSQL.5432"?']
- kind: not-permitted
  pattern: 'cannot create directory .{0,3}/(?:bitnami/postgresql|var/lib/(?:postgresql|pgsql)|data/pgdata|pgdata)\S*:? Permission denied'
  meaning: 'the user that runs PostgreSQL may not write to the volume of its data'
  advice: 'Give the volume to that user (999 in the official images, 70 in those with Alpine, 1001 in those of Bitnami, 26 in those of Red Hat): fsGroup in the securityContext of the pod. NFS, SMB and hostPath ignore fsGroup: there change the owner where the files are kept, or by an init container (volumePermissions.enabled in the charts of Bitnami)'
  examples: "mkdir: cannot create directory '/var/lib/pgsql/data/userdata': Permission denied"
- kind: no-leader
  pattern: 'removing initialize key after failed attempt to bootstrap|Failed to bootstrap cluster'
  meaning: 'the first start of the cluster fails, and Patroni begins it again and again'
  advice: 'Read the lines above it: what initdb or the restore says. Mostly its user may not write to the volume, the volume is not empty, or the backup is not found'
  examples: ['INFO: removing initialize key after failed attempt to bootstrap the cluster', "patroni.exceptions.PatroniFatalException: 'Failed to bootstrap cluster'"]
- kind: no-leader
  pattern: 'not healthy enough for leader race|following a different leader because i am not the healthiest node|no good candidates have been found'
  routine: true
  meaning: 'no member has data that is recent enough to become the leader'
  advice: 'Compare the members with patronictl list. Bring back the one that was the leader, with its volume; if it is gone for good, accept the loss of its last writes with patronictl failover'
  risk: 'what the old leader had written last, and no other had, is lost by that'
  examples: 'following a different leader because i am not the healthiest node'
- kind: not-set-up
  pattern: 'PAUSE: (?:postgres is not running|removed leader lock because postgres is not running)'
  over: 'PAUSE: no action|no action\. I am|starting as a|starting primary'
  meaning: 'Patroni is paused (maintenance mode), so it neither starts PostgreSQL nor promotes another member'
  advice: 'Ask who paused it, and whether that work is done. Then run patronictl resume in one of its pods'
  risk: 'after that Patroni starts the servers and may fail over; start or promote none by hand'
  examples: 'INFO: PAUSE: postgres is not running'
- kind: unfinished
  pattern: 'Error when fetching backup: pg_basebackup exited with code'
  over: 'replica has been created using|no action\. I am'
  meaning: 'the replica cannot copy the data of the primary'
  advice: 'Read the line of pg_basebackup above it: a password, pg_hba.conf, too few max_wal_senders, or a full volume'
  examples: 'ERROR: Error when fetching backup: pg_basebackup exited with code=1'
- kind: locked
  pattern: 'unable to acquire lock on file .(?P<file>/\S*\.lock)'
  meaning: 'another backup or restore of pgBackRest is still running'
  advice: 'Wait for it, and let the schedules of full and incremental backups not overlap. pgbackrest info tells what runs'
  examples: "ERROR: [050]: unable to acquire lock on file '/tmp/pgbackrest/db-backup.lock': Resource temporarily unavailable"
- kind: not-empty
  pattern: 'unable to restore to path .(?P<file>/[^'']+). because it contains files'
  meaning: 'pgBackRest does not restore into a folder that has data ({file})'
  advice: 'Restore into a new cluster with an empty volume. --delta replaces the data that is there'
  risk: 'with --delta the present data is gone: copy its volume first'
  examples: "ERROR: [040]: unable to restore to path '/pgdata/pg16' because it contains files"
- kind: immutable
  pattern: 'can''t shrink existing storage from|cannot shrink persistent volume'
  meaning: 'the specification asks for a smaller volume than there is, and volumes do not shrink'
  advice: 'Put the size back. For less space create a new cluster with smaller volumes, and let it copy the data'
  examples: "spec.storage.size: Invalid value: \"5Gi\": can't shrink existing storage from 10Gi to 5Gi"
- kind: missing-data
  pattern: 'Cluster is unrecoverable and needs manual intervention'
  meaning: 'CloudNativePG finds no instance of the cluster with whole data: the claims are gone, or their copies were never finished'
  advice: 'Look for the volumes first (kubectl get pvc,pv). Otherwise restore a backup into a new Cluster (bootstrap.recovery)'
  risk: 'do not delete volumes that are Released: they may hold the data'
  examples: 'Cluster is unrecoverable and needs manual intervention'
- kind: harmless
  pattern: 'Could not activate Linux watchdog device|no prior backup exists, \w+ backup has been changed to full|the repository may run out of space|Kubernetes RBAC doesn''t allow GET access to the ''kubernetes'''
  examples: ["WARNING: Could not activate Linux watchdog device: Can't open watchdog device: [Errno 2] No such file or directory: '/dev/watchdog'", 'WARN: no prior backup exists, incr backup has been changed to full']
- kind: no-leader
  pattern: 'INFO: waiting for leader to bootstrap'
  over: 'no action\. I am|promoted self to leader|initialized a new cluster|bootstrapped from leader'
  meaning: 'no member of the cluster has its data, though Patroni knows that the cluster was founded'
  advice: 'Look for the volumes that had the data, and bring a member back with one of them. If there are none: restore a backup into a new cluster. Only a cluster that may begin empty is founded again after patronictl remove <cluster>'
  risk: 'patronictl remove forgets the cluster: keep its volumes until the data is back'
  examples: '2026-01-19 18:19:49,750 INFO: waiting for leader to bootstrap'
- kind: harmless
  pattern: 'ObjectCache\.run ProtocolError'
  meaning: 'the Kubernetes API ended a connection on which Patroni listens for changes, and Patroni opens the next one at once'
  examples: "ERROR: ObjectCache.run ProtocolError('Connection broken: IncompleteRead(0 bytes read)', IncompleteRead(0 bytes read))"
- kind: out-of-memory
  pattern: 'PostgreSQL process exited with errors.*signal: killed'
  meaning: 'the kernel has killed PostgreSQL, mostly as the pod reached its memory limit'
  advice: 'Raise the memory limit, or lower work_mem, max_connections and shared_buffers (a quarter of the limit)'
  examples: '{"level":"error","msg":"PostgreSQL process exited with errors","logging_pod":"shop-db-1","error":"signal: killed"}'
- kind: archive
  pattern: 'archive\.info cannot be opened but is required to push/get WAL|unable to load info file ''\S+/archive\.info'''
  meaning: 'the repository of pgBackRest has no entry (stanza) for this database'
  advice: 'See first whether it looks at the right repository and path. For a new database create the entry once: pgbackrest --stanza=NAME stanza-create. Then take a full backup'
  examples: ["ERROR: [055]: unable to load info file '/pgbackrest/repo1/archive/db/archive.info' or '/pgbackrest/repo1/archive/db/archive.info.copy':", 'HINT: archive.info cannot be opened but is required to push/get WAL segments.']
