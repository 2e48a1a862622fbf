# What the kernel writes when it ends a process for its memory, and how people and tools name that.
software: the kernel
phrases:
- kind: memory-limit
  pattern: 'Memory cgroup out of memory|oom-kill:constraint=CONSTRAINT_MEMCG'
  meaning: 'the kernel killed a process, as its container reached its memory limit'
  advice: 'Raise the memory limit, or let the program take less of it: a heap or cache that is set to the whole limit leaves nothing for the rest (of Elasticsearch the heap may have half). Some databases need more at their start than later, while they replay their log'
  examples: ['Memory cgroup out of memory: Killed process 4711 (java) total-vm:5757296kB, anon-rss:5211280kB, file-rss:0kB, shmem-rss:0kB', 'oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=cri-1,mems_allowed=0,task=mongod,pid=4711,uid=999']
- kind: memory-limit
  pattern: '(?<!not )(?<!no )(?<!never )(?<!without )(?<!n.t )\bOOM[- ]?killed\b'
  vague: true
  meaning: 'it was killed, as its container reached its memory limit'
  advice: 'Raise the memory limit, or let the program take less of it. Some databases need more at their start than later, as Prometheus does while it replays its write-ahead log: then the limit has to be enough for that'
  examples: ['The pod restarts all the time, it is OOMKilled', 'last state: oom-killed']
- kind: no-room
  pattern: '(?<!cgroup )Out of memory: Kill(?:ed)? process \d+ \({name}\)|constraint=CONSTRAINT_NONE'
  meaning: 'the node itself has no memory left, so the kernel killed a process there ({name})'
  advice: 'See what its pods request and what they use: containers without a memory limit, or with a limit far above their request, can take more than the node has. Set both to what they need, or add nodes'
  command: 'kubectl top pods -A --sort-by=memory'
  examples: 'Out of memory: Killed process 4711 (mysqld) total-vm:9757296kB, anon-rss:8211280kB, file-rss:0kB, shmem-rss:0kB'
