manifest: nats.yaml
images:
- nats:2.15.1
namespace: nats-80b29e
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.46
    ready: false
  nats-1:
    ip: 10.244.1.39
    ready: false
  nats-2:
    ip: 10.244.3.59
    ready: false
status:
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
  in_sync:
  - nats-0
  - nats-1
  - nats-2
replies:
  nats-0:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "memory": 0,
          "storage": 0,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 1,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NCXOFN7C3SOIYB637TSB3TVF5U26KU5LAO4GP27LVGBETDGWBXWN65RE",
          "now": "2026-12-26T19:15:33.932790806Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "sync_interval": 120000000000,
            "compress_ok": true,
            "strict": true
          },
          "limits": {
            "default_max_consumers": 1000
          },
          "streams": 0,
          "consumers": 0,
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-1",
                "current": true,
                "active": 461518374,
                "peer": "yrzKKRBu"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 122413285,
                "peer": "cnrtt3eg"
              }
            ],
            "cluster_size": 3,
            "quorum_needed": 2,
            "pending": 0,
            "pending_requests": 0,
            "pending_infos": 0,
            "snapshot": {
              "pending_entries": 0,
              "pending_size": 0,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 0,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 0,
                "errors": 0
              }
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NCXOFN7C3SOIYB637TSB3TVF5U26KU5LAO4GP27LVGBETDGWBXWN65RE",
          "server_name": "nats-0",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "tls_required": true,
          "connect_urls": [
            "10.244.2.46:4222",
            "10.244.1.39:4222",
            "10.244.3.59:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 0,
          "http_base_path": "",
          "https_port": 8222,
          "auth_timeout": 3,
          "max_control_line": 4096,
          "max_payload": 1048576,
          "max_pending": 67108864,
          "cluster": {
            "name": "nats",
            "addr": "0.0.0.0",
            "cluster_port": 6222,
            "auth_timeout": 2,
            "urls": [
              "nats-0.nats:6222",
              "nats-1.nats:6222",
              "nats-2.nats:6222"
            ],
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {
            "config": {
              "max_memory": 1048576,
              "max_storage": 1048576,
              "store_dir": "/data/jetstream",
              "sync_interval": 120000000000,
              "compress_ok": true,
              "strict": true
            },
            "stats": {
              "memory": 0,
              "storage": 0,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 1,
              "api": {
                "level": 5,
                "total": 0,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 552363798,
                  "peer": "yrzKKRBu"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 213258709,
                  "peer": "cnrtt3eg"
                }
              ],
              "cluster_size": 3,
              "quorum_needed": 2,
              "pending": 0,
              "pending_requests": 0,
              "pending_infos": 0,
              "snapshot": {
                "pending_entries": 0,
                "pending_size": 0,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:14:55.139018618Z",
          "now": "2026-12-26T19:15:34.023644963Z",
          "uptime": "38s",
          "mem": 24981504,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 35,
          "in_bytes": 16983,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 35,
          "out_bytes": 13625,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 202,
          "http_req_stats": {
            "/healthz": 8,
            "/jsz": 9,
            "/varz": 9
          },
          "config_load_time": "2026-12-26T19:14:55.139018618Z",
          "config_digest": "sha256:0af8209904def90dbb159c06e680954961735d2c089eb04ac92eb6d5c9bbf65d",
          "feature_flags": {
            "js_ack_fc_v2": false,
            "js_api_reply_v2": false,
            "js_raft_delete_range": true,
            "js_snapshot_sources": false
          },
          "system_account": "$SYS",
          "slow_consumer_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "stale_connection_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "disk_io_wait_stats": {
            "waiters": 0,
            "waits": 0,
            "wait_time": 0,
            "max_wait_time": 0
          },
          "tls_cert_not_after": "2027-01-25T19:14:26Z"
        }
      status: 200
  nats-1:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "memory": 0,
          "storage": 0,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 1,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NAKMJBCS6KU53E4CNWYWMDH7UNRVBDSU7HLB662SUXUX46XHX22Z27C7",
          "now": "2026-12-26T19:15:33.462411216Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "sync_interval": 120000000000,
            "compress_ok": true,
            "strict": true
          },
          "limits": {
            "default_max_consumers": 1000
          },
          "streams": 0,
          "consumers": 0,
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 1004820525,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-2",
                "current": false,
                "active": 0,
                "peer": "cnrtt3eg"
              }
            ],
            "cluster_size": 3,
            "quorum_needed": 2,
            "pending": 0,
            "pending_requests": 0,
            "pending_infos": 0,
            "snapshot": {
              "pending_entries": 1,
              "pending_size": 86,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 0,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 0,
                "errors": 0
              }
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NAKMJBCS6KU53E4CNWYWMDH7UNRVBDSU7HLB662SUXUX46XHX22Z27C7",
          "server_name": "nats-1",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "tls_required": true,
          "connect_urls": [
            "10.244.1.39:4222",
            "10.244.3.59:4222",
            "10.244.2.46:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 0,
          "http_base_path": "",
          "https_port": 8222,
          "auth_timeout": 3,
          "max_control_line": 4096,
          "max_payload": 1048576,
          "max_pending": 67108864,
          "cluster": {
            "name": "nats",
            "addr": "0.0.0.0",
            "cluster_port": 6222,
            "auth_timeout": 2,
            "urls": [
              "nats-0.nats:6222",
              "nats-1.nats:6222",
              "nats-2.nats:6222"
            ],
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {
            "config": {
              "max_memory": 1048576,
              "max_storage": 1048576,
              "store_dir": "/data/jetstream",
              "sync_interval": 120000000000,
              "compress_ok": true,
              "strict": true
            },
            "stats": {
              "memory": 0,
              "storage": 0,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 1,
              "api": {
                "level": 5,
                "total": 0,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 356267461,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-2",
                  "current": false,
                  "active": 0,
                  "peer": "cnrtt3eg"
                }
              ],
              "cluster_size": 3,
              "quorum_needed": 2,
              "pending": 0,
              "pending_requests": 0,
              "pending_infos": 0,
              "snapshot": {
                "pending_entries": 1,
                "pending_size": 86,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:14:56.502280628Z",
          "now": "2026-12-26T19:15:33.824951765Z",
          "uptime": "37s",
          "mem": 25153536,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 23,
          "in_bytes": 15012,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 23,
          "out_bytes": 16685,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 202,
          "http_req_stats": {
            "/healthz": 8,
            "/jsz": 8,
            "/varz": 8
          },
          "config_load_time": "2026-12-26T19:14:56.502280628Z",
          "config_digest": "sha256:d68b7a49c1dd31f52b32bcf79b3b51e1bcfeb542cbb9f0217b9e3a7e2979796a",
          "feature_flags": {
            "js_ack_fc_v2": false,
            "js_api_reply_v2": false,
            "js_raft_delete_range": true,
            "js_snapshot_sources": false
          },
          "system_account": "$SYS",
          "slow_consumer_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "stale_connection_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "disk_io_wait_stats": {
            "waiters": 0,
            "waits": 0,
            "wait_time": 0,
            "max_wait_time": 0
          },
          "tls_cert_not_after": "2027-01-25T19:14:26Z"
        }
      status: 200
  nats-2:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "memory": 0,
          "storage": 0,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 1,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NCWKNES2LXEYB2LWTUOWPXBZCRENBP77TGKM4DEJGSRVJCFATVOTSY4C",
          "now": "2026-12-26T19:15:33.843706236Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "sync_interval": 120000000000,
            "compress_ok": true,
            "strict": true
          },
          "limits": {
            "default_max_consumers": 1000
          },
          "streams": 0,
          "consumers": 0,
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 347717595,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-1",
                "current": false,
                "active": 0,
                "peer": "yrzKKRBu"
              }
            ],
            "cluster_size": 3,
            "quorum_needed": 2,
            "pending": 0,
            "pending_requests": 0,
            "pending_infos": 0,
            "snapshot": {
              "pending_entries": 1,
              "pending_size": 86,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 0,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 0,
                "errors": 0
              }
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NCWKNES2LXEYB2LWTUOWPXBZCRENBP77TGKM4DEJGSRVJCFATVOTSY4C",
          "server_name": "nats-2",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "tls_required": true,
          "connect_urls": [
            "10.244.3.59:4222",
            "10.244.1.39:4222",
            "10.244.2.46:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 0,
          "http_base_path": "",
          "https_port": 8222,
          "auth_timeout": 3,
          "max_control_line": 4096,
          "max_payload": 1048576,
          "max_pending": 67108864,
          "cluster": {
            "name": "nats",
            "addr": "0.0.0.0",
            "cluster_port": 6222,
            "auth_timeout": 2,
            "urls": [
              "nats-0.nats:6222",
              "nats-1.nats:6222",
              "nats-2.nats:6222"
            ],
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {
            "config": {
              "max_memory": 1048576,
              "max_storage": 1048576,
              "store_dir": "/data/jetstream",
              "sync_interval": 120000000000,
              "compress_ok": true,
              "strict": true
            },
            "stats": {
              "memory": 0,
              "storage": 0,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 1,
              "api": {
                "level": 5,
                "total": 0,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 398106466,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-1",
                  "current": false,
                  "active": 0,
                  "peer": "yrzKKRBu"
                }
              ],
              "cluster_size": 3,
              "quorum_needed": 2,
              "pending": 0,
              "pending_requests": 0,
              "pending_infos": 0,
              "snapshot": {
                "pending_entries": 1,
                "pending_size": 86,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:14:57.20371652Z",
          "now": "2026-12-26T19:15:33.894072113Z",
          "uptime": "36s",
          "mem": 24834048,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 24,
          "in_bytes": 15030,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 24,
          "out_bytes": 16715,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 202,
          "http_req_stats": {
            "/healthz": 8,
            "/jsz": 8,
            "/varz": 8
          },
          "config_load_time": "2026-12-26T19:14:57.20371652Z",
          "config_digest": "sha256:fd0f751ced266508b18c6a33531b91a73ac8d4f421e2ac8e86b8ef3bc18f0262",
          "feature_flags": {
            "js_ack_fc_v2": false,
            "js_api_reply_v2": false,
            "js_raft_delete_range": true,
            "js_snapshot_sources": false
          },
          "system_account": "$SYS",
          "slow_consumer_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "stale_connection_stats": {
            "clients": 0,
            "routes": 0,
            "gateways": 0,
            "leafs": 0
          },
          "disk_io_wait_stats": {
            "waiters": 0,
            "waits": 0,
            "wait_time": 0,
            "max_wait_time": 0
          },
          "tls_cert_not_after": "2027-01-25T19:14:26Z"
        }
      status: 200
