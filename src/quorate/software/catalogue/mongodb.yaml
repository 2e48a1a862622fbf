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
health:
  probes:
  - read: hello|isMaster|ismaster|rs\.status|readiness-?probe
    tells: member
  - read: mongo
    tells: process
source: documented (MongoDB manual 8.3); a planned stop is from general knowledge
