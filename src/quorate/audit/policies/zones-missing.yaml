# An object does not tell whether the cluster has zones, unless it names one. A set for each zone has fewer than three voters.
resource: statefulsets.apps
only_if: object.spec.replicas > 2 && $runs_voter
mistake: $pod.?nodeSelector[?'topology.kubernetes.io/zone'].hasValue()
message: a nodeSelector ties all voters to one zone
fix: if the cluster has three zones, use a spread constraint over them; volumes that exist stay in their zone
