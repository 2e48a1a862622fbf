manifest: nats.yaml
images:
- nats:2.15.1
namespace: nats-e052ff
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.42
    ready: true
  nats-1:
    ip: 10.244.1.34
    ready: true
  nats-2:
    ip: 10.244.3.55
    ready: true
status:
  writable: false
  problems:
    quota-full:
    - nats-0
    - nats-1
    - nats-2
    writes-refused:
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
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NCB4UAN5TKH72VSKIAAE4F4ZA6TUQDPZEME2IGRPDSRS6HLSCQ7IFIKC",
          "now": "2026-12-26T19:13:43.853908164Z",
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
          "messages": 12,
          "bytes": 1100461,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-1",
                "current": true,
                "active": 380735438,
                "peer": "yrzKKRBu"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 367574059,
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
              "last_time": "2026-12-26T19:13:43.464953475Z",
              "last_duration": 171184
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 3301383,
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
                  "created": "2026-12-26T19:13:38.996149871Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-nDghFNF2",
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
                        "active": 1034148607,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:13:39.738059131Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:13:42.674180723Z",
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
          "server_id": "NCB4UAN5TKH72VSKIAAE4F4ZA6TUQDPZEME2IGRPDSRS6HLSCQ7IFIKC",
          "server_name": "nats-0",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.42:4222",
            "10.244.1.34:4222",
            "10.244.3.55:4222"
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
              "storage": 1100461,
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
                  "current": true,
                  "active": 364466809,
                  "peer": "yrzKKRBu"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 351305430,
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
                "last_time": "2026-12-26T19:13:43.464953475Z",
                "last_duration": 171184
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:26.770403543Z",
          "now": "2026-12-26T19:13:43.836106696Z",
          "uptime": "17s",
          "mem": 26632192,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 3,
          "connections": 0,
          "total_connections": 14,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 111,
          "in_bytes": 1229045,
          "in_client_msgs": 14,
          "in_client_bytes": 1200092,
          "out_msgs": 114,
          "out_bytes": 1225897,
          "out_client_msgs": 14,
          "out_client_bytes": 1578,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 218,
          "http_req_stats": {
            "/healthz": 8,
            "/jsz": 5,
            "/varz": 6
          },
          "config_load_time": "2026-12-26T19:13:26.770403543Z",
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
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 0,
            "errors": 0
          },
          "server_id": "NDVXRJM56NOP64V3WP5L5Z5WZ73Z4D7J275ZHGVCROXGA6UMX2XM2VAB",
          "now": "2026-12-26T19:13:43.760396696Z",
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
          "messages": 12,
          "bytes": 1100461,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 287953264,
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
              "pending_entries": 3,
              "pending_size": 1229,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 3301383,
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
                  "created": "2026-12-26T19:13:38.996149871Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-nDghFNF2",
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
                        "active": 944119527,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:13:39.738059131Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:13:42.674180723Z",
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
          "server_id": "NDVXRJM56NOP64V3WP5L5Z5WZ73Z4D7J275ZHGVCROXGA6UMX2XM2VAB",
          "server_name": "nats-1",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.34:4222",
            "10.244.2.42:4222",
            "10.244.3.55:4222"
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
              "storage": 1100461,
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
                  "active": 355183466,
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
                "pending_entries": 3,
                "pending_size": 1229,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:27.36773738Z",
          "now": "2026-12-26T19:13:43.827612366Z",
          "uptime": "16s",
          "mem": 26705920,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 83,
          "in_bytes": 26274,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 77,
          "out_bytes": 24579,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 218,
          "http_req_stats": {
            "/healthz": 7,
            "/jsz": 5,
            "/varz": 5
          },
          "config_load_time": "2026-12-26T19:13:27.36773738Z",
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
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "level": 5,
            "total": 1,
            "errors": 0
          },
          "server_id": "NB6VGQVAHKUCZLRVEM72WNKBLHF27T2YMUN2MTTEY3HVOCMD5TL4HUBA",
          "now": "2026-12-26T19:13:43.999134073Z",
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
          "messages": 12,
          "bytes": 1100461,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 514741936,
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
              "pending_entries": 4,
              "pending_size": 1315,
              "last_time": "0001-01-01T00:00:00Z"
            }
          },
          "account_details": [
            {
              "name": "$G",
              "id": "$G",
              "memory": 0,
              "storage": 3301383,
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
                  "created": "2026-12-26T19:13:38.996149871Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-nDghFNF2",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 1170716102,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 1159407118,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 4491631806,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:13:39.738059131Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:13:42.674180723Z",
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
          "server_id": "NB6VGQVAHKUCZLRVEM72WNKBLHF27T2YMUN2MTTEY3HVOCMD5TL4HUBA",
          "server_name": "nats-2",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.55:4222",
            "10.244.1.34:4222",
            "10.244.2.42:4222"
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
              "storage": 1100461,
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
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 405542662,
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
                "pending_entries": 4,
                "pending_size": 1315,
                "last_time": "0001-01-01T00:00:00Z"
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:29.393121278Z",
          "now": "2026-12-26T19:13:43.889910644Z",
          "uptime": "14s",
          "mem": 27660288,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 132,
          "in_bytes": 1223244,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 135,
          "out_bytes": 29573,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 218,
          "http_req_stats": {
            "/healthz": 7,
            "/jsz": 4,
            "/varz": 5
          },
          "config_load_time": "2026-12-26T19:13:29.393121278Z",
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
