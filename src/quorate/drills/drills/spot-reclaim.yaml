rank: 20
about: The leader's spot node is reclaimed with two minutes' notice; a new one joins a minute later.
planned: false
default: false
steps:
- reclaim: {nodes: leader, notice: 2m}
- wait-until-healthy: {within: 15m}
