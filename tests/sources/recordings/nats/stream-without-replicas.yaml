manifest: nats.yaml
images:
- nats:2.15.1
namespace: nats-556115
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.64
    ready: true
  nats-1:
    ip: 10.244.3.83
    ready: true
  nats-2:
    ip: 10.244.1.52
    ready: true
status:
  writable: true
  can_lose: 0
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
          "storage": 41,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NDCB4GYFEBXVI6YZ4BTKQNGOJ5HMWXM7UQGTQVERZABKZYWVVPEIAZWQ",
          "now": "2026-12-26T19:26:50.546332147Z",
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
          "streams": 1,
          "consumers": 0,
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "replicas": [
              {
                "name": "nats-1",
                "current": true,
                "active": 559937756,
                "peer": "yrzKKRBu"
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
              "pending_entries": 2,
              "pending_size": 1121,
              "last_time": "2026-12-26T19:26:18.37892527Z",
              "last_duration": 13870103
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 123,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 2,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-2",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 0,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 902378595,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:26:05.297228033Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:26:05.297228033Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                }
              ]
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NDCB4GYFEBXVI6YZ4BTKQNGOJ5HMWXM7UQGTQVERZABKZYWVVPEIAZWQ",
          "server_name": "nats-0",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.64:4222",
            "10.244.1.52:4222",
            "10.244.3.83:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 8222,
          "http_base_path": "",
          "https_port": 0,
          "auth_timeout": 2,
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
              "storage": 41,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "level": 5,
                "total": 0,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-1",
              "peer": "yrzKKRBu",
              "replicas": [
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 431648198,
                  "peer": "yrzKKRBu"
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
                "pending_entries": 2,
                "pending_size": 1121,
                "last_time": "2026-12-26T19:26:18.37892527Z",
                "last_duration": 13870103
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:34.698276638Z",
          "now": "2026-12-26T19:26:50.418022439Z",
          "uptime": "1m15s",
          "mem": 24526848,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 4,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 319,
          "in_bytes": 64013,
          "in_client_msgs": 4,
          "in_client_bytes": 132,
          "out_msgs": 353,
          "out_bytes": 72659,
          "out_client_msgs": 3,
          "out_client_bytes": 2032,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 30,
            "/jsz": 22,
            "/varz": 23
          },
          "config_load_time": "2026-12-26T19:25:34.698276638Z",
          "config_digest": "sha256:bcecdcae870aff7c2b85ab11514d412bcc8ac4ad23cb887895ea358555f28191",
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
          }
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
          "storage": 41,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 1,
            "errors": 0
          },
          "server_id": "NDL4GPEJO7QPSBK2YQFX7G7W4CIOIF3VQ2BWTLSYJEF2GOUARF2O6YVN",
          "now": "2026-12-26T19:26:50.97521381Z",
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
          "streams": 1,
          "consumers": 0,
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 985917554,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 982888410,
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
              "pending_size": 1009,
              "last_time": "2026-12-26T19:26:42.790029154Z",
              "last_duration": 37676
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 123,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 2,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-2",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 0,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 253147032,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:26:05.297228033Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:26:05.297228033Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                }
              ]
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NDL4GPEJO7QPSBK2YQFX7G7W4CIOIF3VQ2BWTLSYJEF2GOUARF2O6YVN",
          "server_name": "nats-1",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.83:4222",
            "10.244.2.64:4222",
            "10.244.1.52:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 8222,
          "http_base_path": "",
          "https_port": 0,
          "auth_timeout": 2,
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
              "storage": 41,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "level": 5,
                "total": 1,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-1",
              "peer": "yrzKKRBu",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 1083640244,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 1080611100,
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
                "pending_size": 1009,
                "last_time": "2026-12-26T19:26:42.790029154Z",
                "last_duration": 37676
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:34.710937469Z",
          "now": "2026-12-26T19:26:51.072950902Z",
          "uptime": "1m16s",
          "mem": 24915968,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 320,
          "in_bytes": 70696,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 265,
          "out_bytes": 56631,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 29,
            "/jsz": 23,
            "/varz": 23
          },
          "config_load_time": "2026-12-26T19:25:34.710937469Z",
          "config_digest": "sha256:9943d3ccdeb02dd8e1b8a097a3f82478bab155fe5dd30deaffccc74423a48a8f",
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
          }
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
          "storage": 41,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 1,
            "errors": 0
          },
          "server_id": "NAT2ZX4F6ZZBS4FGCXRQQ5ZLH4E3ST5DAIABRXME3ZJGCUAGMPY3XUXE",
          "now": "2026-12-26T19:26:50.774176538Z",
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
          "streams": 2,
          "consumers": 0,
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "replicas": [
              {
                "name": "nats-0",
                "current": false,
                "active": 0,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-1",
                "current": true,
                "active": 788627884,
                "peer": "yrzKKRBu"
              }
            ],
            "cluster_size": 3,
            "quorum_needed": 2,
            "pending": 0,
            "pending_requests": 0,
            "pending_infos": 0,
            "snapshot": {
              "pending_entries": 2,
              "pending_size": 1121,
              "last_time": "2026-12-26T19:26:35.619357504Z",
              "last_duration": 773480
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 123,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 2,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-2",
                    "leader_since": "2026-12-26T19:26:46.658281667Z",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 45680620,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": true,
                        "active": 23579519,
                        "peer": "yrzKKRBu"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:26:05.297228033Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:26:05.297228033Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                },
                {
                  "name": "single",
                  "created": "2026-12-26T19:26:49.984326187Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-2"
                  },
                  "state": {
                    "messages": 0,
                    "bytes": 0,
                    "first_seq": 0,
                    "first_ts": "0001-01-01T00:00:00Z",
                    "last_seq": 0,
                    "last_ts": "0001-01-01T00:00:00Z",
                    "consumer_count": 0
                  }
                }
              ]
            }
          ],
          "total": 1
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NAT2ZX4F6ZZBS4FGCXRQQ5ZLH4E3ST5DAIABRXME3ZJGCUAGMPY3XUXE",
          "server_name": "nats-2",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.52:4222",
            "10.244.2.64:4222",
            "10.244.3.83:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 120000000000,
          "ping_max": 2,
          "http_host": "0.0.0.0",
          "http_port": 8222,
          "http_base_path": "",
          "https_port": 0,
          "auth_timeout": 2,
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
              "storage": 41,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "level": 5,
                "total": 1,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-1",
              "peer": "yrzKKRBu",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": false,
                  "active": 0,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 794026320,
                  "peer": "yrzKKRBu"
                }
              ],
              "cluster_size": 3,
              "quorum_needed": 2,
              "pending": 0,
              "pending_requests": 0,
              "pending_infos": 0,
              "snapshot": {
                "pending_entries": 2,
                "pending_size": 1121,
                "last_time": "2026-12-26T19:26:35.619357504Z",
                "last_duration": 773480
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:35.479293231Z",
          "now": "2026-12-26T19:26:50.777488071Z",
          "uptime": "1m15s",
          "mem": 25034752,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 246,
          "in_bytes": 61501,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 269,
          "out_bytes": 71037,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 30,
            "/jsz": 23,
            "/varz": 23
          },
          "config_load_time": "2026-12-26T19:25:35.479293231Z",
          "config_digest": "sha256:9e929db974f61e7fcc53cd83ec8e872f57637d57afbd0916377efa8ebe37200f",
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
          }
        }
      status: 200
