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
    ready: false
status:
  writable: true
  can_lose: 1
  problems:
    not-a-member:
    - nats-2
replies:
  nats-0:
    routez:
    - text: |-
        {
          "server_id": "NCIJ5W72QPVQRM4AGHKX5YM6ST6MSMVXJREJPZ3SG6YLV5YXT4BBA3EM",
          "now": "2026-12-26T19:17:54.566953651Z",
          "num_routes": 1,
          "routes": [
            {
              "rid": 5,
              "remote_id": "NCWZZR6CKOR3GHZKWRT5OMCVRA5ZNENAHGHMRQD2CISKKWDD6NAE7UHZ",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.3.68",
              "port": 36366,
              "start": "2026-12-26T19:17:10.571469876Z",
              "last_activity": "2026-12-26T19:17:41.46930328Z",
              "rtt": "95.086294ms",
              "uptime": "43s",
              "idle": "13s",
              "pending_size": 0,
              "in_msgs": 7,
              "out_msgs": 5,
              "in_bytes": 4623,
              "out_bytes": 3245,
              "subscriptions": 39
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NCIJ5W72QPVQRM4AGHKX5YM6ST6MSMVXJREJPZ3SG6YLV5YXT4BBA3EM",
          "server_name": "nats-0",
          "version": "2.9.10",
          "proto": 1,
          "go": "go1.19.8",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.53:4222",
            "10.244.3.68:4222"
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
          "start": "2026-12-26T19:17:06.245569203Z",
          "now": "2026-12-26T19:17:54.603223068Z",
          "uptime": "48s",
          "mem": 15613952,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 1,
          "remotes": 1,
          "leafnodes": 0,
          "in_msgs": 11,
          "out_msgs": 12,
          "in_bytes": 7172,
          "out_bytes": 7535,
          "slow_consumers": 0,
          "subscriptions": 83,
          "http_req_stats": {
            "/healthz": 5,
            "/routez": 18,
            "/varz": 18
          },
          "config_load_time": "2026-12-26T19:17:06.245569203Z",
          "system_account": "$SYS"
        }
      status: 200
  nats-1:
    routez:
    - text: |-
        {
          "server_id": "NCWZZR6CKOR3GHZKWRT5OMCVRA5ZNENAHGHMRQD2CISKKWDD6NAE7UHZ",
          "now": "2026-12-26T19:17:54.743874672Z",
          "num_routes": 1,
          "routes": [
            {
              "rid": 5,
              "remote_id": "NCIJ5W72QPVQRM4AGHKX5YM6ST6MSMVXJREJPZ3SG6YLV5YXT4BBA3EM",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.2.53",
              "port": 6222,
              "start": "2026-12-26T19:17:10.579632994Z",
              "last_activity": "2026-12-26T19:17:41.47984955Z",
              "rtt": "19.9547ms",
              "uptime": "44s",
              "idle": "13s",
              "pending_size": 0,
              "in_msgs": 5,
              "out_msgs": 7,
              "in_bytes": 3245,
              "out_bytes": 4623,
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
          "now": "2026-12-26T19:17:54.76533868Z",
          "uptime": "45s",
          "mem": 15695872,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 1,
          "remotes": 1,
          "leafnodes": 0,
          "in_msgs": 10,
          "out_msgs": 17,
          "in_bytes": 6371,
          "out_bytes": 10985,
          "slow_consumers": 0,
          "subscriptions": 83,
          "http_req_stats": {
            "/healthz": 5,
            "/routez": 17,
            "/varz": 17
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
          "now": "2026-12-26T19:17:54.691658298Z",
          "num_routes": 0,
          "routes": []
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
            "10.244.1.45:4222"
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
          "now": "2026-12-26T19:17:54.689004723Z",
          "uptime": "48s",
          "mem": 14647296,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 0,
          "remotes": 0,
          "leafnodes": 0,
          "in_msgs": 11,
          "out_msgs": 11,
          "in_bytes": 6931,
          "out_bytes": 7065,
          "slow_consumers": 0,
          "subscriptions": 44,
          "http_req_stats": {
            "/healthz": 2,
            "/routez": 17,
            "/varz": 18
          },
          "config_load_time": "2026-12-26T19:17:05.889837352Z",
          "system_account": "$SYS"
        }
      status: 200
