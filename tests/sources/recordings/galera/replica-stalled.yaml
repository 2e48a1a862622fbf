manifest: galera.yaml
images:
- mariadb:11.8.9
namespace: galera-f19747
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.69
    ready: true
  db-1:
    ip: 10.244.1.58
    ready: true
  db-2:
    ip: 10.244.3.91
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    replica-stalled:
    - db-1
  lagging:
  - db-1
replies:
  db-0:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 0\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
  db-1:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 902\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 902\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 902\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 1\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
  db-2:
    sql:
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 2\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 2\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
    - text: "read_only: OFF\nversion: 11.8.9-MariaDB-0+deb13u1 from Debian\nwsrep_reject_queries: NONE\nwsrep_local_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_last_committed: 903\nwsrep_flow_control_active: false\nwsrep_local_state: 4\nwsrep_local_state_comment: Synced\nwsrep_incoming_addresses: 10.244.2.69:0,10.244.1.58:0,10.244.3.91:0\nwsrep_cluster_weight: 3\nwsrep_gcomm_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nwsrep_cluster_capabilities: \nwsrep_cluster_conf_id: 3\nwsrep_cluster_size: 3\nwsrep_cluster_state_uuid: 5d56bb36-0162-11f2-97bb-5b1de723b579\nwsrep_cluster_status: Primary\nwsrep_local_index: 2\nwsrep_ready: ON\nnode_uuid: 5d1bd706-0162-11f2-85ba-cab7f2e53331\nnode_name: db-0\nnode_uuid: 6a196e79-0162-11f2-8668-9a67dd289f77\nnode_name: db-1\nnode_uuid: 7316a90c-0162-11f2-be76-423ac6183c85\nnode_name: db-2\ncomplete: 1\n"
