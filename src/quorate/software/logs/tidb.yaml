software: TiDB
servers: [tikv, tidb, pd]
phrases:
- kind: not-a-member
  pattern: 'duplicated store address: .*already registered by id:{name}'
  meaning: 'the store that had its address before is still registered, though its data is gone'
  advice: 'If the volume of the former store is really gone, remove that store by the id in the message (pd-ctl store delete, then remove-tombstone). The others then copy its regions'
  risk: 'see first that no region has lost the majority of its copies'
  examples: 'failed to start node: duplicated store address: id:5001 address:"tikv-1.tikv-peer:20160" , already registered by id:4 address:"tikv-1.tikv-peer:20160"'
- kind: other-cluster
  pattern: 'cluster ID mismatch, local {holder} != remote {name}'
  meaning: 'its data belongs to another cluster than the PD that it asks'
  advice: 'Let it ask the PD of its own cluster'
  risk: 'keep the volumes of both until you know which data counts'
  examples: 'cluster ID mismatch, local 6873224 != remote 6932117, you are trying to connect to another cluster, please reconnect to another PD'
- kind: too-many-files
  pattern: 'maximum number of open file descriptors is too small, got {value}, expect'
  meaning: 'it may open too few files'
  advice: 'Raise the limit of open files of the container runtime (LimitNOFILE) on its nodes; for a test set max-open-files of rocksdb and raftdb to 256 in its configuration'
  examples: 'the maximum number of open file descriptors is too small, got 1024, expect greater or equal to 82920'
- kind: no-leader
  pattern: 'Region is unavailable|PD server timeout|TiKV server timeout'
  meaning: 'part of the data has no leader: TiKV or PD lacks members, or does not answer in time'
  advice: 'Look whether all pods of PD and TiKV run, and read their logs before you restart any'
  examples: ['ERROR 9005 (HY000): Region is unavailable', 'ERROR 9001 (HY000): PD server timeout']
- kind: not-a-member
  pattern: 'duplicated store address'
  meaning: 'PD still knows an earlier store with this address, and this one starts without the data of that'
  advice: 'While the other stores have a majority of the copies: let PD give up the earlier one (pd-ctl store delete with its id), wait until it is Tombstone, and remove it (pd-ctl store remove-tombstone). Then this one is taken in'
  risk: 'if its old claim still exists, mount that instead'
  examples: '[FATAL] [server.rs:921] ["failed to start node: Other(\"[components/pd_client/src/util.rs:882]: duplicated store address: id:2"]'
