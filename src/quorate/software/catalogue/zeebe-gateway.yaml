name: Zeebe's gateway
rank: 30
leadership: separate
recognise:
- image: [zeebe, camunda]
  text: ^ZEEBE_STANDALONE_GATEWAY=true
needed: one
holds-data: false
depends-on: [zeebe]
source: general knowledge
