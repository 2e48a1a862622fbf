# With OnDelete no update goes on by itself.
resource: statefulsets.apps
only_if: object.spec.replicas > 1 && object.spec.updateStrategy.type != 'OnDelete' && $keeps_data
mistake: >-
  !$pod.containers.exists(c, has(c.readinessProbe) || has(c.startupProbe))
  && !$pod.?initContainers.orValue([]).exists(c, has(c.readinessProbe))
  && size($pod.?readinessGates.orValue([])) == 0
message: without a readiness probe, updates do not wait for the members
fix: add a readiness probe that asks the member itself, not the quorum
