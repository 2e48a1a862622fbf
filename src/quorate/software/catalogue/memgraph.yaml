name: Memgraph with coordinators
rank: 30
leadership: elected
recognise:
- image: memgraph
  text: --management[-_]port\b|^MEMGRAPH_MANAGEMENT_PORT=
needed: one
votes: elsewhere
takeover:
  stopped: [5, 7]
  killed: [5, 7]
  hung: [5, 7]
resumes: true
groups-by: ^StatefulSet (\S+?)-?\d* of
depends-on: memgraph-coordinator
source: documented (how high availability works); the times are assumed
