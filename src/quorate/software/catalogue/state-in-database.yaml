name: an application whose state is in its database
rank: 70
leadership: separate
recognise:
- images: [zitadel, dex, kratos, hydra, authelia, graphql-engine, postgrest, unleash-server, janusgraph, rancher, kibana, superset, seata-server]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge
