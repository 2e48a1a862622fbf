manifest: nats.yaml
images:
- nats:2.9.10
namespace: nats-f17fd8
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.38
    ready: true
  nats-1:
    ip: 10.244.3.49
    ready: true
  nats-2:
    ip: 10.244.1.31
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    not-a-member:
    - nats-1
replies:
  nats-0:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "server_id": "NCLZTZJFWMN7FBRSPBEXCESJWETCOAYZSNDDP2VXMXEVW6UYXGMYPJDA",
          "now": "2026-12-26T19:13:18.426219457Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 41,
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
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "replicas": [
              {
                "name": "nats-2",
                "current": true,
                "active": 233296648,
                "peer": "cnrtt3eg"
              }
            ],
            "cluster_size": 2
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
                "total": 3,
                "errors": 1
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-1",
                    "replicas": [
                      {
                        "name": "nats-2",
                        "current": false,
                        "active": 189666706,
                        "lag": 1,
                        "peer": "cnrtt3eg"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:12:18.478542575Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:12:18.478542575Z",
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
          "server_id": "NCLZTZJFWMN7FBRSPBEXCESJWETCOAYZSNDDP2VXMXEVW6UYXGMYPJDA",
          "server_name": "nats-0",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.38:4222",
            "10.244.3.49:4222",
            "10.244.1.31:4222"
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
              "storage": 41,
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
              "replicas": [
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 187873110,
                  "peer": "cnrtt3eg"
                }
              ],
              "cluster_size": 2
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.709992276Z",
          "now": "2026-12-26T19:13:18.380794537Z",
          "uptime": "1m14s",
          "mem": 17494016,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 5,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 387,
          "out_msgs": 363,
          "in_bytes": 49104,
          "out_bytes": 50384,
          "slow_consumers": 0,
          "subscriptions": 155,
          "http_req_stats": {
            "/healthz": 35,
            "/jsz": 27,
            "/varz": 28
          },
          "config_load_time": "2026-12-26T19:12:03.709992276Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-1:
    healthz:
    - text: '{"status":"unavailable","error":"JetStream not enabled (10076)"}'
      status: 503
    jsz:
    - text: |-
        {
          "server_id": "NAACL3SAHVVMUJ5OIDPJO775EN66EYGJM4TW3POSZLQNA6UE5N3YWVR3",
          "now": "2026-12-26T19:13:18.484683244Z",
          "disabled": true,
          "config": {
            "max_memory": 0,
            "max_storage": 0
          },
          "memory": 0,
          "storage": 0,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 0,
          "ha_assets": 0,
          "api": {
            "total": 0,
            "errors": 0
          },
          "streams": 0,
          "consumers": 0,
          "messages": 0,
          "bytes": 0
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NAACL3SAHVVMUJ5OIDPJO775EN66EYGJM4TW3POSZLQNA6UE5N3YWVR3",
          "server_name": "nats-1",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.49:4222",
            "10.244.1.31:4222",
            "10.244.2.38:4222"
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
              "storage": 41,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "total": 3,
                "errors": 1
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
          "start": "2026-12-26T19:12:03.899988263Z",
          "now": "2026-12-26T19:13:18.461485753Z",
          "uptime": "1m14s",
          "mem": 18702336,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0.5,
          "connections": 0,
          "total_connections": 2,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 363,
          "out_msgs": 401,
          "in_bytes": 44199,
          "out_bytes": 55574,
          "slow_consumers": 0,
          "subscriptions": 155,
          "http_req_stats": {
            "/healthz": 37,
            "/jsz": 27,
            "/varz": 28
          },
          "config_load_time": "2026-12-26T19:12:03.899988263Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-2:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "server_id": "ND33PPECG7Z7SEYCEO2S5JUWGNU3DHPNA3OFCCOPFN46SDHUSBJUHXJR",
          "now": "2026-12-26T19:13:18.452694973Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 41,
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
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-0",
            "peer": "S1Nunr6R",
            "cluster_size": 2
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
                "total": 3,
                "errors": 1
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-1",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 8953352134,
                        "lag": 5,
                        "peer": "S1Nunr6R"
                      }
                    ]
                  },
                  "state": {
                    "messages": 1,
                    "bytes": 41,
                    "first_seq": 1,
                    "first_ts": "2026-12-26T19:12:18.478542575Z",
                    "last_seq": 1,
                    "last_ts": "2026-12-26T19:12:18.478542575Z",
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
          "server_id": "ND33PPECG7Z7SEYCEO2S5JUWGNU3DHPNA3OFCCOPFN46SDHUSBJUHXJR",
          "server_name": "nats-2",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.31:4222",
            "10.244.2.38:4222",
            "10.244.3.49:4222"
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
              "storage": 41,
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
              "cluster_size": 2
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.608759098Z",
          "now": "2026-12-26T19:13:18.459774599Z",
          "uptime": "1m14s",
          "mem": 18399232,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 2,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 339,
          "out_msgs": 324,
          "in_bytes": 48213,
          "out_bytes": 37214,
          "slow_consumers": 0,
          "subscriptions": 155,
          "http_req_stats": {
            "/healthz": 36,
            "/jsz": 28,
            "/varz": 28
          },
          "config_load_time": "2026-12-26T19:12:03.608759098Z",
          "system_account": "$SYS"
        }
      status: 200
