name: Microsoft SQL Server
leadership: separate
recognise:
- images: [mssql, mssql-server]
- text: ^MSSQL_PID=
server:
  names: [sqlserver]
  port: 1433
replication:
  needed: one
  enable-with: an Always On availability group
source: general knowledge
