name: a job that dumps databases
rank: 10
leadership: separate
recognise:
- images: [dump]
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: dumps are late or missing
source: general knowledge
