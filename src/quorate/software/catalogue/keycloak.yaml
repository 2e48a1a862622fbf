name: Keycloak
leadership: separate
recognise:
- images: [keycloak]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; its state is in its database
