name: Thanos
leadership: separate
recognise:
- images: [thanos]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; what counts is in the object storage
