name: MongoDB replica set
rank: 40
leadership: elected
recognise:
- images: [mongo, mongodb]
  text: --replSet\b|replSetName|^MONGODB_REPLICA_SET_(?:NAME|MODE|KEY)=
- text: \bmongod\b.*--replSet\b|^MONGODB_REPLICA_SET_NAME=
settings:
  election-timeout:
    read: electionTimeoutMillis["']?\s*[:=]\s*(\d+)
    default: 10s
    unit: ms
server:
  names: [mongodb, mongo]
  port: 27017
  programs: [mongod]
  database-variable: (^|_)(MONGODB|MONGO_INITDB)_DATABASE$
  keeps: [passwords]
  metrics: {mongodb: mongodb-exporter}
failover:
  takes:
    stopped: [0, 2]
    killed: {of: election-timeout, plus: [0, 2]}
    hung: {of: election-timeout, plus: [0, 2]}
members:
  groups-by: (?:--replSet|replSetName|^MONGODB_REPLICA_SET_NAME)[=:" ]+([\w-]+)
  arbiter-if: ^MONGODB_REPLICA_SET_MODE=arbiter|^[\w-]*arbiter[\w-]*$
  grows: true
storage:
  second-server: refuses
  directories:
  - image: '^docker\.io/(?:library/)?mongo:'
    path: /data/db
clients:
  programs: [mongosh, mongo]
  dump-programs: [mongodump]
  grant: db.grantRolesToUser
  errors:
    refused: 'MongoServerSelectionError: connect ECONNREFUSED {address}:{port}'
    unresolved: 'MongoServerSelectionError: getaddrinfo ENOTFOUND {host}'
    timeout: 'MongoServerSelectionError: connect ETIMEDOUT {address}:{port}'
    dns-timeout: 'MongoServerSelectionError: getaddrinfo EAI_AGAIN {host}'
health:
  probes:
  - read: hello|isMaster|ismaster|rs\.status|readiness-?probe
    checks: member
  - read: mongo
    checks: process
  ready-as-replica: true
  readiness:
  # mongosh came with version 5. Both shells start too slowly for the default timeout of 1 s.
  - image: mongo[^/:]*:[1-4]\.
    probe:
      exec: {command: [mongo, --quiet, --eval, "h = db.isMaster(); quit(h.ismaster || h.secondary ? 0 : 1)"]}
      periodSeconds: 10
      timeoutSeconds: 10
  - image: mongo
    probe:
      exec: {command: [mongosh, --quiet, --eval, "h = db.hello(); quit(h.isWritablePrimary || h.secondary ? 0 : 1)"]}
      periodSeconds: 10
      timeoutSeconds: 10
source: documented (MongoDB manual 8.3); a planned stop is from general knowledge
