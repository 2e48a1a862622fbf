name: Nexus
leadership: separate
recognise:
- images: [nexus, nexus-repository-manager]
replication:
  needed: one
source: general knowledge
