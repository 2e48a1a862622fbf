name: Nacos with its settings in MySQL
rank: 50
leadership: shared
recognise:
- images: [nacos, nacos-server]
  text: ^MYSQL_(?:SERVICE|MASTER_SERVICE|DATABASE)_\w+=|^(?:SPRING_DATASOURCE_PLATFORM|spring\.(?:datasource|sql\.init)\.platform)=mysql
depends-on: [mysql]
replication:
  needed: one
  synchronous: false
failover:
  votes: one
members:
  any-name: true
storage:
  holds-data: false
source: documented (nacos-k8s); any member takes registrations
basis: documented
