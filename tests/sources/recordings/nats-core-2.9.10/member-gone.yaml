manifest: nats-core.yaml
images:
- nats:2.9.10
namespace: nats-core-529708
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.53
    ready: true
  nats-1:
    ip: 10.244.3.68
    ready: true
  nats-2:
    ip: 10.244.1.45
    ready: true
status:
  writable: true
  can_lose: 1
  problems:
    member-unresponsive:
    - nats-0
replies:
  nats-0:
    routez:
    - outcome: timeout
    varz:
    - outcome: timeout
  nats-1:
    routez:
    - text: |-
        {
          "server_id": "NCWZZR6CKOR3GHZKWRT5OMCVRA5ZNENAHGHMRQD2CISKKWDD6NAE7UHZ",
          "now": "2026-12-26T19:17:12.334771672Z",
          "num_routes": 2,
          "routes": [
            {
              "rid": 4,
              "remote_id": "ND7ZXER5QHG4AP6HMMTWKTFJGOGKSJUW75RFJGUCPND75NOS22SFUJKN",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.45",
              "port": 6222,
              "start": "2026-12-26T19:17:09.391017197Z",
              "last_activity": "2026-12-26T19:17:11.322822102Z",
              "rtt": "115.105645ms",
              "uptime": "2s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 3,
              "out_msgs": 5,
              "in_bytes": 1737,
              "out_bytes": 3117,
              "subscriptions": 39
            },
            {
              "rid": 5,
              "remote_id": "NCIJ5W72QPVQRM4AGHKX5YM6ST6MSMVXJREJPZ3SG6YLV5YXT4BBA3EM",
              "did_solicit": true,
              "is_configured": false,
              "ip": "10.244.2.53",
              "port": 6222,
              "start": "2026-12-26T19:17:10.579632994Z",
              "last_activity": "2026-12-26T19:17:11.322822102Z",
              "rtt": "17.135828ms",
              "uptime": "1s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 1,
              "out_msgs": 2,
              "in_bytes": 688,
              "out_bytes": 1378,
              "subscriptions": 39
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NCWZZR6CKOR3GHZKWRT5OMCVRA5ZNENAHGHMRQD2CISKKWDD6NAE7UHZ",
          "server_name": "nats-1",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.68:4222",
            "10.244.1.45:4222",
            "10.244.2.53:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 5000000000,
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
          "jetstream": {},
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:17:09.031163357Z",
          "now": "2026-12-26T19:17:12.285153778Z",
          "uptime": "3s",
          "mem": 13074432,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 4,
          "out_msgs": 7,
          "in_bytes": 2425,
          "out_bytes": 4495,
          "slow_consumers": 0,
          "subscriptions": 122,
          "http_req_stats": {
            "/healthz": 1,
            "/routez": 1,
            "/varz": 2
          },
          "config_load_time": "2026-12-26T19:17:09.031163357Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-2:
    routez:
    - text: |-
        {
          "server_id": "ND7ZXER5QHG4AP6HMMTWKTFJGOGKSJUW75RFJGUCPND75NOS22SFUJKN",
          "now": "2026-12-26T19:17:12.297719982Z",
          "num_routes": 2,
          "routes": [
            {
              "rid": 4,
              "remote_id": "NCWZZR6CKOR3GHZKWRT5OMCVRA5ZNENAHGHMRQD2CISKKWDD6NAE7UHZ",
              "did_solicit": false,
              "is_configured": false,
              "ip": "10.244.3.68",
              "port": 38956,
              "start": "2026-12-26T19:17:09.405475915Z",
              "last_activity": "2026-12-26T19:17:11.372407718Z",
              "rtt": "35.479152ms",
              "uptime": "2s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 5,
              "out_msgs": 3,
              "in_bytes": 3117,
              "out_bytes": 1737,
              "subscriptions": 39
            },
            {
              "rid": 5,
              "remote_id": "NCIJ5W72QPVQRM4AGHKX5YM6ST6MSMVXJREJPZ3SG6YLV5YXT4BBA3EM",
              "did_solicit": false,
              "is_configured": false,
              "ip": "10.244.2.53",
              "port": 40744,
              "start": "2026-12-26T19:17:10.525364755Z",
              "last_activity": "2026-12-26T19:17:11.352699305Z",
              "rtt": "2.924588ms",
              "uptime": "1s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 3,
              "out_msgs": 2,
              "in_bytes": 1733,
              "out_bytes": 1160,
              "subscriptions": 39
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "ND7ZXER5QHG4AP6HMMTWKTFJGOGKSJUW75RFJGUCPND75NOS22SFUJKN",
          "server_name": "nats-2",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.45:4222",
            "10.244.3.68:4222",
            "10.244.2.53:4222"
          ],
          "max_connections": 65536,
          "ping_interval": 5000000000,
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
          "jetstream": {},
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:17:05.889837352Z",
          "now": "2026-12-26T19:17:12.335779932Z",
          "uptime": "6s",
          "mem": 13467648,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 2,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 8,
          "out_msgs": 5,
          "in_bytes": 4850,
          "out_bytes": 2897,
          "slow_consumers": 0,
          "subscriptions": 122,
          "http_req_stats": {
            "/healthz": 1,
            "/routez": 3,
            "/varz": 3
          },
          "config_load_time": "2026-12-26T19:17:05.889837352Z",
          "system_account": "$SYS"
        }
      status: 200
