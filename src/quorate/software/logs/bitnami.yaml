# What the start scripts in images of Bitnami say, whatever server they start.
software: an image of Bitnami
phrases:
- kind: not-permitted
  pattern: '(?P<file>/opt/bitnami/[^\s''":,()]+).{0,20}: (?:Permission denied|Operation not permitted)'
  meaning: 'it may not write where its image keeps settings and scratch files ({file}): there only user 1001 and group 0 may'
  advice: 'Run it with runAsUser 1001 and runAsGroup 0 (charts of 2024 and later: 1001, with an emptyDir at that place), as the values of its chart say, and mount no ConfigMap over the folder. fsGroup does not help here'
  examples: ["cannot create /opt/bitnami/store/conf/store.conf: Permission denied", "mkdir: cannot create directory '/opt/bitnami/store/tmp': Permission denied"]
- kind: too-slow
  pattern: 'timeout reached before the port went into state "?inuse'
  meaning: 'its start script has started the server in the background, and that has not opened its port in time'
  advice: 'Give it more CPU and a faster volume. If it is not slow: its own messages say what is wrong, which images of Bitnami show with BITNAMI_DEBUG=true'
  examples: 'timeout reached before the port went into state "inuse"'
