name: CouchDB
leadership: shared
recognise:
- images: [couchdb]
settings:
  copies:
    read: ^\s*n\s*=\s*(\d+)
    default: "3"
replication:
  needed: one
  factor-setting: copies
failover:
  votes: one
storage:
  directories:
  - image: '^docker\.io/(?:library/)?couchdb:'
    path: /opt/couchdb/data
source: general knowledge; with less than a majority of the copies it answers 202 instead of 201
