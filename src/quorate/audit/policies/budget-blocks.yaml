# Only what blocks with any number of pods: that number is not in the budget.
resource: poddisruptionbudgets.policy
only_if: has(object.spec.selector)
mistake: >-
  (has(object.spec.maxUnavailable) && string(object.spec.maxUnavailable) in ['0', '0%'])
  || (has(object.spec.minAvailable) && string(object.spec.minAvailable) == '100%')
message: the budget allows no eviction even while all pods are ready, so drains never end
fix: "use maxUnavailable: 1; with one or two members a drain then costs an outage"
