# Only for software that always decides by majority.
resource: statefulsets.apps
only_if: $runs_voter
mistake: object.spec.replicas in [2, 4, 6]
message: an even number of voters survives no more losses than one fewer
fix: run an odd number; add or remove the member as the manual of the software says
