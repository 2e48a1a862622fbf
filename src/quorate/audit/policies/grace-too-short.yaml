# The object does not show how long a shutdown takes. These periods leave almost no time for it.
resource: statefulsets.apps
only_if: $keeps_data
mistake: >-
  $pod.terminationGracePeriodSeconds <= 5
  || $pod.containers[0].?lifecycle.?preStop.?sleep.?seconds.orValue(0) >= $pod.terminationGracePeriodSeconds
message: the grace period is 5s or less, or the preStop hook sleeps through it, so pods are killed before a clean shutdown
fix: raise terminationGracePeriodSeconds; it includes the preStop hook
