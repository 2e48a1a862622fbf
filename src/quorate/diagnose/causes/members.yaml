# The cause for each problem that the members of a group can show (model/status/group.py). members.py describes the fields.
# Advice only looks and repairs: which data to keep is the decision of its owner.
split-brain:
  title: Split brain
  description: Several members each act as the leader. If they all accept writes, their data diverges.
  do: >-
    Stop the writes of clients, and back up each of these members. Then find out what keeps them apart, and let the owner of the data
    decide which one stays the leader
  risk: a leader that is restarted or demoted loses the writes that only it has; do not restart one or reconnect them before the backups
  depth: origin
cluster-ids-differ:
  cause: data-of-another-cluster
  title: The members belong to different clusters
  do: >-
    Stop the writes of clients, and back up a member of each cluster. Then let the owner of the data decide which cluster stays. Check
    why a member founded its own: an empty volume with the settings for a new cluster does that
  risk: each cluster may have writes that the other one lacks; delete no PVC
  depth: origin
no-quorum:
  depth: mechanism
  title: No quorum
  description: Too few members are in touch with each other to elect a leader or to commit a write.
  do: Bring back the members that are away, with their volumes, and check that all reach each other on their peer ports
  risk: restart no member that runs; forcing a new cluster or removing members can lose acknowledged writes
  follows: group
no-leader:
  depth: mechanism
  title: No leader
  description: The members answer, but none of them leads, so the group accepts no writes.
  do: >-
    If a failover is in progress, wait for it. Otherwise read in the logs why none takes place, and bring back the last leader with its
    volume
  risk: a replica that is promoted manually lacks the writes that it has not received
  follows: group
sealed:
  title: A member is sealed
  description: A member runs, but cannot read its data until it is given its keys.
  do: Ask the holders of the keys to unseal it. If it should unseal itself, check its access to the key service in its log
  risk: a restart seals a member again, so restart none that is unsealed
not-initialized:
  title: A member is not initialized
  description: A member runs, but has neither founded a group nor joined one.
  do: >-
    If the group has had data before, check that the member has its own volume and can reach the others. Initialize the group only if
    it is new, and then only once
  risk: initializing a member of an existing group creates a second, empty group
quota-full:
  cause: server-full
  title: A server is full and rejects writes
  do: >-
    Raise the limit that it names, as far as its memory and its volume allow. Some servers then also need their alarm cleared. Find out
    what has filled it
  risk: a restart frees nothing, and can lose data that is only in memory
waiting-for-standby:
  depth: mechanism
  title: Commits wait for a synchronous standby
  description: The primary acknowledges a commit only when a standby has it, and no such standby is connected.
  do: Bring back the standby, or its connection to the primary. Check that it has the name that the primary waits for
  risk: if you turn synchronous replication off, a failover can lose acknowledged writes
  follows: group
writes-refused:
  depth: mechanism
  title: A member refuses writes
  description: A member that should accept writes refuses them, and says why.
  do: Remove the reason that it gives, such as a full volume, a failed snapshot or too few replicas
  risk: the refusal protects the data, so do not turn the check off; a restart can lose data that is not saved
  follows: group
  reasons:
    read_only is on:
      depth: reason
      title: The server is set to read-only
      do: >-
        Find out who set it, and why: maintenance, a backup, a failover. If no other server takes the writes, turn the setting off in the
        running server, and where it is stored
      risk: if another server has taken over, a second one that accepts writes splits the data
    NOREPLICAS:
      do: It accepts writes again as soon as enough replicas follow it; their logs say why they do not
waiting-for-lock:
  cause: lock-held
  title: Queries wait for a lock
  do: >-
    Find out whose transaction that is. Let a migration that still works finish; end a forgotten session, in PostgreSQL with
    pg_terminate_backend
  risk: its transaction is rolled back. Do not restart the server or kill the process for this
partitioned:
  title: The members are partitioned
  description: The members run, but report that they do not reach each other.
  do: Back up each side, then repair the network between them. Check NetworkPolicies, DNS and their nodes
  risk: each side may have accepted writes, and a side that is restarted can lose them
  follows: group
wrong-leader:
  title: A member follows the wrong leader
  description: A member points to another member that is not the leader.
  do: >-
    If a failover has just ended, wait and look again. Otherwise compare the positions of both, and check where its configuration gets
    the leader's address
  risk: a member that changes its leader drops the writes that this one does not have; back it up first
  follows: member
member-down:
  title: A member is down
  description: The server of a member does not run or refuses connections, although Kubernetes shows no problem with its pod.
  do: Read in its log why the server has stopped or does not listen
  follows: pod
member-unresponsive:
  title: A member does not respond
  description: The server of a member runs, but does not answer a query in time.
  do: Check its log, its CPU throttling, and the latency of its volume
  steps:
    restart-pod: If it hangs, restart it
  risk: it may be busy with a recovery, which a restart begins again; what is only in its memory is lost
  follows: member
  proves: false # a busy node can also make two queries late
member-missing:
  cause: scaled-below-members
  title: The group lists a member that has no pod
  do: >-
    If the workload was scaled down, scale it up again, and remove the member from the group before its pod. If it runs elsewhere, check
    it there
  risk: it counts towards the quorum; remove a member only while all others are healthy
not-a-member:
  title: A pod is not a member of the group
  do: Find out in its log whether it was removed or has never joined. Add it to the group as the manual of the software says
  risk: a member that joins replaces its data with that of the group; back it up if clients have written to it
  follows: member
replication-stopped:
  depth: mechanism
  title: Replication has stopped
  do: >-
    Read the error in the replica's log, and check its address of the primary, its credentials and the network between them. Let clients
    read from the primary until then
  risk: the replica has old data, so do not promote it or restart the primary
  follows: member
  reasons:
    replay is paused:
      depth: origin # a restart ends the pause, and with it the chance to recover data
      title: Replay is paused on a replica
      do: Ask whether somebody paused it to recover data. If not, run SELECT pg_wal_replay_resume() on the replica
replica-stalled:
  title: A replica is stalled
  description: A replica is connected and behind, and its position does not advance.
  do: Check whether its replay is paused, delayed on purpose or blocked by a query, and whether its volume is full
  risk: the replica has old data, so do not promote it; the primary may keep its log for it until its own volume is full
  follows: member
under-replicated:
  depth: mechanism
  title: Data is under-replicated
  description: A part of the data has fewer replicas in sync than it should have.
  do: Bring back the members that are away or behind, and wait until they have caught up
  risk: restart no other member until then
  follows: group
no-failover:
  depth: mechanism
  title: No automatic failover is possible
  description: The group accepts writes, but would not get a new leader if this one failed.
  do: Restore what decides on a failover, as the members name it
  risk: do not restart the leader until then
  follows: group
  reasons:
    Patroni is paused:
      do: Ask who paused it, and whether that work is done. Then run patronictl resume in one of its pods
syncing:
  title: A member is syncing
  description: A member receives the data of the group, and does not serve until it has all of it.
  do: Wait until it has caught up
  risk: restart neither this member nor its source, or the transfer begins again
  severity: progress
