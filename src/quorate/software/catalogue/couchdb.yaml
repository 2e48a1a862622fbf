name: CouchDB
leadership: shared
recognise:
- images: [couchdb]
settings:
  replication-factor:
    read: ^\s*n\s*=\s*(\d+)
    default: "3"
replication:
  needed: one
  factor-setting: replication-factor
failover:
  votes: one
storage:
  directories:
  - image: '^docker\.io/(?:library/)?couchdb:'
    path: /opt/couchdb/data
source: general knowledge; with less than a majority of the replicas it answers 202 instead of 201
