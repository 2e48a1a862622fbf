# What redis-cli printed for each command in test_queries_actions.py, in order. Recorded from Redis 8.8.0 on loopback:
# a primary with min-replicas-to-write 1, a replica and three Sentinels. Before `forget`, a replica was added and a Sentinel killed.
"act":
- "# Server\r\nredis_version:8.8.0\r\nredis_git_sha1:46690297\r\nredis_git_dirty:0\r\nredis_build_id:4f2889831c03d3fb\r\nredis_mode:standalone\r\
  \nos:Linux 7.3.0-fc-v793 x86_64\r\narch_bits:64\r\nmonotonic_clock:POSIX clock_gettime\r\nmultiplexing_api:epoll\r\natomicvar_api:c11-builtin\r\
  \ngcc_version:14.3.0\r\nprocess_id:13162\r\nprocess_supervised:no\r\nrun_id:5cdcc4d6da7f267c2ea8a3a2e3a73f9cc66632e0\r\ntcp_port:7601\r\
  \nserver_time_usec:1798460439379245\r\nuptime_in_seconds:25\r\nuptime_in_days:0\r\nhz:10\r\nconfigured_hz:10\r\nlru_clock:3298327\r\
  \nexecutable:/tmp/redis-ug_qaf7b/redis-server\r\nconfig_file:/tmp/redis-ug_qaf7b/conf\r\nio_threads_active:0\r\nlistener0:name=tcp,bind=127.0.0.1,port=7601\r\
  \n"
- "id=10 addr=127.0.0.1:44140 laddr=127.0.0.1:7601 fd=16 name=sentinel-c8df83c6-cmd age=20 idle=1 flags=N db=0 sub=0 psub=0 ssub=0 multi=-1\
  \ watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=7 obl=0 oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=2304 events=r\
  \ cmd=ping user=default redir=-1 resp=2 lib-name= lib-ver= io-thread=0 tot-net-in=1503 tot-net-out=13355 tot-cmds=31 read-events=29\
  \ avg-pipeline-len-sum=31 avg-pipeline-len-cnt=29\nid=11 addr=127.0.0.1:44148 laddr=127.0.0.1:7601 fd=17 name=sentinel-c8df83c6-pubsub\
  \ age=20 idle=1 flags=P db=0 sub=1 psub=0 ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=128 obl=0\
  \ oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=2360 events=r cmd=subscribe user=default redir=-1 resp=2 lib-name= lib-ver= io-thread=0\
  \ tot-net-in=104 tot-net-out=3509 tot-cmds=2 read-events=1 avg-pipeline-len-sum=2 avg-pipeline-len-cnt=1\nid=4 addr=127.0.0.1:59540\
  \ laddr=127.0.0.1:7601 fd=11 name= age=25 idle=1 flags=S db=0 sub=0 psub=0 ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0\
  \ rbs=1024 rbp=0 obl=0 oll=1 omem=20504 omem-shared=0 omem-unshared=0 tot-mem=22808 events=r cmd=replconf user=default redir=-1 resp=2\
  \ lib-name= lib-ver= io-thread=0 tot-net-in=1011 tot-net-out=3496 tot-cmds=27 read-events=27 avg-pipeline-len-sum=27 avg-pipeline-len-cnt=27\n\
  id=6 addr=127.0.0.1:44094 laddr=127.0.0.1:7601 fd=12 name=sentinel-c1c2f5dc-cmd age=20 idle=0 flags=N db=0 sub=0 psub=0 ssub=0 multi=-1\
  \ watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=7 obl=0 oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=2304 events=r\
  \ cmd=ping user=default redir=-1 resp=2 lib-name= lib-ver= io-thread=0 tot-net-in=1517 tot-net-out=13351 tot-cmds=32 read-events=29\
  \ avg-pipeline-len-sum=32 avg-pipeline-len-cnt=29\nid=7 addr=127.0.0.1:44104 laddr=127.0.0.1:7601 fd=13 name=sentinel-c1c2f5dc-pubsub\
  \ age=20 idle=1 flags=P db=0 sub=1 psub=0 ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=128 obl=0\
  \ oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=2360 events=r cmd=subscribe user=default redir=-1 resp=2 lib-name= lib-ver= io-thread=0\
  \ tot-net-in=104 tot-net-out=3509 tot-cmds=2 read-events=1 avg-pipeline-len-sum=2 avg-pipeline-len-cnt=1\nid=8 addr=127.0.0.1:44116\
  \ laddr=127.0.0.1:7601 fd=14 name=sentinel-4a45e402-cmd age=20 idle=1 flags=N db=0 sub=0 psub=0 ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0\
  \ argv-mem=0 multi-mem=0 rbs=1024 rbp=7 obl=0 oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=2304 events=r cmd=ping user=default\
  \ redir=-1 resp=2 lib-name= lib-ver= io-thread=0 tot-net-in=1503 tot-net-out=13353 tot-cmds=31 read-events=29 avg-pipeline-len-sum=31\
  \ avg-pipeline-len-cnt=29\nid=9 addr=127.0.0.1:44126 laddr=127.0.0.1:7601 fd=15 name=sentinel-4a45e402-pubsub age=20 idle=1 flags=P\
  \ db=0 sub=1 psub=0 ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=128 obl=0 oll=0 omem=0 omem-shared=0\
  \ omem-unshared=0 tot-mem=2360 events=r cmd=subscribe user=default redir=-1 resp=2 lib-name= lib-ver= io-thread=0 tot-net-in=104 tot-net-out=3509\
  \ tot-cmds=2 read-events=1 avg-pipeline-len-sum=2 avg-pipeline-len-cnt=1\nid=15 addr=127.0.0.1:32940 laddr=127.0.0.1:7601 fd=18 name=\
  \ age=0 idle=0 flags=N db=0 sub=0 psub=0 ssub=0 multi=-1 watch=0 qbuf=26 qbuf-free=20448 argv-mem=10 multi-mem=0 rbs=16384 rbp=16384\
  \ obl=0 oll=0 omem=0 omem-shared=0 omem-unshared=0 tot-mem=38170 events=r cmd=client|list user=default redir=-1 resp=2 lib-name= lib-ver=\
  \ io-thread=0 tot-net-in=26 tot-net-out=0 tot-cmds=0 read-events=1 avg-pipeline-len-sum=1 avg-pipeline-len-cnt=1\n"
- "name\nmain\nip\n127.0.0.1\nport\n7601\nrunid\n5cdcc4d6da7f267c2ea8a3a2e3a73f9cc66632e0\nflags\nmaster\nlink-pending-commands\n0\n\
  link-refcount\n1\nlast-ping-sent\n0\nlast-ok-ping-reply\n281\nlast-ping-reply\n281\ndown-after-milliseconds\n30000\ninfo-refresh\n\
  37\nrole-reported\nmaster\nrole-reported-time\n20246\nconfig-epoch\n0\nnum-slaves\n1\nnum-other-sentinels\n2\nquorum\n2\nfailover-timeout\n\
  180000\nparallel-syncs\n1\n"
- "127.0.0.1\n7601\n"
- "name\n127.0.0.1:7602\nip\n127.0.0.1\nport\n7602\nrunid\n0c0ed493e566222402bf9ba4d1658b02d2963169\nflags\nslave\nlink-pending-commands\n\
  1\nlink-refcount\n1\nlast-ping-sent\n0\nlast-ok-ping-reply\n301\nlast-ping-reply\n301\ndown-after-milliseconds\n30000\ninfo-refresh\n\
  223\nrole-reported\nslave\nrole-reported-time\n20470\nmaster-link-down-time\n0\nmaster-link-status\nok\nmaster-host\n127.0.0.1\nmaster-port\n\
  7601\nslave-priority\n100\nslave-repl-offset\n3479\nreplica-announced\n1\n"
- "# Replication\r\nrole:master\r\nconnected_slaves:1\r\nmin_slaves_good_slaves:1\r\nslave0:ip=127.0.0.1,port=7602,state=online,offset=3479,lag=1,io-thread=0\r\
  \nmaster_failover_state:no-failover\r\nmaster_replid:c27ed0734bc919c1224bef148f47aa84c1f84f51\r\nmaster_replid2:0000000000000000000000000000000000000000\r\
  \nmaster_repl_offset:3863\r\nsecond_repl_offset:-1\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\nrepl_backlog_first_byte_offset:1\r\
  \nrepl_backlog_histlen:3863\r\n"
- "# Replication\r\nrole:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:7601\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:0\r\
  \nmaster_sync_in_progress:0\r\nslave_read_repl_offset:3863\r\nslave_repl_offset:3863\r\nreplica_full_sync_buffer_size:0\r\nreplica_full_sync_buffer_peak:0\r\
  \nmaster_current_sync_attempts:1\r\nmaster_total_sync_attempts:1\r\nmaster_link_up_since_seconds:26\r\nmaster_client_io_thread:0\r\
  \ntotal_disconnect_time_sec:0\r\nslave_priority:100\r\nslave_read_only:1\r\nreplica_announced:1\r\nconnected_slaves:0\r\nmaster_failover_state:no-failover\r\
  \nmaster_replid:c27ed0734bc919c1224bef148f47aa84c1f84f51\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:3863\r\
  \nsecond_repl_offset:-1\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\nrepl_backlog_first_byte_offset:1\r\nrepl_backlog_histlen:3863\r\
  \n"
- "INFO-PERIOD\n10000\nPING-PERIOD\n1000\nASK-PERIOD\n1000\nPUBLISH-PERIOD\n2000\nDEFAULT-DOWN-AFTER\n30000\nDEFAULT-FAILOVER-TIMEOUT\n\
  180000\nTILT-TRIGGER\n2000\nTILT-PERIOD\n30000\nSLAVE-RECONF-TIMEOUT\n10000\nMIN-LINK-RECONNECT-PERIOD\n15000\nELECTION-TIMEOUT\n\
  10000\nSCRIPT-MAX-RUNTIME\n60000\nSCRIPT-RETRY-DELAY\n30000\n"
- "OK\nOK\n"
- "INFO-PERIOD\n10000\nPING-PERIOD\n1000\nASK-PERIOD\n1000\nPUBLISH-PERIOD\n2000\nDEFAULT-DOWN-AFTER\n30000\nDEFAULT-FAILOVER-TIMEOUT\n\
  180000\nTILT-TRIGGER\n2000\nTILT-PERIOD\n30000\nSLAVE-RECONF-TIMEOUT\n10000\nMIN-LINK-RECONNECT-PERIOD\n15000\nELECTION-TIMEOUT\n\
  10000\nSCRIPT-MAX-RUNTIME\n60000\nSCRIPT-RETRY-DELAY\n30000\n"
- "OK\n# Replication\r\nrole:master\r\nconnected_slaves:1\r\nmin_slaves_good_slaves:1\r\nslave0:ip=127.0.0.1,port=7602,state=online,offset=3863,lag=0,io-thread=0\r\
  \nmaster_failover_state:no-failover\r\nmaster_replid:c27ed0734bc919c1224bef148f47aa84c1f84f51\r\nmaster_replid2:0000000000000000000000000000000000000000\r\
  \nmaster_repl_offset:3863\r\nsecond_repl_offset:-1\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\nrepl_backlog_first_byte_offset:1\r\
  \nrepl_backlog_histlen:3863\r\n"
- "# Replication\r\nrole:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:7601\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:2\r\
  \nmaster_sync_in_progress:0\r\nslave_read_repl_offset:3863\r\nslave_repl_offset:3863\r\nreplica_full_sync_buffer_size:0\r\nreplica_full_sync_buffer_peak:0\r\
  \nmaster_current_sync_attempts:1\r\nmaster_total_sync_attempts:1\r\nmaster_link_up_since_seconds:28\r\nmaster_client_io_thread:0\r\
  \ntotal_disconnect_time_sec:0\r\nslave_priority:100\r\nslave_read_only:1\r\nreplica_announced:1\r\nconnected_slaves:0\r\nmaster_failover_state:no-failover\r\
  \nmaster_replid:c27ed0734bc919c1224bef148f47aa84c1f84f51\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:3863\r\
  \nsecond_repl_offset:-1\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\nrepl_backlog_first_byte_offset:1\r\nrepl_backlog_histlen:3863\r\
  \n"
- "OK\n"
- "127.0.0.1\n7601\n"
- "127.0.0.1\n7602\n"
- "OK\n"
- "3\nOK\nOK\n"
"check":
- "PONG\n# Server\r\nredis_version:8.8.0\r\nredis_git_sha1:46690297\r\nredis_git_dirty:0\r\nredis_build_id:4f2889831c03d3fb\r\nredis_mode:standalone\r\
  \nos:Linux 7.3.0-fc-v793 x86_64\r\narch_bits:64\r\nmonotonic_clock:POSIX clock_gettime\r\nmultiplexing_api:epoll\r\natomicvar_api:c11-builtin\r\
  \ngcc_version:14.3.0\r\nprocess_id:13162\r\nprocess_supervised:no\r\nrun_id:5cdcc4d6da7f267c2ea8a3a2e3a73f9cc66632e0\r\ntcp_port:7601\r\
  \nserver_time_usec:1798460438039131\r\nuptime_in_seconds:24\r\nuptime_in_days:0\r\nhz:10\r\nconfigured_hz:10\r\nlru_clock:3298326\r\
  \nexecutable:/tmp/redis-ug_qaf7b/redis-server\r\nconfig_file:/tmp/redis-ug_qaf7b/conf\r\nio_threads_active:0\r\nlistener0:name=tcp,bind=127.0.0.1,port=7601\r\
  \n\r\n# Clients\r\nconnected_clients:7\r\ncluster_connections:0\r\nmaxclients:10000\r\nclient_recent_max_input_buffer:0\r\nclient_recent_max_output_buffer:20504\r\
  \nblocked_clients:0\r\ntracking_clients:0\r\npubsub_clients:3\r\nwatching_clients:0\r\nclients_in_timeout_table:0\r\nactive_clients:3\r\
  \ntotal_watched_keys:0\r\ntotal_blocking_keys:0\r\ntotal_blocking_keys_on_nokey:0\r\n\r\n# Memory\r\nused_memory:966032\r\nused_memory_human:943.39K\r\
  \nused_memory_rss:13787136\r\nused_memory_rss_human:13.15M\r\nused_memory_peak:967640\r\nused_memory_peak_human:944.96K\r\nused_memory_peak_time:1798460429\r\
  \nused_memory_peak_perc:99.83%\r\nused_memory_overhead:812596\r\nused_memory_startup:710320\r\nused_memory_dataset:153436\r\nused_memory_dataset_perc:60.00%\r\
  \nallocator_allocated:4842176\r\nallocator_active:4870144\r\nallocator_resident:7733248\r\nallocator_muzzy:0\r\ntotal_system_memory:25273540608\r\
  \ntotal_system_memory_human:23.54G\r\nused_memory_lua:32768\r\nused_memory_vm_eval:32768\r\nused_memory_lua_human:32.00K\r\nused_memory_scripts_eval:0\r\
  \nnumber_of_cached_scripts:0\r\nnumber_of_functions:0\r\nnumber_of_libraries:0\r\nused_memory_vm_functions:34816\r\nused_memory_vm_total:67584\r\
  \nused_memory_vm_total_human:66.00K\r\nused_memory_functions:192\r\nused_memory_scripts:192\r\nused_memory_scripts_human:192B\r\n\
  maxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nallocator_frag_ratio:1.00\r\nallocator_frag_bytes:12032\r\nallocator_rss_ratio:1.59\r\
  \nallocator_rss_bytes:2863104\r\nrss_overhead_ratio:1.78\r\nrss_overhead_bytes:6053888\r\nmem_fragmentation_ratio:14.30\r\nmem_fragmentation_bytes:12822920\r\
  \nmem_not_counted_for_evict:0\r\nmem_replication_backlog:20508\r\nmem_total_replication_buffers:20504\r\nmem_replica_full_sync_buffer:0\r\
  \nmem_clients_slaves:0\r\nmem_clients_normal:13992\r\nmem_clients_normal_shared:0\r\nmem_clients_normal_unshared:0\r\nmem_cluster_slot_migration_output_buffer:0\r\
  \nmem_cluster_slot_migration_input_buffer:0\r\nmem_cluster_slot_migration_input_buffer_peak:0\r\nmem_cluster_links:0\r\nmem_aof_buffer:0\r\
  \nmem_allocator:jemalloc-5.3.0\r\nmem_overhead_db_hashtable_rehashing:0\r\nactive_defrag_running:0\r\nlazyfree_pending_objects:0\r\
  \nlazyfreed_objects:0\r\n\r\n# Persistence\r\nloading:0\r\nasync_loading:0\r\ncurrent_cow_peak:0\r\ncurrent_cow_size:0\r\ncurrent_cow_size_age:0\r\
  \ncurrent_fork_perc:0.00\r\ncurrent_save_keys_processed:0\r\ncurrent_save_keys_total:0\r\nrdb_changes_since_last_save:0\r\nrdb_bgsave_in_progress:0\r\
  \nrdb_last_save_time:1798460414\r\nrdb_last_bgsave_status:ok\r\nrdb_last_bgsave_time_sec:0\r\nrdb_current_bgsave_time_sec:-1\r\nrdb_saves:0\r\
  \nrdb_saves_consecutive_failures:0\r\nrdb_last_cow_size:471040\r\nrdb_last_load_keys_expired:0\r\nrdb_last_load_keys_loaded:0\r\n\
  aof_enabled:0\r\naof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0\r\naof_last_rewrite_time_sec:-1\r\naof_current_rewrite_time_sec:-1\r\
  \naof_last_bgrewrite_status:ok\r\naof_rewrites:0\r\naof_rewrites_consecutive_failures:0\r\naof_last_write_status:ok\r\naof_last_cow_size:0\r\
  \nmodule_fork_in_progress:0\r\nmodule_fork_last_cow_size:0\r\n\r\n# Threads\r\nio_thread_0:clients=8,reads=115,writes=189\r\n\r\n\
  # Stats\r\ntotal_connections_received:9\r\ntotal_commands_processed:123\r\ninstantaneous_ops_per_sec:4\r\ntotal_net_input_bytes:5701\r\
  \ntotal_net_output_bytes:53034\r\ntotal_net_repl_input_bytes:0\r\ntotal_net_repl_output_bytes:3223\r\ninstantaneous_input_kbps:0.14\r\
  \ninstantaneous_output_kbps:0.31\r\ninstantaneous_input_repl_kbps:0.00\r\ninstantaneous_output_repl_kbps:0.07\r\nrejected_connections:0\r\
  \nsync_full:1\r\nsync_partial_ok:0\r\nsync_partial_err:0\r\nexpired_subkeys:0\r\nexpired_subkeys_active:0\r\nexpired_keys:0\r\nexpired_keys_active:0\r\
  \nexpired_stale_perc:0.00\r\nexpired_time_cap_reached_count:0\r\nexpire_cycle_cpu_milliseconds:1\r\nevicted_keys:0\r\nevicted_clients:0\r\
  \nevicted_scripts:0\r\ntotal_eviction_exceeded_time:0\r\ncurrent_eviction_exceeded_time:0\r\nkeyspace_hits:0\r\nkeyspace_misses:0\r\
  \npubsub_channels:1\r\npubsub_patterns:0\r\npubsubshard_channels:0\r\nlatest_fork_usec:1833\r\ntotal_forks:1\r\nmigrate_cached_sockets:0\r\
  \nslave_expires_tracked_keys:0\r\nactive_defrag_hits:0\r\nactive_defrag_misses:0\r\nactive_defrag_key_hits:0\r\nactive_defrag_key_misses:0\r\
  \ntotal_active_defrag_time:0\r\ncurrent_active_defrag_time:0\r\ntracking_total_keys:0\r\ntracking_total_items:0\r\ntracking_total_prefixes:0\r\
  \nunexpected_error_replies:0\r\ntotal_error_replies:0\r\ndump_payload_sanitizations:0\r\ntotal_reads_processed:115\r\ntotal_writes_processed:189\r\
  \nio_threaded_reads_processed:0\r\nio_threaded_writes_processed:0\r\nio_threaded_total_prefetch_batches:0\r\nio_threaded_total_prefetch_entries:0\r\
  \nclient_query_buffer_limit_disconnections:0\r\nclient_output_buffer_limit_disconnections:0\r\nreply_buffer_shrinks:10\r\nreply_buffer_expands:3\r\
  \neventloop_cycles:323\r\neventloop_duration_sum:146271\r\neventloop_duration_cmd_sum:5174\r\ninstantaneous_eventloop_cycles_per_sec:12\r\
  \ninstantaneous_eventloop_duration_usec:403\r\neventloop_cycles_with_clients_processing:108\r\ntotal_client_processing_events:114\r\
  \navg_pipeline_length_sum:124\r\navg_pipeline_length_cnt:114\r\navg_pipeline_length:1.09\r\nslowlog_commands_count:0\r\nslowlog_commands_time_ms_max:0.00\r\
  \nslowlog_commands_time_ms_sum:0.00\r\nacl_access_denied_auth:0\r\nacl_access_denied_cmd:0\r\nacl_access_denied_key:0\r\nacl_access_denied_channel:0\r\
  \nacl_access_denied_tls_cert:0\r\n\r\n# Replication\r\nrole:master\r\nconnected_slaves:1\r\nmin_slaves_good_slaves:1\r\nslave0:ip=127.0.0.1,port=7602,state=online,offset=3095,lag=1,io-thread=0\r\
  \nmaster_failover_state:no-failover\r\nmaster_replid:c27ed0734bc919c1224bef148f47aa84c1f84f51\r\nmaster_replid2:0000000000000000000000000000000000000000\r\
  \nmaster_repl_offset:3223\r\nsecond_repl_offset:-1\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\nrepl_backlog_first_byte_offset:1\r\
  \nrepl_backlog_histlen:3223\r\n\r\n# CPU\r\nused_cpu_sys:0.024015\r\nused_cpu_user:0.050328\r\nused_cpu_sys_children:0.000000\r\n\
  used_cpu_user_children:0.002000\r\nused_cpu_sys_main_thread:0.021234\r\nused_cpu_user_main_thread:0.052973\r\n\r\n# Hotkeys\r\n\r\n\
  # Modules\r\nmodule:name=vectorset,ver=1,api=1,filters=0,usedby=[],using=[],options=[handle-io-errors|handle-repl-async-load]\r\n\r\
  \n# Errorstats\r\n\r\n# Cluster\r\ncluster_enabled:0\r\n\r\n# Keyspace\r\n\r\n# Keysizes\r\n"
- "min-slaves-to-write\n1\n"
"forget":
- "# Sentinel\r\nsentinel_masters:1\r\nsentinel_tilt:0\r\nsentinel_tilt_since_seconds:-1\r\nsentinel_total_tilt:0\r\nsentinel_running_scripts:0\r\
  \nsentinel_scripts_queue_length:0\r\nsentinel_simulate_failure_flags:0\r\nmaster0:name=main,status=ok,address=127.0.0.1:7602,slaves=2,sentinels=3\r\
  \n"
- "1\n"
- "# Sentinel\r\nsentinel_masters:1\r\nsentinel_tilt:0\r\nsentinel_tilt_since_seconds:-1\r\nsentinel_total_tilt:0\r\nsentinel_running_scripts:0\r\
  \nsentinel_scripts_queue_length:0\r\nsentinel_simulate_failure_flags:0\r\nmaster0:name=main,status=ok,address=127.0.0.1:7602,slaves=0,sentinels=1\r\
  \n"
- "# Sentinel\r\nsentinel_masters:1\r\nsentinel_tilt:0\r\nsentinel_tilt_since_seconds:-1\r\nsentinel_total_tilt:0\r\nsentinel_running_scripts:0\r\
  \nsentinel_scripts_queue_length:0\r\nsentinel_simulate_failure_flags:0\r\nmaster0:name=main,status=ok,address=127.0.0.1:7602,slaves=2,sentinels=2\r\
  \n"
