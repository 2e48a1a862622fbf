# Only a StatefulSet without any rule is reported: how much a rule keeps apart depends on the nodes.
resource: statefulsets.apps
only_if: object.spec.replicas > 1 && $keeps_data
mistake: >-
  size($placement_rules) == 0
  && !$pod.?affinity.?podAffinity.hasValue() && !has($pod.nodeName)
  && !$pod.?nodeSelector[?'kubernetes.io/hostname'].hasValue()
  && !$pod.?hostNetwork.orValue(false)
  && !$pod.containers.exists(c, c.?ports.orValue([]).exists(p, p.?hostPort.orValue(0) > 0))
message: no anti-affinity keeps the pods on different nodes
fix: add required pod anti-affinity with the topologyKey kubernetes.io/hostname
