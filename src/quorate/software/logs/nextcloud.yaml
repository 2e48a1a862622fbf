software: Nextcloud
servers: [nextcloud]
phrases:
- kind: too-open
  pattern: 'Your data directory is readable by other (?:users|people)'
  meaning: 'other users may read the folder with the files of Nextcloud, so it refuses to work'
  advice: 'Give the folder the mode 0770 and the owner www-data. On volumes that cannot keep modes (NFS, SMB, hostPath of Windows) set check_data_directory_permissions to false in config.php'
  examples: 'Your data directory is readable by other users. Please change the permissions to 0770 so that the directory cannot be listed by other users.'
- kind: unfinished
  pattern: 'Another process is initializing Nextcloud\. Waiting'
  meaning: 'Nextcloud waits for a start that was cut off, or for another pod that copies its files'
  advice: 'If no other pod of it is starting, remove the file nextcloud-init-sync.lock from its volume. Give the first start and upgrades more time: a startup probe with many tries'
  examples: 'Another process is initializing Nextcloud. Waiting 10 seconds...'
- kind: invalid-setting
  pattern: 'Config file has leading content, please remove everything before "<\?php" in {file}'
  meaning: 'something stands before <?php in a configuration file of Nextcloud, often an empty line'
  advice: 'Let the file begin with <?php, where it is written: nextcloud.configs of the chart, or the volume'
  examples: 'Config file has leading content, please remove everything before "<?php" in config.php'
- kind: harmless
  pattern: 'AH00558: \S+ Could not reliably determine the server''s fully qualified domain name'
  meaning: 'Apache says this at each start, and runs well with it'
  examples: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name, using 10.244.1.7. Set the 'ServerName' directive globally to suppress this message"
