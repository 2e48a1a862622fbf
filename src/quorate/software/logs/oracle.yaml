# What Oracle Database says to its clients.
software: Oracle
servers: [oracle, oracle-xe, oracle-free]
phrases:
- kind: login-denied
  pattern: 'ORA-01017: '
  examples: 'ORA-01017: invalid username/password; logon denied'
- kind: login-denied
  pattern: 'ORA-28000: '
  meaning: 'the account is locked, mostly after too many wrong passwords'
  advice: 'Find who still has an old password, such as another pod or a probe, and correct it first. Then: ALTER USER ... ACCOUNT UNLOCK'
  examples: 'ORA-28000: The account is locked.'
- kind: login-denied
  pattern: 'ORA-28001: '
  meaning: 'the password has expired'
  advice: 'Set a new one (ALTER USER ... IDENTIFIED BY ...), and give it to the application'
  examples: 'ORA-28001: the password has expired'
- kind: missing-data
  pattern: 'ORA-12514|ORA-12505'
  meaning: 'the listener runs, but knows no database of the name that is asked for: a wrong service name or SID, or the database is not open yet'
  advice: 'Compare the name in the address with those of lsnrctl services. jdbc:oracle:thin:@//host:1521/NAME asks for a service, ...:1521:NAME for a SID'
  examples: ['ORA-12514: TNS:listener does not currently know of service requested in connect descriptor', 'ORA-12505, TNS:listener does not currently know of SID given in connect descriptor']
- kind: refused
  pattern: 'ORA-12541|ORA-12170|ORA-12543'
  examples: ['ORA-12541: TNS:no listener', 'ORA-12170: TNS:Connect timeout occurred']
- kind: too-many-connections
  pattern: 'ORA-12519|ORA-12516|ORA-00020'
  examples: ['ORA-12519: TNS:no appropriate service handler found', 'ORA-00020: maximum number of processes (300) exceeded']
