name: a database or broker on one server
rank: 55
leadership: separate
recognise:
- images: [arangodb, orientdb, oracle, oracle-free, oracle-xe, oracle-database, db2, azure-sql-edge, questdb, meilisearch, typesense, chroma, chromadb, memgraph, eventstore, eventstoredb, kurrentdb, greptimedb, surrealdb, edgedb, immudb, ravendb, manticore, tarantool, kvrocks, garnet, zincsearch, openobserve, libsql-server, openldap, docker-openldap, dirsrv, freeipa-server, nats-streaming, ibm-mq, mq, seaweedfs]
- text: ^ORACLE_(?:PWD|PASSWORD|SID|PDB)=
replication:
  needed: one
source: general knowledge; its own clustering is not described
