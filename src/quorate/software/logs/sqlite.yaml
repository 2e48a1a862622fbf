software: SQLite
phrases:
- kind: harmless
  pattern: 'Database locked, sleeping then retrying'
  examples: 'Database locked, sleeping then retrying: database is locked'
- kind: locked
  pattern: 'database is locked'
  meaning: 'SQLite cannot lock its database: another process, such as an older pod, uses the same file, or the volume is on a file server (NFS, Azure Files) whose locks do not hold'
  advice: 'Let only one pod use the volume: one replica with strategy Recreate. On a file server take a disk instead, or another database than SQLite (for Grafana [database] in grafana.ini)'
  examples: ['sqlite3.OperationalError: database is locked', 'migration failed (id = create migration_log table): database is locked']
- kind: not-permitted
  pattern: 'unable to open database file'
  meaning: 'SQLite cannot open its database: the folder of the file is not there, or its user may not write to it'
  advice: 'Compare the folder in its configuration (for Grafana paths.data) with the one where its volume is mounted, and let its user own that: securityContext.fsGroup'
  examples: 'Service init failed: Datasource provisioning error: unable to open database file'
