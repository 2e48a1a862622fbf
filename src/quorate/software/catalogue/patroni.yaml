name: Patroni
rank: 20
leadership: elected
recognise:
- images: [patroni, spilo, crunchy-postgres, crunchy-postgres-ha]
- images: [postgres, postgresql, postgis, timescaledb]
  text: ^PATRONI_\w+=|\bpatroni\b.*\.ya?ml
- text: ^(?:PATRONI|SPILO)_\w+=|^scope:.*\n(?:.*\n)*?bootstrap:|\bpatroni\b.*\.ya?ml
depends-on: [etcd, zookeeper, consul, consul-leaving]
settings:
  ttl:
    read: \bttl["']?:\s*"?(\d+)
    default: 30s
    unit: s
    minimum: 20
replication:
  needed: one
  synchronous: false
  synchronous-if: synchronous_mode["']?:\s*(?:"?true|on)
failover:
  votes: elsewhere
  stops-without-votes: 16
  takes:
    stopped: [2.6, 2.9]
    killed: {of: ttl, plus: [-9, 2]}
    hung: {of: ttl, plus: [-6, 2]}
  recovery-takes: [2, 11]
  resumes: true
  stale-leader: [0.8, 3.5]
  # Its objects SCOPE-sync and SCOPE-failover name a leader too, but only the lock is renewed.
  lock: {holder: leader, renewed: renewTime, seconds: ttl}
members:
  groups-by: (?:PATRONI_SCOPE|SCOPE)=([\w.-]+)|^scope:\s*([\w.-]+)
  any-name: true
  start-takes: 5
  grows: true
health:
  probes:
  - read: /(?:primary|master|leader|read-write)\b
    checks: leader
  - read: /(?:readiness|health|replica|liveness)
    checks: member
  ready-as-replica: true
  readiness:
  - image: patroni|spilo
    probe: {httpGet: {path: /readiness, port: 8008}}
source: measured with Patroni 4.1.5, PostgreSQL 15.18 and etcd
measured:
  stopped: [2.6, 2.9]
  killed: [21, 31]
  hung: [24, 32]
