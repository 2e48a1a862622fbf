# Only for software that always decides by majority.
resource: statefulsets.apps
only_if: $runs_voter
mistake: object.spec.replicas in [2, 4, 6]
message: an even number of voting members tolerates no more failures than one member fewer
fix: run an odd number; follow the software's documentation to add or remove a member
