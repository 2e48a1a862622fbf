software: CockroachDB
servers: [cockroach, cockroachdb]
phrases:
- kind: not-set-up
  pattern: 'server appears to be unable to contact the other nodes in the cluster|node not ready to perform cluster initialization'
  over: 'initialized new cluster|joined cluster|node connected via gossip|CockroachDB node starting'
  meaning: 'it finds no cluster to join: the other nodes are not there, or nobody has initialised the cluster'
  advice: 'Start all its nodes, and see whether the names in --join lead to them. A new cluster then has to be initialised once: cockroach init in one of its pods, which the chart and the operator do by a Job'
  risk: 'do not initialise a cluster again that has data: find its other nodes'
  examples: ['* WARNING: The server appears to be unable to contact the other nodes in the cluster. Please try:', 'warning: node not ready to perform cluster initialization: operation "init-open-conn" timed out after 5s (retrying)']
- kind: harmless
  pattern: '\bcluster has already been initialized'
  meaning: 'the cluster was founded before, so there is nothing to initialise'
  examples: 'ERROR: cluster has already been initialized'
- kind: other-cluster
  pattern: 'belongs to cluster "?{holder}"? but is attempting to connect to a gossip network for cluster "?{name}'
  meaning: 'its data belongs to another cluster than the nodes in its --join'
  advice: 'Let it join its own cluster'
  steps:
    rebuild: 'If its data is that of an old installation which nobody needs, give it a new claim'
  risk: 'keep the volumes of both until you know which data counts'
  examples: 'node 1 belongs to cluster "5a1cbf9d-46ae" but is attempting to connect to a gossip network for cluster "0b3c1d8e-99a1"'
- kind: certificate
  pattern: 'cannot load certificates|problem using security settings|no certificates found; does certs dir exist'
  meaning: 'it finds no certificates for the nodes'
  advice: 'Mount the Secret with ca.crt, node.crt and node.key at its --certs-dir, readable only by its user (defaultMode 0400); look whether the Job or cert-manager that makes them has finished'
  examples: 'ERROR: cannot load certificates.'
- kind: slow-disk
  pattern: 'disk stall detected'
  examples: 'F240107 10:11:12.1 1 server/node.go:1 disk stall detected: unable to write to /cockroach/cockroach-data within 20s'
- kind: no-leader
  pattern: 'lost quorum|replica unavailable: .*unable to serve request|liveness record not found|heartbeat failed on epoch increment'
  routine: true
  examples: 'replica unavailable: (n1,s1):1 unable to serve request to r44: closed timestamp; lost quorum'
- kind: old-data
  pattern: 'last used with cockroach version {expected}, is too (?:old|high|new) for running version {version}'
  meaning: 'its data was written by another version ({expected}) than the one that it runs now ({version}): major versions have to be taken one after the other'
  advice: 'Go back to the image of the version that wrote the data ({expected}). Then update version by version, and let each one finish (SHOW CLUSTER SETTING version) before the next'
  risk: 'the data is whole: do not delete the claim'
  examples: 'store <no-attributes>=/cockroach/cockroach-data, last used with cockroach version v22.1, is too old for running version v23.1 (which requires data from v22.2 or later)'
