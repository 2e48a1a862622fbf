name: Vault with its own storage
rank: 40
leadership: elected
recognise:
- images: [vault, openbao]
  text: storage["']?\s*[:=]?\s*\{?\s*["']raft["']
settings:
  multiplier:
    read: performance_multiplier["']?\s*[=:]\s*"?(\d+)
    default: "5"
failover:
  takes:
    stopped: {of: multiplier, times: [1, 3]}
    killed: {of: multiplier, times: [1, 3]}
    hung: {of: multiplier, times: [1, 3]}
members:
  grows: true
  manual-steps:
  - after: restart
    do: "unseal it: vault operator unseal"
    avoid: a seal stanza, with which Vault unseals itself
    unless: ^\s*seal\s+"|"seal"\s*:|^(?:VAULT|BAO)_SEAL_TYPE=|\b(?:bank-vaults|operator) unseal\b
health:
  probes:
  - read: vault status|bao status|/sys/health
    tells: member
source: documented (Vault, Integrated Storage); the upper limits are from general knowledge
