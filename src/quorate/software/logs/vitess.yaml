software: Vitess
servers: [vttablet, vtgate, vitess]
phrases:
- kind: no-leader
  pattern: 'primary is not serving, there (?:is|may be) a reparent operation in progress|no healthy tablet available for|no valid tablet: node doesn''t exist'
  meaning: 'no tablet of this shard serves the kind of request: it has no primary, or MySQL does not run in its tablets'
  advice: 'Look at the tablets of that shard: whether all containers of their pods run, first mysqld, and whether one of them is the primary (vtctldclient GetTablets)'
  examples: ['target: shop.-.primary: primary is not serving, there is a reparent operation in progress', "target: shop.-.replica: no healthy tablet available for 'keyspace:\"shop\" shard:\"-\" tablet_type:REPLICA'"]
- kind: refused
  pattern: 'net\.Dial\({file}\) to local server failed'
  meaning: 'MySQL does not run beside it: its socket is missing'
  advice: 'Read the log of the container mysqld in the same pod: it says why MySQL does not start'
  examples: 'FullStatus() error: net.Dial(/vt/socket/mysql.sock) to local server failed: dial unix /vt/socket/mysql.sock: connect: no such file or directory (errno 2002)'
