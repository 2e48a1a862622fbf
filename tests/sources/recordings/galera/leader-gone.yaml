manifest: galera.yaml
images:
- mariadb:11.8.9
namespace: galera-cd4e85
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.179
    ready: false
  db-1:
    ip: 10.244.1.139
    ready: true
  db-2:
    ip: 10.244.3.204
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    member-down:
    - db-0
replies:
  db-0:
    sql:
    - stderr: |
        ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (2)
  db-1:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 7f0ddd1e-0167-11f2-beee-bbcac4cdaef9\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.1.139:0,10.244.3.204:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: 80b613b8-0167-11f2-96fc-23c474c4d002\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: 7f0ddd1e-0167-11f2-beee-bbcac4cdaef9\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: 80b613b8-0167-11f2-96fc-23c474c4d002\nnode_name: db-1\nnode_uuid: 85d77da8-0167-11f2-b3c6-ce6058cea98e\nnode_name: db-2\ncomplete: 1\n"
  db-2:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 7f0ddd1e-0167-11f2-beee-bbcac4cdaef9\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.1.139:0,10.244.3.204:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: 85d77da8-0167-11f2-b3c6-ce6058cea98e\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: 7f0ddd1e-0167-11f2-beee-bbcac4cdaef9\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: 80b613b8-0167-11f2-96fc-23c474c4d002\nnode_name: db-1\nnode_uuid: 85d77da8-0167-11f2-b3c6-ce6058cea98e\nnode_name: db-2\ncomplete: 1\n"
