# Only for software whose members must join one by one. A command of the StatefulSet's own may be a script that waits.
resource: statefulsets.apps
only_if: object.spec.replicas > 1 && $runs_joiner && !has($pod.containers[0].command) && !has($pod.initContainers)
mistake: object.spec.podManagementPolicy == 'Parallel'
message: Parallel starts all pods at once, but this software must join one at a time
fix: for a new cluster use OrderedReady, or scale up one pod at a time
