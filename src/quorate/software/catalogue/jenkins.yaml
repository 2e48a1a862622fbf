name: Jenkins
leadership: separate
recognise:
- images: [jenkins]
replication:
  needed: one
source: general knowledge
