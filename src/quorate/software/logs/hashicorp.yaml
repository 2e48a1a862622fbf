software: Consul or Vault
servers: [consul, vault]
phrases:
- kind: not-set-up
  advice: 'If it was never initialised (Initialized false, as after the first installation), do that once (vault operator init), and keep the keys. Then unseal each member with the keys that its keepers have (vault operator unseal). To let it unseal itself after each start, give it a seal stanza with a key service'
  pattern: '\bSealed +true\b|failed to unseal core|core: vault is sealed|stored unseal keys are supported, but none were found'
  meaning: 'Vault is sealed: since it started nobody has given it its keys, or it was never initialised'
  over: 'vault is unsealed|post-unseal setup complete|Sealed +false'
  examples: ['core: vault is sealed', 'failed to unseal core: error="stored unseal keys are supported, but none were found"', 'Key Value --- ----- Seal Type shamir Initialized true Sealed true Total Shares 5']
- kind: no-leader
  pattern: 'active cluster node not found'
  examples: 'local node not active but active cluster node not found'
- kind: no-leader
  pattern: 'No cluster leader'
  over: 'New leader elected|cluster leadership acquired'
  meaning: 'Consul has no leader: fewer than half of its servers run and reach each other'
  advice: 'Look at the pods of the servers first. Each needs a node of its own and a bound claim, and bootstrap_expect must not be larger than their number'
  risk: 'delete no claim of a server while there is no leader'
  examples: 'consul: No cluster leader'
- kind: wrong-key
  pattern: 'No installed keys could decrypt the message'
  meaning: 'its key for gossip is another one than that of the other members'
  advice: 'Give all servers and clients the same key (gossipEncryption). consul keyring -list shows which keys are in use'
  steps:
    restart: 'Then restart those that have the old one'
  examples: 'memberlist: failed to receive: No installed keys could decrypt the message from=10.0.0.7:8301'
- kind: invalid-setting
  pattern: 'Multiple private IPv4 addresses found'
  meaning: 'the machine has several addresses, and Consul is not told which one is meant'
  advice: 'Set bind, or advertise, to the address of the pod or of the node'
  examples: 'Multiple private IPv4 addresses found. Please configure one with ''bind'' and/or ''advertise''.'
- kind: not-a-member
  pattern: 'refusing to rejoin cluster because server has been offline for more than'
  meaning: 'the server was away for so long that the others may have forgotten it'
  advice: 'If no server has a leader, set server_rejoin_age_max higher on all of them'
  steps:
    rebuild: 'If the other servers have a leader: empty the data of this one server only, and let it join again'
  risk: 'never empty the data of more than one server'
  examples: 'refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max (168h0m0s) - consider wiping your data dir'
- kind: not-set-up
  pattern: 'Vault is sealed'
  meaning: 'Vault is sealed'
  advice: 'Ask the holders of its keys to unseal each member (vault status, vault operator unseal). If it should unseal itself, look in its log for its key service'
  risk: 'do not initialise it anew or delete its PVC: its secrets would be lost'
  examples: 'Code: 503. Errors: * Vault is sealed'
- kind: login-denied
  pattern: 'ACL not found|Code: 403\. Errors:|permission denied: invalid token'
  examples: 'Unexpected response code: 403 (ACL not found)'
- kind: not-set-up
  pattern: 'security barrier not initialized|stored unseal keys supported(?: on initialization)?, but no(?:ne| keys) found|seal configuration missing, not initialized'
  over: 'vault is unsealed|security barrier initialized'
  examples: ['core: security barrier not initialized', 'core: stored unseal keys supported, but none found']
- kind: node-setup
  pattern: 'Failed to lock memory|mlock syscall is not available'
  examples: 'Failed to lock memory: cannot allocate memory'
- kind: missing-data
  pattern: 'no (?:secret|value) (?:exists|found) at {name}|no handler for route "?{name}'
  examples: 'no secret exists at secret/data/orders'
- kind: login-denied
  pattern: 'Consul login failed|unable to login: .*40[13]|error logging in: Unexpected response code: 403'
  meaning: 'Consul does not let its service account in'
  advice: 'With ACLs the pod needs a service account with the name of its service in Consul. If it has one, Consul cannot check its token: its auth method must have the address and the CA of this cluster, and its own service account must be allowed to create tokenreviews'
  examples: 'Consul login failed; retrying: error="error logging in: Unexpected response code: 403 (rpc error making call: Permission denied)"'
- kind: login-denied
  pattern: '403 \(ACL not found\)'
  meaning: 'Consul does not know its token: it is from an earlier installation, or has not reached this agent yet'
  advice: 'After a new installation, delete the Secrets with the tokens of the old one'
  steps:
    restart-pod: 'If it stays so, restart the pod, so that it logs in again'
  examples: 'Unable to get Agent services: error="Unexpected response code: 403 (ACL not found)"'
- kind: twice
  pattern: 'Node name \S+ is reserved by node'
  meaning: 'a member has come back with another id, and Consul still has the old one under its name'
  advice: 'Keep the data of the member on its volume, as the id is there. If the old one is gone for good, remove it (consul force-leave -prune with its name), or wait until Consul forgets it'
  examples: 'Node name consul-server-0 is reserved by node 40e4a748-2192-161a-0510-9bf59fe950b5 with name consul-server-0'
- kind: not-set-up
  pattern: 'ACL bootstrap no longer allowed'
  meaning: 'the first token of Consul was already created, and exists only once'
  advice: 'Take it from the Secret that the chart has made (its name ends in bootstrap-acl-token). If it is lost, follow the reset with the index that the message names, on the leader'
  risk: 'a new installation over old claims gives this, too: do not delete the Secret with an uninstall'
  examples: 'Unexpected response code: 403 (Permission denied: ACL bootstrap no longer allowed (reset index: 13))'
