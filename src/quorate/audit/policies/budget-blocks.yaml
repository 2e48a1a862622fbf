# Only what blocks with any number of pods: that number is not in the PDB.
resource: poddisruptionbudgets.policy
only_if: has(object.spec.selector)
mistake: >-
  (has(object.spec.maxUnavailable) && string(object.spec.maxUnavailable) in ['0', '0%'])
  || (has(object.spec.minAvailable) && string(object.spec.minAvailable) == '100%')
message: the PodDisruptionBudget allows no eviction even when all pods are ready, so node drains never finish
fix: "set maxUnavailable: 1; with one or two replicas a drain then causes an outage"
