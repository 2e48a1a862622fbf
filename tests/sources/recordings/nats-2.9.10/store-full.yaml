manifest: nats.yaml
images:
- nats:2.9.10
namespace: nats-8a5561
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.43
    ready: true
  nats-1:
    ip: 10.244.3.56
    ready: true
  nats-2:
    ip: 10.244.1.35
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
    - text: '{"status":"unavailable","error":"JetStream stream ''$G \u003e orders'' is not current"}'
      status: 503
    jsz:
    - text: |-
        {
          "server_id": "NBLVUYMTJKBQ3AAJVMXF2ZQZXB3ULWIUYHHYQD2OZ4XL2B4B4FRNDZGT",
          "now": "2026-12-26T19:14:21.086326048Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "total": 0,
            "errors": 0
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
                "active": 77367464,
                "peer": "yrzKKRBu"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 80192104,
                "peer": "cnrtt3eg"
              }
            ],
            "cluster_size": 3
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:14:06.865656857Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-2",
                    "replicas": [
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 0,
                        "lag": 13,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 2162099163,
                        "lag": 13,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:14:07.904507596Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:14:18.921147035Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                }
              ]
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NBLVUYMTJKBQ3AAJVMXF2ZQZXB3ULWIUYHHYQD2OZ4XL2B4B4FRNDZGT",
          "server_name": "nats-0",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.43:4222",
            "10.244.3.56:4222",
            "10.244.1.35:4222"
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
            "tls_timeout": 2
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
              "compress_ok": true
            },
            "stats": {
              "memory": 0,
              "storage": 1100461,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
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
                  "active": 785191564,
                  "peer": "yrzKKRBu"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 787505685,
                  "peer": "cnrtt3eg"
                }
              ],
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:53.245928839Z",
          "now": "2026-12-26T19:14:20.785714022Z",
          "uptime": "27s",
          "mem": 19230720,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 14,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 162,
          "out_msgs": 216,
          "in_bytes": 1222538,
          "out_bytes": 1246674,
          "slow_consumers": 0,
          "subscriptions": 165,
          "http_req_stats": {
            "/healthz": 10,
            "/jsz": 5,
            "/varz": 6
          },
          "config_load_time": "2026-12-26T19:13:53.245928839Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-1:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "server_id": "NDKHQU2RD7VTLGFTRNU2R46DBJ7ZMHKAXWZ7UYCNHJLIWN2LSD6OMXKQ",
          "now": "2026-12-26T19:14:20.697571807Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "total": 0,
            "errors": 0
          },
          "streams": 1,
          "consumers": 0,
          "messages": 12,
          "bytes": 1100461,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "cluster_size": 3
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:14:06.865656857Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-2",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 0,
                        "lag": 13,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 1763554025,
                        "lag": 13,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:14:07.904507596Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:14:18.921147035Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                }
              ]
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NDKHQU2RD7VTLGFTRNU2R46DBJ7ZMHKAXWZ7UYCNHJLIWN2LSD6OMXKQ",
          "server_name": "nats-1",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.56:4222",
            "10.244.1.35:4222",
            "10.244.2.43:4222"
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
            "tls_timeout": 2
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
              "compress_ok": true
            },
            "stats": {
              "memory": 0,
              "storage": 1100461,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "total": 0,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:55.621526593Z",
          "now": "2026-12-26T19:14:20.702783596Z",
          "uptime": "25s",
          "mem": 18321408,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 134,
          "out_msgs": 107,
          "in_bytes": 29498,
          "out_bytes": 18710,
          "slow_consumers": 0,
          "subscriptions": 165,
          "http_req_stats": {
            "/healthz": 10,
            "/jsz": 5,
            "/varz": 5
          },
          "config_load_time": "2026-12-26T19:13:55.621526593Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-2:
    healthz:
    - text: '{"status":"unavailable","error":"JetStream stream ''$G \u003e orders'' is not current"}'
      status: 503
    jsz:
    - text: |-
        {
          "server_id": "NB5HQFFWMLZKE2VWBZWKR7A6G76PC3MAD3NTMP7YZV67I5GOIGHWMVVP",
          "now": "2026-12-26T19:14:20.568319338Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 1100461,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "total": 1,
            "errors": 0
          },
          "streams": 1,
          "consumers": 0,
          "messages": 12,
          "bytes": 1100461,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "cluster_size": 3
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:14:06.865656857Z",
                  "cluster": {
                    "name": "nats",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 1643031446,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": true,
                        "active": 1631984802,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": false,
                        "active": 13648442674,
                        "lag": 13,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 12,
                    "bytes": 1100461,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:14:07.904507596Z",
                    "last_seq": 12,
                    "last_ts": "2026-12-26T19:14:18.921147035Z",
                    "num_subjects": 1,
                    "consumer_count": 0
                  }
                }
              ]
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NB5HQFFWMLZKE2VWBZWKR7A6G76PC3MAD3NTMP7YZV67I5GOIGHWMVVP",
          "server_name": "nats-2",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.35:4222",
            "10.244.2.43:4222",
            "10.244.3.56:4222"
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
            "tls_timeout": 2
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
              "compress_ok": true
            },
            "stats": {
              "memory": 0,
              "storage": 1100461,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "total": 1,
                "errors": 0
              }
            },
            "meta": {
              "name": "nats",
              "leader": "nats-0",
              "peer": "S1Nunr6R",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:13:53.35055042Z",
          "now": "2026-12-26T19:14:20.525725757Z",
          "uptime": "27s",
          "mem": 18915328,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 179,
          "out_msgs": 152,
          "in_bytes": 1233999,
          "out_bytes": 21832,
          "slow_consumers": 0,
          "subscriptions": 165,
          "http_req_stats": {
            "/healthz": 9,
            "/jsz": 5,
            "/varz": 6
          },
          "config_load_time": "2026-12-26T19:13:53.35055042Z",
          "system_account": "$SYS"
        }
      status: 200
