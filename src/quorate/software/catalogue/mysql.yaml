name: MySQL
rank: 65
leadership: separate
recognise:
- images: [mysql, mariadb, percona, percona-server, community-server, stonedb]
replication:
  needed: one
  enable-with: Galera, Group Replication, or an operator that promotes copies
storage:
  second-server: refuses
source: general knowledge
