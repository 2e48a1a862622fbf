name: a toolbox pod
rank: 75
leadership: separate
recognise:
- images: [toolbox, toolset, netshoot]
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: its shell is unavailable
source: general knowledge
