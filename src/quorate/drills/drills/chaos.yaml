rank: 30
about: A day of random failures and planned work, determined by --seed.
planned: false
default: false
steps:
- random:
    for: 24h
    pause: 1h
    of:
    - [delete-pod: random, wait-until-healthy: 15m]
    - [kill: random, wait-until-healthy: 15m]
    - [hang: random, sleep: 1m, resume, wait-until-healthy: 15m]
    - [cut-network: random, sleep: 5m, restore-network, wait-until-healthy: 15m]
    - [crash: random, sleep: 10m, power-on, wait-until-healthy: 15m]
    - [crash: {zone-of: random}, sleep: 10m, power-on, wait-until-healthy: 15m]
    - [drain: random, uncordon, wait-until-healthy: 15m]
    - [reclaim: random, wait-until-healthy: 15m]
    - [lose-volume: random, wait-until-healthy: 15m]
    - [update: good, wait-for-rollout: 30m, wait-until-healthy: 15m]
