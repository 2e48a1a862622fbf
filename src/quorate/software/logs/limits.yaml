# What the API server answers who may not create a pod as it is: operators and runners log it, and record no event.
software: Kubernetes
phrases:
- kind: not-applied
  pattern: 'is forbidden: failed quota: {name}: must specify (?P<value>[\w.,/:-]+)'
  meaning: 'the quota of the namespace ({name}) takes no pod without requests and limits ({value}), and this one has none'
  advice: 'Give the namespace a LimitRange with default and defaultRequest, which fills them in, or set resources where the pod is made: in the custom resource or in the values of the chart'
  command: 'kubectl describe quota,limits -n <namespace>'
  examples: 'Could not create bootstrap pod: pods "cache-0" is forbidden: failed quota: compute: must specify limits.cpu,limits.memory,requests.cpu,requests.memory'
- kind: not-applied
  pattern: 'is forbidden: exceeded quota: {name}, requested: (?P<value>[^\s]+), used: (?P<holder>[^\s]+), limited: (?P<expected>[^\s"'']+)'
  meaning: 'the quota of the namespace ({name}) has no room for this ({value})'
  advice: 'Remove what nobody needs any more, lower the requests, or raise the quota if the cluster has room'
  command: 'kubectl describe quota {name} -n <namespace>'
  examples: 'pods "run-7" is forbidden: exceeded quota: compute, requested: limits.cpu=1, used: limits.cpu=6, limited: limits.cpu=6'
- kind: not-applied
  pattern: '(?P<value>(?:maximum|minimum) [\w.-]+ usage per (?:Container|Pod) is [\w.]+, but (?:limit|request) is \w+(?:\.\d+)?)'
  meaning: 'a LimitRange of the namespace does not allow this size ({value})'
  advice: 'Set resources of the pod within these bounds, or change the LimitRange'
  command: 'kubectl describe limits -n <namespace>'
  examples: 'pods "build-1" is forbidden: maximum memory usage per Container is 4Gi, but limit is 8Gi'
