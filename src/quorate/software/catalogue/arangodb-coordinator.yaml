name: ArangoDB's coordinators
leadership: separate
recognise:
- images: [arangodb]
  text: cluster\.my-role["']?\s*[= ]\s*["']?coordinator
depends-on: [arangodb-agency, arangodb-cluster]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge
