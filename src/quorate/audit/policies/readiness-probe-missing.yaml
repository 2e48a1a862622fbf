# With OnDelete there is no automatic rolling update.
resource: statefulsets.apps
only_if: object.spec.replicas > 1 && object.spec.updateStrategy.type != 'OnDelete' && $keeps_data
mistake: >-
  !$pod.containers.exists(c, has(c.readinessProbe) || has(c.startupProbe))
  && !$pod.?initContainers.orValue([]).exists(c, has(c.readinessProbe))
  && size($pod.?readinessGates.orValue([])) == 0
message: there is no readiness probe, so a rolling update does not wait for each pod
fix: add a readiness probe that checks the pod itself, not the quorum
