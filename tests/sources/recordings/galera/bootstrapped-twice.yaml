manifest: galera.yaml
images:
- mariadb:11.8.9
namespace: galera-26c6ca
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.172
    ready: true
  db-1:
    ip: 10.244.1.133
    ready: true
  db-2:
    ip: 10.244.3.193
    ready: false
status:
  writable: true
  problems:
    split-brain:
    - db-0
    - db-1
    - db-2
  in_sync: []
replies:
  db-0:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
  db-1:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.172:0,10.244.1.133:0\nwsrep_cluster_weight: 2\nwsrep_gcomm_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 2\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: e516efcd-0166-11f2-bdb0-ef5123bc28ac\nnode_name: db-0\nnode_uuid: e75f9666-0166-11f2-b41b-8623a45c3840\nnode_name: db-1\ncomplete: 1\n"
  db-2:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.3.193:0\nwsrep_cluster_weight: 1\nwsrep_gcomm_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 1\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.3.193:0\nwsrep_cluster_weight: 1\nwsrep_gcomm_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 1\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_last_committed: 6\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.3.193:0\nwsrep_cluster_weight: 1\nwsrep_gcomm_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 4\nwsrep_cluster_size: 1\nwsrep_cluster_state_uuid: e51c7af8-0166-11f2-857b-efaff3b99609\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: eebeb478-0166-11f2-bc21-3bc25f91faea\nnode_name: db-2\ncomplete: 1\n"
