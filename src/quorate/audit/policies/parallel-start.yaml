# Only for software whose members must join one by one. A command of the set's own may be a script that waits.
resource: statefulsets.apps
only_if: object.spec.replicas > 1 && $runs_joiner && !has($pod.containers[0].command) && !has($pod.initContainers)
mistake: object.spec.podManagementPolicy == 'Parallel'
message: Parallel starts all members at once, but those of this software must join one by one
fix: for a new group use OrderedReady, or add members one at a time
