name: peers-unreachable
title: Pods cannot find their peers by name
kinds: [StatefulSet]
symptoms: [dns]
meaning: Names of the form pod.service.namespace.svc cannot be resolved.
steps:
  - does: Verify that the headless Service exists and that its selector selects the pods
    checks: [dns]
  - does: Check whether the pods are ready - only those have DNS names, unless the Service publishes all
    checks: [pods]
rules:
  - id: pods
    says: The pods stopped being ready then
    checks: [pods]
    within: 10m
    causes: [not-ready, bootstrap-deadlock, dns-not-ready]
suspects:
  - says: The API rejects a StatefulSet whose Service does not exist
    causes: [headless-service-missing]
    truth: it does not check the Service; the pods start, but cannot be found by name
  - says: Answers are cached for five seconds
    causes: []
    truth: common CoreDNS files use ttl 30 and cache 30
