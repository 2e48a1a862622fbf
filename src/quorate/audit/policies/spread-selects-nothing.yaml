# One rule may well name another application. The StatefulSet is reported if none of its rules selects its own pods.
resource: statefulsets.apps
only_if: object.spec.replicas > 1
mistake: >-
  size($placement_rules) > 0 && !$placement_rules.exists(rule,
    has(rule.labelSelector)
    && rule.labelSelector.?matchLabels.orValue({}).all(k, k in $labels && $labels[k] == rule.labelSelector.matchLabels[k])
    && rule.labelSelector.?matchExpressions.orValue([]).all(e,
      (e.key in $labels && (!has(e.values) || $labels[e.key] in e.values)) == (e.operator in ['In', 'Exists'])))
message: no anti-affinity term or topology spread constraint selects the StatefulSet's own pods
fix: set the labelSelector to the labels of the pod template
