name: Ozone's datanodes
leadership: shared
recognise:
- images: [ozone]
  text: \bozone\s+datanode\b
settings:
  copies:
    read: ozone\.(?:server\.default\.)?replication(?:</name>\s*<value>|["']?\s*[=:]\s*["']?)(\d+)
    default: "3"
replication:
  factor-setting: copies
failover:
  votes: elsewhere
members:
  grows: true
source: documented (Ozone architecture), not measured; three datanodes copy each container with Raft
