software: Stolon
servers: [stolon]
phrases:
- kind: not-set-up
  pattern: 'cannot choose initial master: no keepers registered|no keepers registered'
  over: 'initializing cluster'
  meaning: 'no keeper has registered yet, so there is no PostgreSQL that could become the primary'
  advice: 'Look at the pods of the keepers: whether they run, and whether their log tells of trouble with the store. Keepers and sentinels need the same cluster name and store'
  examples: 'failed to update cluster data {"error": "cannot choose initial master: no keepers registered"}'
- kind: not-set-up
  pattern: 'cannot choose initial master, more than 1 keeper registered'
  over: 'initializing cluster'
  meaning: 'several keepers have registered, and it was not told that the cluster is new'
  advice: 'If there is no data yet: stolonctl init, which lets it choose one'
  risk: 'stolonctl init empties a cluster that has data'
  examples: 'cannot choose initial master, more than 1 keeper registered'
- kind: refused
  pattern: 'error retrieving cluster data(?:.*?https?://{host}:{port}/)?'
  over: 'our db requested role is'
  meaning: 'it does not reach the store of the cluster: the Kubernetes API, etcd or Consul'
  advice: 'Check from this pod and node that the address in the message answers; after a reboot of nodes their network plugin and kube-proxy have to run first'
  examples: ['error retrieving cluster data {"error": "context deadline exceeded"}', 'error retrieving cluster data {"error": "failed to get latest version of configmap: Get https://10.96.0.1:443/api/v1/namespaces/db/configmaps/stolon-cluster-books: net/http: request canceled while waiting for connection"}']
- kind: harmless
  pattern: 'cannot get configured pg parameters|password file permissions are too open'
  examples: ['cannot get configured pg parameters {"error": "dial unix /tmp/.s.PGSQL.5432: connect: no such file or directory"}', 'password file permissions are too open. This file should only be readable to the user executing stolon! Continuing...']
- kind: no-leader
  pattern: 'no db object available, closing connections to (?:master|primary)'
  meaning: 'the cluster has no primary'
  advice: 'Read the log of the sentinels, which choose it, and look whether the keepers run'
  examples: 'no db object available, closing connections to master {"db": ""}'
