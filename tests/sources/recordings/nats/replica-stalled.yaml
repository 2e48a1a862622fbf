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
  problems:
    no-quorum:
    - nats-1
    under-replicated:
    - nats-0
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
          "now": "2026-12-26T19:26:05.85145027Z",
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
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-1",
                "current": false,
                "active": 11720394759,
                "peer": "yrzKKRBu"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 723021487,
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
              "pending_size": 1030,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 82,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 0,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-0",
                    "leader_since": "2026-12-26T19:25:59.55260348Z",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 0,
                        "lag": 3,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 538051794,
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
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-1",
                  "current": false,
                  "active": 11608332960,
                  "peer": "yrzKKRBu"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 610959688,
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
                "pending_size": 1030,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:34.698276638Z",
          "now": "2026-12-26T19:26:05.739369913Z",
          "uptime": "31s",
          "mem": 24219648,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 3,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 79,
          "in_bytes": 28667,
          "in_client_msgs": 3,
          "in_client_bytes": 71,
          "out_msgs": 103,
          "out_bytes": 31513,
          "out_client_msgs": 2,
          "out_client_bytes": 1168,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 226,
          "http_req_stats": {
            "/healthz": 11,
            "/jsz": 7,
            "/varz": 8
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
    - text: '{"status":"unavailable","error":"JetStream has not established contact with a meta leader"}'
      status: 503
    jsz:
    - text: |-
        {
          "memory": 0,
          "storage": 0,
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
          "now": "2026-12-26T19:26:05.794061707Z",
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
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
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
                "active": 6672094259,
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
              "pending_entries": 1,
              "pending_size": 1030,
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-1",
                    "leader_since": "2026-12-26T19:25:51.368121023Z",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 11407773873,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-2",
                        "current": false,
                        "active": 11387728569,
                        "peer": "cnrtt3eg"
                      }
                    ]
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
              "storage": 0,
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
                  "active": 6734213511,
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
                "pending_entries": 1,
                "pending_size": 1030,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:34.710937469Z",
          "now": "2026-12-26T19:26:05.859129733Z",
          "uptime": "31s",
          "mem": 24051712,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 43,
          "in_bytes": 23998,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 69,
          "out_bytes": 30897,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 222,
          "http_req_stats": {
            "/healthz": 10,
            "/jsz": 8,
            "/varz": 8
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
            "total": 0,
            "errors": 0
          },
          "server_id": "NAT2ZX4F6ZZBS4FGCXRQQ5ZLH4E3ST5DAIABRXME3ZJGCUAGMPY3XUXE",
          "now": "2026-12-26T19:26:05.83278684Z",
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
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 717208714,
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
              "pending_entries": 2,
              "pending_size": 1116,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 82,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "level": 0,
                "total": 0,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:25:51.100402194Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-1idAzkYg",
                    "leader": "nats-0",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 526186132,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 0,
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
                  "active": 774141274,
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
                "pending_entries": 2,
                "pending_size": 1116,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:25:35.479293231Z",
          "now": "2026-12-26T19:26:05.890247025Z",
          "uptime": "30s",
          "mem": 24338432,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 61,
          "in_bytes": 27297,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 64,
          "out_bytes": 29117,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 226,
          "http_req_stats": {
            "/healthz": 12,
            "/jsz": 8,
            "/varz": 8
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
