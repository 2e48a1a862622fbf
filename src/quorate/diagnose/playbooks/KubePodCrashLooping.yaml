name: KubePodCrashLooping
title: A pod is crash looping
source: kubernetes-mixin
alerts: [KubePodCrashLooping]
symptoms: [crashing, failed]
meaning: A container exits repeatedly, and is restarted with increasing back-off.
steps:
  - does: Read exit codes, restarts and the last lines of the logs
    checks: [crashes]
  - does: Check whether a failed probe restarts it
    checks: [probes]
  - does: Check whether it began with an update
    checks: [history]
  - does: Check whether its volume was attached again, is full or cannot be written
    checks: [volumes, claims]
  - does: Check whether peers can be found by name
    checks: [dns]
rules:
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [crash-application, crash-command, config-key-missing, broken-rollback]
  - id: probe
    says: A probe began to fail then
    checks: [probes]
    within: 10m
    causes: [liveness-probe-wrong, slow-start]
  - id: volume
    says: Its volume was attached or mounted then
    checks: [volumes, claims]
    within: 10m
    causes: [volume-permission, data-corrupt, volume-full]
  - id: node
    says: A node was lost then
    checks: [nodes]
    within: 30m
    causes: [node-lost]
widen:
  checks: [conditions, nodes]
suspects:
  - says: A database that recovers after an unclean shutdown is broken
    causes: [data-corrupt]
    truth: recovery (WAL, redo log) is expected and may take long; errors during recovery need another fix than errors at the start
