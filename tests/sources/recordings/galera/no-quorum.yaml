manifest: galera.yaml
images:
- mariadb:11.8.9
namespace: galera-a9db7b
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.156
    ready: true
  db-1:
    ip: 10.244.1.116
    ready: true
  db-2:
    ip: 10.244.3.162
    ready: true
status:
  writable: null
  problems:
    no-quorum:
    - db-0
    member-unresponsive:
    - db-1
    - db-2
  in_sync: []
replies:
  db-0:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: dc76ca31-0165-11f2-b08a-57cba43fbced\nwsrep_last_committed: 5\nwsrep_flow_control_active: false\nwsrep_local_state: 0\nwsrep_local_state_comment: Initialized\nwsrep_incoming_addresses: 10.244.2.156:0\nwsrep_cluster_weight: 0\nwsrep_gcomm_uuid: dc1053f1-0165-11f2-b0e3-aa1d8a418ea5\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: -1\nwsrep_cluster_size: 1\nwsrep_cluster_state_uuid: dc76ca31-0165-11f2-b08a-57cba43fbced\nwsrep_cluster_status: non-Primary\nwsrep_local_index: 0\nwsrep_ready: OFF\nnode_uuid: dc1053f1-0165-11f2-b0e3-aa1d8a418ea5\nnode_name: db-0\nnode_uuid: e43c672f-0165-11f2-8721-6a401789426f\nnode_name: db-1\nnode_uuid: fb548c3d-0165-11f2-8f2f-02b708bb69bc\nnode_name: db-2\ncomplete: 1\n"
  db-1:
    sql:
    - stderr: |
        ERROR 2013 (HY000): Lost connection to server at 'handshake: reading initial communication packet', system error: 110
  db-2:
    sql:
    - outcome: timeout
