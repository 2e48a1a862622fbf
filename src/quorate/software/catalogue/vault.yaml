name: Vault with integrated storage
rank: 40
leadership: elected
recognise:
- images: [vault, openbao]
  text: storage["']?\s*[:=]?\s*\{?\s*["']raft["']
settings:
  multiplier:
    read: performance_multiplier["']?\s*[=:]\s*"?(\d+)
    default: "5"
server:
  names: [vault]
failover:
  takes:
    stopped: {of: multiplier, times: [1, 3]}
    killed: {of: multiplier, times: [1, 3]}
    hung: {of: multiplier, times: [1, 3]}
  leader-labels: {vault-active: "true"}
members:
  grows: true
  manual-steps:
  - after: restart
    do: "unseal it: vault operator unseal"
    avoid: auto-unseal (a seal stanza)
    unless: ^\s*seal\s+"|"seal"\s*:|^(?:VAULT|BAO)_SEAL_TYPE=|\b(?:bank-vaults|operator) unseal\b
health:
  probes:
  - read: vault status|bao status|/sys/health
    checks: member
  waiting:
    title: Vault is probably sealed
    why: Vault becomes ready once it is unsealed, and after every start it is sealed again
    advice: >-
      Check whether each member is sealed. Unseal it with as many keys as it asks for (vault operator unseal), after every start; a key
      service of the cloud can do so by itself (auto-unseal). Only a Vault that never had data is initialised, once
    check: [vault, status]
source: documented (Vault, Integrated Storage); the upper limits are from general knowledge
