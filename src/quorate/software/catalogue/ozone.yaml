name: Ozone's datanodes
leadership: shared
recognise:
- image: ozone
  text: \bozone\s+datanode\b
votes: elsewhere
copies: copies
settings:
  copies:
    read: ozone\.(?:server\.default\.)?replication(?:</name>\s*<value>|["']?\s*[=:]\s*["']?)(\d+)
    default: "3"
grows: true
source: documented (Ozone architecture), not measured; three datanodes copy each container with Raft
