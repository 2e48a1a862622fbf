name: Zeebe's gateway
rank: 30
leadership: separate
recognise:
- images: [zeebe, camunda]
  text: ^ZEEBE_STANDALONE_GATEWAY=true
depends-on: [zeebe]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge
