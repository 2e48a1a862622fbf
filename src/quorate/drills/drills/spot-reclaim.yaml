rank: 20
about: The cloud takes the leader's node away with two minutes' notice; a new one comes a minute later.
planned: false
default: false
steps:
- reclaim: {nodes: leader, notice: 2m}
- wait-until-healthy: {within: 15m}
