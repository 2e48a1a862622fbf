manifest: nats.yaml
images:
- nats:2.15.1
namespace: nats-b4cede
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.26
    ready: true
  nats-1:
    ip: 10.244.1.21
    ready: true
  nats-2:
    ip: 10.244.3.33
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
            "total": 1,
            "errors": 0
          },
          "server_id": "NB5LXKHEBDN6DK63C7OVD6A7OWVVOGX3UVJLHHK32JOJVE7SVTICLRCX",
          "now": "2026-12-26T19:07:22.161997115Z",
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
                "current": true,
                "active": 909647692,
                "peer": "yrzKKRBu"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 808834989,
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
              "last_time": "2026-12-26T19:07:16.209171328Z",
              "last_duration": 41291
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:06:03.396953264Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-hSorQncV",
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
                        "active": 322498914,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:06:12.383142893Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:06:12.383142893Z",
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
          "server_id": "NB5LXKHEBDN6DK63C7OVD6A7OWVVOGX3UVJLHHK32JOJVE7SVTICLRCX",
          "server_name": "nats-0",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.26:4222",
            "10.244.1.21:4222",
            "10.244.3.33:4222"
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
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 866693245,
                  "peer": "yrzKKRBu"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 765880542,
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
                "last_time": "2026-12-26T19:07:16.209171328Z",
                "last_duration": 41291
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:05:40.267281671Z",
          "now": "2026-12-26T19:07:22.114071527Z",
          "uptime": "1m41s",
          "mem": 24887296,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 3,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 402,
          "in_bytes": 73779,
          "in_client_msgs": 3,
          "in_client_bytes": 127,
          "out_msgs": 429,
          "out_bytes": 78097,
          "out_client_msgs": 3,
          "out_client_bytes": 2031,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 35,
            "/jsz": 24,
            "/varz": 25
          },
          "config_load_time": "2026-12-26T19:05:40.267281671Z",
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
          "server_id": "NCF3DHTJ4G7ZABIUOZHMRFOMY7FC7UPMIKAZL352NKJBFXZUBEJQRTXI",
          "now": "2026-12-26T19:07:22.188870803Z",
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
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 20827758,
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
              "pending_entries": 2,
              "pending_size": 1121,
              "last_time": "2026-12-26T19:06:51.608760792Z",
              "last_duration": 79609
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
                  "created": "2026-12-26T19:06:03.396953264Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-hSorQncV",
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
                        "active": 332446635,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:06:12.383142893Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:06:12.383142893Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                },
                {
                  "name": "single",
                  "created": "2026-12-26T19:07:21.009612819Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-1"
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
          "server_id": "NCF3DHTJ4G7ZABIUOZHMRFOMY7FC7UPMIKAZL352NKJBFXZUBEJQRTXI",
          "server_name": "nats-1",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.21:4222",
            "10.244.2.26:4222",
            "10.244.3.33:4222"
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
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 168326517,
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
                "pending_entries": 2,
                "pending_size": 1121,
                "last_time": "2026-12-26T19:06:51.608760792Z",
                "last_duration": 79609
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:05:43.618027679Z",
          "now": "2026-12-26T19:07:22.334429557Z",
          "uptime": "1m38s",
          "mem": 24756224,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 343,
          "in_bytes": 71007,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 312,
          "out_bytes": 75070,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 32,
            "/jsz": 24,
            "/varz": 24
          },
          "config_load_time": "2026-12-26T19:05:43.618027679Z",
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
          "server_id": "NC4HLSYXWJM32QCBSZH5ASN3LYSQRQ54P3FRKB3W7C7J3AB6WQ5NTEEQ",
          "now": "2026-12-26T19:07:22.33673169Z",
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
                "active": 95894581,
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
              "pending_entries": 3,
              "pending_size": 1233,
              "last_time": "2026-12-26T19:06:38.685236301Z",
              "last_duration": 371149519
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:06:03.396953264Z",
                  "cluster": {
                    "name": "nats",
                    "raft_group": "S-R3F-hSorQncV",
                    "leader": "nats-2",
                    "leader_since": "2026-12-26T19:07:15.856147598Z",
                    "system_account": true,
                    "traffic_account": "$SYS",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 336706179,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": true,
                        "active": 336732939,
                        "peer": "yrzKKRBu"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:06:12.383142893Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:06:12.383142893Z",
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
          "server_id": "NC4HLSYXWJM32QCBSZH5ASN3LYSQRQ54P3FRKB3W7C7J3AB6WQ5NTEEQ",
          "server_name": "nats-2",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.33:4222",
            "10.244.1.21:4222",
            "10.244.2.26:4222"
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
                  "active": 224193393,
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
                "pending_entries": 3,
                "pending_size": 1233,
                "last_time": "2026-12-26T19:06:38.685236301Z",
                "last_duration": 371149519
              }
            },
            "limits": {
              "default_max_consumers": 1000
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:05:45.239157465Z",
          "now": "2026-12-26T19:07:22.465440191Z",
          "uptime": "1m37s",
          "mem": 24530944,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 326,
          "in_bytes": 71460,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 330,
          "out_bytes": 64947,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 224,
          "http_req_stats": {
            "/healthz": 33,
            "/jsz": 24,
            "/varz": 24
          },
          "config_load_time": "2026-12-26T19:05:45.239157465Z",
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
