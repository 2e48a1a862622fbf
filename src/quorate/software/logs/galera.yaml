# What the replication of Galera says: MariaDB Galera and Percona XtraDB Cluster.
software: MySQL
servers: [mysql, mariadb, percona]
phrases:
- kind: no-leader
  pattern: 'Failed to open (?:backend connection|channel ''{name}'' at ''gcomm://[^'']*'')|gcs connect failed|no nodes coming from prim view, prim not possible'
  meaning: 'it reaches no other member of the Galera cluster that is at work'
  advice: 'If others run: let ports 4567, 4568 and 4444 through between them, and compare the names in wsrep_cluster_address. If all were stopped: look in grastate.dat of each volume for the highest seqno, and let only that member found the cluster again; operators do so by themselves (spec.galera.recovery, or the full cluster crash of Percona)'
  risk: 'founded by any other member, the cluster loses the newest writes'
  examples: ["[ERROR] WSREP: gcs/src/gcs.cpp:gcs_open():1658: Failed to open channel 'galera' at 'gcomm://db-0.db,db-1.db': -110 (Connection timed out)", '[Warning] WSREP: no nodes coming from prim view, prim not possible']
- kind: copy-failed
  pattern: 'impossible to select State Transfer donor'
  over: 'Shifting JOINER -> JOINED|Synchronized with group'
  meaning: 'no member is free to give a new one its data: all others are still joining, or give it to another one'
  advice: 'Let the members start one after the other (podManagementPolicy: OrderedReady). It is tried again by itself'
  examples: "[Warning] WSREP: Member 1.0 (db-1) requested state transfer from '*any*', but it is impossible to select State Transfer donor: Resource temporarily unavailable"
- kind: copy-failed
  pattern: 'Possible timeout in rece\w*ing first data from donor|xtrabackup_checkpoints missing, failed \S+/SST on donor|State transfer request failed unrecoverably|state transfer but the state request failed|Failed to read .ready <addr>. from: wsrep_sst_'
  over: 'Synchronized with group'
  meaning: 'the new member gets no data from another one'
  advice: 'Read the log of the donor, which this member names, at the same time: the password of the user for the copy, a full disk, or port 4444 that is closed between them'
  examples: ['WSREP_SST: [ERROR] Possible timeout in receving first data from donor in gtid stage', 'WSREP_SST: [ERROR] xtrabackup_checkpoints missing, failed innobackupex/SST on donor']
- kind: left-behind
  pattern: 'Node consistency compromi[sz]ed|Inconsistent by consensus|Inconsistency detected:'
  meaning: 'the data of this member differs from that of the others, so it has left the cluster'
  advice: 'Find out what was written to it alone, such as tables without a primary key or with SET wsrep_on=OFF'
  steps:
    rebuild: 'Let it copy all data again: stop this member, and start it with an empty data directory while the others run'
  risk: 'only do so while another member is synced'
  examples: ['[ERROR] WSREP: Node consistency compromized, leaving cluster...', '[ERROR] WSREP: Inconsistency detected: Inconsistent by consensus on 7c1e:42']
- kind: harmless
  pattern: 'Failed to prepare for incremental state transfer|Gap in state sequence\. Need state transfer|access file\(\S*gvwstate\.dat\) failed'
  meaning: 'a member that was away for longer gets all data anew instead of the latest changes only'
  examples: ['[Warning] WSREP: Failed to prepare for incremental state transfer: Local state UUID (00000000) does not match group state UUID (7c1e): 1', '[Warning] WSREP: Gap in state sequence. Need state transfer.']
- kind: invalid-setting
  routine: true
  pattern: 'handshake failed, my group: ''{name}'', peer group: ''{holder}'''
  meaning: 'a member of another Galera cluster ({holder}) tries to join this one ({name})'
  advice: 'Give all members of one cluster the same wsrep_cluster_name. If they are two clusters, correct the addresses in wsrep_cluster_address of the other one'
  examples: "[Note] WSREP: handshake failed, my group: 'shop', peer group: 'test'"
- kind: left-behind
  pattern: 'Local state seqno \(\d+\) is greater than group seqno'
  over: 'Synchronized with group'
  ahead: true
  meaning: 'it has newer data than the cluster, which was bootstrapped from a stale member'
  advice: 'Snapshot or copy its volume at once: it has the only copy of the newest writes. Stop the writes of clients, and let the owner of the data decide whether to bootstrap from that copy'
  risk: 'do not remove grastate.dat, as its log suggests: the next start would overwrite the newest writes'
  examples: '[ERROR] WSREP: Local state seqno (1399488) is greater than group seqno (10068): states diverged. Aborting to avoid potential data loss. Remove ''/var/lib/mysql//grastate.dat'' file and restart if you wish to continue. (FATAL)'
- kind: left-behind
  pattern: 'Reversing history: \d+ -> \d+'
  over: 'Synchronized with group'
  ahead: true
  meaning: 'it has newer data than the cluster, which was bootstrapped from a stale member'
  advice: 'Snapshot or copy its volume at once: it has the only copy of the newest writes, and its next start overwrites them. Stop the writes of clients. mariadbd --wsrep-recover on the copy gives its position; let the owner of the data decide whether to bootstrap from that copy'
  risk: 'it refuses only once, and the kubelet starts it again by itself'
  examples: '[ERROR] WSREP: ./gcs/src/gcs_group.cpp:group_post_state_exchange():467: Reversing history: 16 -> 8, this member has applied 8 more events than the primary component.Data loss is possible. Must abort.'
