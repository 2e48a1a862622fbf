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
  leaders: []
  writable: false
  can_lose: 0
  problems:
    no-quorum:
    - nats-0
    - nats-1
    - nats-2
replies:
  nats-0:
    healthz:
    - text: '{"status":"unavailable","error":"JetStream has not established contact with a meta leader"}'
      status: 503
    jsz:
    - text: |-
        {
          "server_id": "NCLZTZJFWMN7FBRSPBEXCESJWETCOAYZSNDDP2VXMXEVW6UYXGMYPJDA",
          "now": "2026-12-26T19:13:04.276473364Z",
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
            "peer": "fqA4S4SK",
            "cluster_size": 3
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
                "total": 2,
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
                        "name": "nats-1",
                        "current": true,
                        "active": 8775242922,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 8776660199,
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
              "peer": "fqA4S4SK",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.709992276Z",
          "now": "2026-12-26T19:13:04.297100984Z",
          "uptime": "1m0s",
          "mem": 17231872,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 2,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 250,
          "out_msgs": 245,
          "in_bytes": 35444,
          "out_bytes": 32506,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 26,
            "/jsz": 19,
            "/varz": 19
          },
          "config_load_time": "2026-12-26T19:12:03.709992276Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-1:
    healthz:
    - text: '{"status":"unavailable","error":"JetStream has not established contact with a meta leader"}'
      status: 503
    jsz:
    - text: |-
        {
          "server_id": "NAACL3SAHVVMUJ5OIDPJO775EN66EYGJM4TW3POSZLQNA6UE5N3YWVR3",
          "now": "2026-12-26T19:13:04.267887758Z",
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
            "errors": 1
          },
          "streams": 1,
          "consumers": 0,
          "messages": 1,
          "bytes": 41,
          "meta_cluster": {
            "name": "nats",
            "peer": "fqA4S4SK",
            "cluster_size": 3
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
                "total": 2,
                "errors": 1
              },
              "stream_detail": [
                {
                  "name": "orders",
                  "created": "2026-12-26T19:12:08.426340999Z",
                  "cluster": {
                    "name": "nats",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 8773387132,
                        "lag": 1,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 55844904998,
                        "lag": 4,
                        "peer": "yrzKKRBu"
                      },
                      {
                        "name": "nats-2",
                        "current": false,
                        "active": 16700576138,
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
                "total": 1,
                "errors": 1
              }
            },
            "meta": {
              "name": "nats",
              "peer": "fqA4S4SK",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.899988263Z",
          "now": "2026-12-26T19:13:04.271225446Z",
          "uptime": "1m0s",
          "mem": 17649664,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 2,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 250,
          "out_msgs": 294,
          "in_bytes": 30732,
          "out_bytes": 40082,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 25,
            "/jsz": 19,
            "/varz": 19
          },
          "config_load_time": "2026-12-26T19:12:03.899988263Z",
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
          "server_id": "ND33PPECG7Z7SEYCEO2S5JUWGNU3DHPNA3OFCCOPFN46SDHUSBJUHXJR",
          "now": "2026-12-26T19:13:04.28040183Z",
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
            "leader": "nats-2",
            "peer": "cnrtt3eg",
            "replicas": [
              {
                "name": "nats-0",
                "current": true,
                "active": 9074358858,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-1",
                "current": true,
                "active": 9068470543,
                "peer": "yrzKKRBu"
              }
            ],
            "cluster_size": 3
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
                "total": 2,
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
                        "active": 7772945398,
                        "lag": 4,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": false,
                        "active": 16708909083,
                        "lag": 4,
                        "peer": "yrzKKRBu"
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
              "leader": "nats-2",
              "peer": "cnrtt3eg",
              "replicas": [
                {
                  "name": "nats-0",
                  "current": true,
                  "active": 9076958944,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 9071070629,
                  "peer": "yrzKKRBu"
                }
              ],
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.608759098Z",
          "now": "2026-12-26T19:13:04.282983809Z",
          "uptime": "1m0s",
          "mem": 18137088,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 222,
          "out_msgs": 255,
          "in_bytes": 31799,
          "out_bytes": 29340,
          "slow_consumers": 0,
          "subscriptions": 169,
          "http_req_stats": {
            "/healthz": 25,
            "/jsz": 19,
            "/varz": 19
          },
          "config_load_time": "2026-12-26T19:12:03.608759098Z",
          "system_account": "$SYS"
        }
      status: 200
