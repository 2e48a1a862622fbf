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
    ready: false
  nats-1:
    ip: 10.244.3.49
    ready: true
  nats-2:
    ip: 10.244.1.31
    ready: true
status:
  leaders:
  - nats-2
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - nats-0
    under-replicated:
    - nats-1
  in_sync:
  - nats-1
  - nats-2
replies:
  nats-0:
    healthz:
    - outcome: timeout
    jsz:
    - outcome: timeout
    varz:
    - outcome: timeout
  nats-1:
    healthz:
    - text: '{"status":"ok"}'
      status: 200
    jsz:
    - text: |-
        {
          "server_id": "NAACL3SAHVVMUJ5OIDPJO775EN66EYGJM4TW3POSZLQNA6UE5N3YWVR3",
          "now": "2026-12-26T19:12:42.727092717Z",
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
            "leader": "nats-2",
            "peer": "cnrtt3eg",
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
                    "leader": "nats-1",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 15231204052,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-2",
                        "current": true,
                        "active": 230825804,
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
              "leader": "nats-2",
              "peer": "cnrtt3eg",
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.899988263Z",
          "now": "2026-12-26T19:12:42.77697248Z",
          "uptime": "38s",
          "mem": 17387520,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 2,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 186,
          "out_msgs": 227,
          "in_bytes": 25627,
          "out_bytes": 36765,
          "slow_consumers": 0,
          "subscriptions": 178,
          "http_req_stats": {
            "/healthz": 17,
            "/jsz": 12,
            "/varz": 12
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
          "now": "2026-12-26T19:12:42.820121617Z",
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
                "current": false,
                "active": 15043240338,
                "lag": 9,
                "peer": "S1Nunr6R"
              },
              {
                "name": "nats-1",
                "current": true,
                "active": 610517390,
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
                    "leader": "nats-1",
                    "replicas": [
                      {
                        "name": "nats-0",
                        "current": false,
                        "active": 19301577940,
                        "lag": 3,
                        "peer": "S1Nunr6R"
                      },
                      {
                        "name": "nats-1",
                        "current": true,
                        "active": 323074815,
                        "lag": 3,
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
                  "current": false,
                  "active": 15065099289,
                  "lag": 9,
                  "peer": "S1Nunr6R"
                },
                {
                  "name": "nats-1",
                  "current": true,
                  "active": 632376341,
                  "peer": "yrzKKRBu"
                }
              ],
              "cluster_size": 3
            }
          },
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:12:03.608759098Z",
          "now": "2026-12-26T19:12:42.835003985Z",
          "uptime": "39s",
          "mem": 18006016,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 150,
          "out_msgs": 167,
          "in_bytes": 26587,
          "out_bytes": 24978,
          "slow_consumers": 0,
          "subscriptions": 178,
          "http_req_stats": {
            "/healthz": 17,
            "/jsz": 12,
            "/varz": 12
          },
          "config_load_time": "2026-12-26T19:12:03.608759098Z",
          "system_account": "$SYS"
        }
      status: 200
