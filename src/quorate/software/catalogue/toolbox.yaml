name: a toolbox for people
rank: 75
leadership: separate
recognise:
- images: [toolbox, toolset, netshoot]
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: nobody can open a shell there
source: general knowledge
