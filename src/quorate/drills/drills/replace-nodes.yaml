rank: 11
about: All nodes with members are replaced one by one, as in an upgrade of the node pool.
planned: true
default: false
steps:
- replace-nodes: {of: all, within: 10m}
