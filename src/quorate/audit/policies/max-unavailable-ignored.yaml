# The server drops the field before it asks any policy. What kubectl apply has sent is still in its annotation, with sorted keys.
resource: statefulsets.apps
only_if: object.spec.replicas > 1
mistake: >-
  !object.spec.updateStrategy.?rollingUpdate.?maxUnavailable.hasValue()
  && object.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')
  .matches('"updateStrategy":[{]"rollingUpdate":[{]"maxUnavailable":([2-9]|1[0-9]|")')
message: this API server drops maxUnavailable, and updates replace one pod at a time
fix: remove the field
