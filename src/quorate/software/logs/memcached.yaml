software: Memcached
servers: [memcached]
phrases:
- kind: full
  pattern: 'SERVER_ERROR (?:out of memory|Out of memory) '
  meaning: 'Memcached has no room for a new entry of this size'
  advice: 'Give it more memory by its option -m, and its container a limit well above that. Its entries are only a copy: nothing is lost'
  examples: 'SERVER_ERROR out of memory storing object'
- kind: too-large
  pattern: 'SERVER_ERROR object too large for cache'
  meaning: 'an entry is larger than Memcached takes'
  advice: 'Store less in one entry, or raise the limit of 1 MB by its option -I'
  examples: 'SERVER_ERROR object too large for cache'
- kind: invalid-setting
  pattern: "can't run as root without the -u switch"
  meaning: 'it does not run as root unless it is told for which user'
  advice: 'Run it as another user (runAsUser), or add the option -u'
  examples: "can't run as root without the -u switch"
- kind: invalid-setting
  pattern: 'Item max size cannot be (?:less than|more than)'
  meaning: 'the largest item (-I) is not a size that Memcached takes'
  advice: 'Give -I a size from 1k to 1024m, such as -I 8m, at most half of the memory (-m)'
  examples: 'Item max size cannot be less than 1024 bytes.'
- kind: unresolved
  pattern: 'failed to listen on one of interface\(s\) {host}: Invalid argument'
  examples: 'failed to listen on one of interface(s) memcached-0.mc: Invalid argument'
