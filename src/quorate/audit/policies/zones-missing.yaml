# An object does not show whether the cluster has zones, unless it names one. A StatefulSet for each zone has fewer than three voters.
resource: statefulsets.apps
only_if: object.spec.replicas > 2 && $runs_voter
mistake: $pod.?nodeSelector[?'topology.kubernetes.io/zone'].hasValue()
message: a nodeSelector pins all voting members to one zone
fix: if the cluster has three zones, use a topology spread constraint across them; existing volumes stay in their zone
