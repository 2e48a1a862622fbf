software: SQL Server
servers: [mssql, azure-sql-edge, sqlserver]
phrases:
- kind: not-permitted
  pattern: 'system directory \[{file}\] could not be created|Setup FAILED copying system data file .*Access is denied|BootstrapSystemDataDirectories\(\) failure \(HRESULT 0x80070005\)'
  meaning: 'it runs as the user mssql (10001), who may not write to the volume of its data'
  advice: 'Give the volume to that user: fsGroup 10001 in the securityContext of the pod. NFS, SMB and hostPath ignore fsGroup: there change the owner where the files are kept, or by an init container (chown -R 10001:0 /var/opt/mssql)'
  examples: ['/opt/mssql/bin/sqlservr: Error: The system directory [/.system] could not be created. File: LinuxDirectory.cpp:420 [Status: 0xC0000022 Access Denied errno = 0xD(13) Permission denied]', "ERROR: Setup FAILED copying system data file 'C:\\templatedata\\master.mdf' to '/var/opt/mssql/data/master.mdf':  5(Access is denied.)"]
- kind: invalid-setting
  pattern: 'Unable to set system administrator password'
  meaning: 'the password of sa in its settings is too simple'
  advice: 'Put a password into the Secret with at least 8 characters of three of these kinds: capitals, small letters, digits, others'
  examples: 'ERROR: Unable to set system administrator password: Password validation failed. The password does not meet SQL Server password policy requirements because it is too short.'
- kind: no-room
  pattern: 'sqlservr: This program requires a machine with at least {value} of memory'
  meaning: 'it does not start with less than 2 GB of memory'
  advice: 'Give the container a memory limit of at least 2Gi, on a node that has it'
  examples: 'sqlservr: This program requires a machine with at least 2000 megabytes of memory.'
- kind: missing-setting
  pattern: 'End-User License Agreement \(EULA\) (?:must be|was not) accepted'
  meaning: 'its licence was not accepted: ACCEPT_EULA is missing'
  advice: 'Set the variable ACCEPT_EULA to Y, in quotes: without them YAML reads true'
  examples: 'The SQL Server End-User License Agreement (EULA) must be accepted before SQL'
- kind: license
  pattern: 'Error: The evaluation period has expired'
  meaning: 'the time of this evaluation or preview edition is over'
  advice: 'Use a released image, and set MSSQL_PID to the edition that you may use, such as Developer or Express'
  risk: 'the data stays as it is: copy the volume before another version opens it'
  examples: 'Error: The evaluation period has expired.'
- kind: login-denied
  pattern: "Login failed for user '{user}'"
  examples: ["Login failed for user 'sa'. Reason: Password did not match that for the login provided. [CLIENT: 10.244.0.9]", "Microsoft.Data.SqlClient.SqlException: Login failed for user 'sa'."]
- kind: login-denied
  pattern: "Login failed for user '{user}'.{0,40} account is (?:disabled|currently locked out)"
  meaning: 'its account ({user}) is disabled or locked in SQL Server; the password is not the reason'
  advice: 'Ask who disabled the account ({user}), and why. If it is still needed, let it in again: ALTER LOGIN ... ENABLE or, after too many wrong passwords, ALTER LOGIN ... WITH PASSWORD = ... UNLOCK. Nothing has to be restarted'
  risk: 'do not give the application another account, such as sa, instead'
  examples: ["Login failed for user 'shop'. Reason: The account is disabled. [CLIENT: 10.244.0.9]", "Login failed for user 'shop' because the account is currently locked out. The system administrator can unlock it."]
- kind: login-denied
  pattern: "Login failed for user '{user}'.{0,40} password (?:of the account )?(?:has expired|must be changed)"
  meaning: 'the password of its account ({user}) has expired in SQL Server'
  advice: 'Give the account ({user}) a new password (ALTER LOGIN), and the application the same. For accounts of applications switch the expiry off (CHECK_EXPIRATION = OFF)'
  examples: "Login failed for user 'shop'.  Reason: The password of the account has expired."
- kind: missing-data
  pattern: "Cannot open database [\"']{name}[\"'] requested by the login|Failed to open the explicitly specified database '{name}'"
  examples: ['Cannot open database "shop" requested by the login. The login failed.', "Login failed for user 'app'. Reason: Failed to open the explicitly specified database 'shop'. [CLIENT: 10.244.0.9]"]
- kind: missing-file
  pattern: '/opt/mssql-tools/bin/sqlcmd"?:? .*no such file'
  meaning: 'newer images have sqlcmd at another place: /opt/mssql-tools18/bin'
  advice: 'Correct the path in its probes and scripts to /opt/mssql-tools18/bin/sqlcmd, and add -C: this version asks for a trusted certificate'
  examples: 'exec: "/opt/mssql-tools/bin/sqlcmd": stat /opt/mssql-tools/bin/sqlcmd: no such file or directory'
- kind: certificate
  pattern: 'certificate chain was issued by an authority that is not trusted'
  meaning: 'its driver encrypts since its newest versions, and does not trust the certificate that the server made for itself'
  advice: 'Give the server a certificate of an authority that the client trusts; within a test cluster TrustServerCertificate=True in the connection string does'
  examples: 'A connection was successfully established with the server, but then an error occurred during the login process. (provider: SSL Provider, error: 0 - The certificate chain was issued by an authority that is not trusted.)'
- kind: disk-full
  pattern: "transaction log for database '{name}' is full due to '{value}'|There is not enough space on the disk|insufficient disk space in filegroup"
  examples: ["The transaction log for database 'shop' is full due to 'LOG_BACKUP'.", 'Operating system error 112(There is not enough space on the disk.)']
- kind: old-data
  pattern: 'cannot be opened because it is version {version}\. This server supports version {expected}'
  meaning: 'its data is of a newer version of SQL Server, which does not go back'
  advice: 'Run the version that wrote the data, or a newer one'
  risk: 'the data is whole: do not delete the claim'
  examples: "The database 'master' cannot be opened because it is version 957. This server supports version 904 and earlier. A downgrade path is not supported."
- kind: locked
  pattern: 'was deadlocked on lock resources'
  routine: true
  examples: 'Transaction (Process ID 56) was deadlocked on lock resources with another process and has been chosen as the deadlock victim.'
- kind: disk-fails
  pattern: 'Operating system error \d+\([^)]*I/O device error|Write error during log flush'
  meaning: 'its storage refuses a write, as NFS and shared folders do that lack what SQL Server needs, or a disk that fails'
  advice: 'Keep the data of SQL Server on a block volume with XFS or ext4 (ReadWriteOnce). If it is on one, look at the kernel messages of the node (dmesg) and at the storage behind it'
  risk: 'copy the volume before you repair anything'
  examples: ['SQLServerLogMgr::LogWriter: Operating system error 1117(The request could not be performed because of an I/O device error.) encountered.', 'Write error during log flush.']
- kind: disk-fails
  pattern: 'The log for database ''{name}'' is not available'
  meaning: 'it could not write the log of a database ({name}), and has closed that'
  advice: 'Look for the first error above it, and at the storage of the volume. SQL Server needs a block volume: NFS and shared folders fail in this way'
  examples: "The log for database 'master' is not available. Check the operating system error log for related error messages."
