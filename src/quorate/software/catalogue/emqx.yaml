name: EMQX or VerneMQ
leadership: shared
recognise:
- images: [emqx, vernemq]
replication:
  needed: one
  synchronous: false
failover:
  votes: one
members:
  any-name: true
  grows: true
storage:
  keeps-only: its sessions, retained messages and built-in database
source: general knowledge; the sessions of a lost member are gone
