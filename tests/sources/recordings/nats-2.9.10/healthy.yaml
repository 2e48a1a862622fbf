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
    ready: false
status:
  software: nats
  leaders:
  - nats-1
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
          "server_id": "NCLZTZJFWMN7FBRSPBEXCESJWETCOAYZSNDDP2VXMXEVW6UYXGMYPJDA",
          "now": "2026-12-26T19:12:08.788732367Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 0,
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
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "cluster_size": 3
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
                "total": 1,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-0",
                    "replicas": [
                      {
                        "name": "nats-1",
                        "current": true,
                        "active": 113689771,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 113415162,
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
              "storage": 0,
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
              "leader": "nats-1",
              "peer": "yrzKKRBu",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.709992276Z",
          "now": "2026-12-26T19:12:08.816244854Z",
          "uptime": "5s",
          "mem": 15265792,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 2,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 41,
          "out_msgs": 51,
          "in_bytes": 13211,
          "out_bytes": 16916,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 4,
            "/jsz": 2,
            "/varz": 2
          },
          "config_load_time": "2026-12-26T19:12:03.709992276Z",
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
          "server_id": "NAACL3SAHVVMUJ5OIDPJO775EN66EYGJM4TW3POSZLQNA6UE5N3YWVR3",
          "now": "2026-12-26T19:12:08.825353917Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 0,
          "reserved_memory": 0,
          "reserved_storage": 0,
          "accounts": 1,
          "ha_assets": 2,
          "api": {
            "total": 1,
            "errors": 1
          },
          "streams": 1,
          "consumers": 0,
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 394334508,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-2",
                "current": true,
                "active": 394270533,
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
              "storage": 0,
              "reserved_memory": 18446744073709551615,
              "reserved_storage": 18446744073709551615,
              "accounts": 0,
              "ha_assets": 0,
              "api": {
                "total": 1,
                "errors": 1
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-0",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 149655390,
                        "lag": 1,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-2",
                        "current": false,
                        "active": 0,
                        "lag": 1,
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
          ]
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
              "storage": 0,
              "reserved_memory": 0,
              "reserved_storage": 0,
              "accounts": 1,
              "ha_assets": 2,
              "api": {
                "total": 1,
                "errors": 1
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
                  "active": 393481610,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-2",
                  "current": true,
                  "active": 393417635,
                  "peer": "cnrtt3eg"
                }
              ],
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.899988263Z",
          "now": "2026-12-26T19:12:08.824482552Z",
          "uptime": "4s",
          "mem": 15024128,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 51,
          "out_msgs": 47,
          "in_bytes": 13842,
          "out_bytes": 13263,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 3,
            "/jsz": 1,
            "/varz": 2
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
          "now": "2026-12-26T19:12:08.846519618Z",
          "config": {
            "max_memory": 1048576,
            "max_storage": 1048576,
            "store_dir": "/data/jetstream",
            "compress_ok": true
          },
          "memory": 0,
          "storage": 0,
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
          "messages": 0,
          "bytes": 0,
          "meta_cluster": {
            "name": "nats",
            "leader": "nats-1",
            "peer": "yrzKKRBu",
            "cluster_size": 3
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
                "total": 0,
                "errors": 0
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "leader": "nats-0",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": true,
                        "active": 171016902,
                        "lag": 1,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 0,
                        "lag": 1,
                        "peer": "yrzKKRBu"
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
              "storage": 0,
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
              "leader": "nats-1",
              "peer": "yrzKKRBu",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.608759098Z",
          "now": "2026-12-26T19:12:08.837204928Z",
          "uptime": "5s",
          "mem": 15216640,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 36,
          "out_msgs": 30,
          "in_bytes": 11813,
          "out_bytes": 9567,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 4,
            "/jsz": 1,
            "/varz": 2
          },
          "config_load_time": "2026-12-26T19:12:03.608759098Z",
          "system_account": "$SYS"
        }
      status: 200
