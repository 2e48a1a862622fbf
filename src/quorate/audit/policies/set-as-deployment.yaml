# The access mode of the PVC is not in the object. So only software counts of which no two servers can share their data.
resource: deployments.apps
only_if: object.spec.replicas > 0 && $runs_sole_server && !has($pod.containers[0].command) && !$may_have_a_role_without_data
mistake: >-
  object.spec.strategy.type == 'RollingUpdate' && !(string(object.spec.strategy.rollingUpdate.maxSurge) in ['0', '0%'])
  && $pod.?volumes.orValue([]).exists(v, has(v.persistentVolumeClaim) && !v.persistentVolumeClaim.?readOnly.orValue(false)
    && $pod.containers[0].?volumeMounts.orValue([]).exists(m, m.name == v.name && !m.?readOnly.orValue(false)))
message: a rolling update starts a second server on the PVC while the first still runs
fix: for one replica use the strategy Recreate, for more a StatefulSet
