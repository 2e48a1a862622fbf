# How long a stop takes is not in the object. These periods leave next to no time for it.
resource: statefulsets.apps
only_if: $keeps_data
mistake: >-
  $pod.terminationGracePeriodSeconds <= 5
  || $pod.containers[0].?lifecycle.?preStop.?sleep.?seconds.orValue(0) >= $pod.terminationGracePeriodSeconds
message: the grace period is 5 s or less, or the preStop hook sleeps through it, so members are killed before a clean stop
fix: raise terminationGracePeriodSeconds; preStop counts within it
