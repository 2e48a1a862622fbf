name: Neo4j
rank: 60
leadership: separate
recognise:
- images: [neo4j]
replication:
  needed: one
  enable-with: a Neo4j cluster (Enterprise Edition)
storage:
  second-server: refuses
  directories:
  - image: '^docker\.io/(?:library/)?neo4j:'
    path: /data
source: general knowledge
