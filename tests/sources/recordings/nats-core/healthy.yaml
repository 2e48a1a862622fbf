manifest: nats-core.yaml
images:
- nats:2.15.1
namespace: nats-core-3e4e76
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.2.49
    ready: true
  nats-1:
    ip: 10.244.3.65
    ready: true
  nats-2:
    ip: 10.244.1.42
    ready: true
status:
  software: nats-core
  leaders: []
  writable: true
  can_lose: 2
  problems: {}
  gaps: []
  in_sync:
  - nats-0
  - nats-1
  - nats-2
replies:
  nats-0:
    routez:
    - text: |-
        {
          "server_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
          "server_name": "nats-0",
          "now": "2026-12-26T19:16:34.692737754Z",
          "num_routes": 8,
          "routes": [
            {
              "rid": 7,
              "remote_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
              "remote_name": "nats-1",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.3.65",
              "port": 6222,
              "start": "2026-12-26T19:16:32.028850235Z",
              "last_activity": "2026-12-26T19:16:32.356727911Z",
              "rtt": "12.491282ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 12,
              "remote_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
              "remote_name": "nats-1",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.3.65",
              "port": 46312,
              "start": "2026-12-26T19:16:32.601393483Z",
              "last_activity": "2026-12-26T19:16:32.611248926Z",
              "rtt": "52.937079ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 16,
              "remote_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
              "remote_name": "nats-1",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.3.65",
              "port": 6222,
              "start": "2026-12-26T19:16:32.99073077Z",
              "last_activity": "2026-12-26T19:16:33.163409668Z",
              "rtt": "21.684592ms",
              "uptime": "1s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 8,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 56150,
              "start": "2026-12-26T19:16:32.028957505Z",
              "last_activity": "2026-12-26T19:16:32.462847205Z",
              "rtt": "27.706405ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 13,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 6222,
              "start": "2026-12-26T19:16:32.742824209Z",
              "last_activity": "2026-12-26T19:16:32.764927624Z",
              "rtt": "11.447251ms",
              "uptime": "1s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 14,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 56166,
              "start": "2026-12-26T19:16:32.764288333Z",
              "last_activity": "2026-12-26T19:16:32.815809077Z",
              "rtt": "2.035697ms",
              "uptime": "1s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 6,
              "remote_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
              "remote_name": "nats-1",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.3.65",
              "port": 6222,
              "start": "2026-12-26T19:16:31.966403846Z",
              "last_activity": "2026-12-26T19:16:33.161180604Z",
              "rtt": "13.258824ms",
              "uptime": "2s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 53,
              "account": "$SYS",
              "compression": "off"
            },
            {
              "rid": 9,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 6222,
              "start": "2026-12-26T19:16:32.335820725Z",
              "last_activity": "2026-12-26T19:16:32.519914325Z",
              "rtt": "17.584035ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 53,
              "account": "$SYS",
              "compression": "off"
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
          "server_name": "nats-0",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.2.49:4222",
            "10.244.3.65:4222",
            "10.244.1.42:4222"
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
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {},
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:16:01.646847126Z",
          "now": "2026-12-26T19:16:34.719835034Z",
          "uptime": "33s",
          "mem": 21626880,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 1,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 0,
          "in_bytes": 0,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 0,
          "out_bytes": 0,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 167,
          "http_req_stats": {
            "/healthz": 4,
            "/routez": 11,
            "/varz": 11
          },
          "config_load_time": "2026-12-26T19:16:01.646847126Z",
          "config_digest": "sha256:e048fa9e3c51581fb18a96795da1ae0a36bc27c0046b587383343863605ce92b",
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
    routez:
    - text: |-
        {
          "server_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
          "server_name": "nats-1",
          "now": "2026-12-26T19:16:34.720658068Z",
          "num_routes": 8,
          "routes": [
            {
              "rid": 7,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 54708,
              "start": "2026-12-26T19:16:32.023445048Z",
              "last_activity": "2026-12-26T19:16:32.133575466Z",
              "rtt": "1.723563ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 20,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 6222,
              "start": "2026-12-26T19:16:34.147590551Z",
              "last_activity": "2026-12-26T19:16:34.27032607Z",
              "rtt": "42.460343ms",
              "uptime": "0s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 21,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 54728,
              "start": "2026-12-26T19:16:34.335785539Z",
              "last_activity": "2026-12-26T19:16:34.360438224Z",
              "rtt": "0s",
              "uptime": "0s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 8,
              "remote_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
              "remote_name": "nats-0",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.2.49",
              "port": 39710,
              "start": "2026-12-26T19:16:32.057266045Z",
              "last_activity": "2026-12-26T19:16:32.178356479Z",
              "rtt": "7.255428ms",
              "uptime": "2s",
              "idle": "2s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 12,
              "remote_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
              "remote_name": "nats-0",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.2.49",
              "port": 6222,
              "start": "2026-12-26T19:16:32.498252517Z",
              "last_activity": "2026-12-26T19:16:33.024551246Z",
              "rtt": "12.508868ms",
              "uptime": "2s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 15,
              "remote_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
              "remote_name": "nats-0",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.2.49",
              "port": 39724,
              "start": "2026-12-26T19:16:33.162473326Z",
              "last_activity": "2026-12-26T19:16:33.261713782Z",
              "rtt": "78.390234ms",
              "uptime": "1s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 0,
              "compression": "off"
            },
            {
              "rid": 6,
              "remote_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
              "remote_name": "nats-0",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.2.49",
              "port": 39694,
              "start": "2026-12-26T19:16:31.997319423Z",
              "last_activity": "2026-12-26T19:16:33.065251802Z",
              "rtt": "24.173572ms",
              "uptime": "2s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 53,
              "account": "$SYS",
              "compression": "off"
            },
            {
              "rid": 9,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 54716,
              "start": "2026-12-26T19:16:32.208177138Z",
              "last_activity": "2026-12-26T19:16:33.162364795Z",
              "rtt": "95.212347ms",
              "uptime": "2s",
              "idle": "1s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 0,
              "in_bytes": 0,
              "out_bytes": 0,
              "subscriptions": 53,
              "account": "$SYS",
              "compression": "off"
            }
          ]
        }
      status: 200
    varz:
    - text: |-
        {
          "server_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
          "server_name": "nats-1",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.3.65:4222",
            "10.244.1.42:4222",
            "10.244.2.49:4222"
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
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {},
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:16:04.747744339Z",
          "now": "2026-12-26T19:16:34.71953644Z",
          "uptime": "29s",
          "mem": 22077440,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0.5,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 0,
          "in_bytes": 0,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 0,
          "out_bytes": 0,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 167,
          "http_req_stats": {
            "/healthz": 3,
            "/routez": 9,
            "/varz": 10
          },
          "config_load_time": "2026-12-26T19:16:04.747744339Z",
          "config_digest": "sha256:ab35bc48bdc7ee217574a7590fb14e14463d19246cc758b6379ce6b5eb7bd32c",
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
    routez:
    - text: "{\n  \"server_id\": \"ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS\",\n  \"server_name\": \"nats-2\",\n  \"now\": \"2026-12-26T19:16:34.735882855Z\",\n  \"num_routes\": 8,\n  \"routes\": [\n    {\n      \"rid\": 7,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.047628105Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.154808797Z\",\n      \"rtt\": \"39.354224ms\",\n      \"uptime\": \"2s\",\n      \"idle\": \"2s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 17,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\"\
        : \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 47574,\n      \"start\": \"2026-12-26T19:16:34.120436326Z\",\n      \"last_activity\": \"2026-12-26T19:16:34.277402662Z\",\n      \"rtt\": \"0s\",\n      \"uptime\": \"0s\",\n      \"idle\": \"0s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 18,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:34.342078355Z\",\n      \"last_activity\": \"2026-12-26T19:16:34.428486752Z\",\n      \"rtt\": \"0s\",\n      \"uptime\": \"0s\",\n      \"idle\": \"0s\",\n      \"pending_size\"\
        : 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 6,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.044565461Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.299973125Z\",\n      \"rtt\": \"46.265921ms\",\n      \"uptime\": \"2s\",\n      \"idle\": \"2s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 12,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\"\
        : true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 47196,\n      \"start\": \"2026-12-26T19:16:32.740096303Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.756120519Z\",\n      \"rtt\": \"17.094147ms\",\n      \"uptime\": \"1s\",\n      \"idle\": \"1s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 13,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.759894571Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.869224769Z\",\n      \"rtt\": \"809\xB5s\",\n      \"uptime\": \"1s\",\n      \"idle\": \"1s\",\n      \"pending_size\": 0,\n      \"in_msgs\"\
        : 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 5,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 47194,\n      \"start\": \"2026-12-26T19:16:31.971002664Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.499123963Z\",\n      \"rtt\": \"485\xB5s\",\n      \"uptime\": \"2s\",\n      \"idle\": \"2s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 53,\n      \"account\": \"$SYS\",\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 8,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\",\n      \"did_solicit\"\
        : true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.15490492Z\",\n      \"last_activity\": \"2026-12-26T19:16:33.174296105Z\",\n      \"rtt\": \"23.735351ms\",\n      \"uptime\": \"2s\",\n      \"idle\": \"1s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 53,\n      \"account\": \"$SYS\",\n      \"compression\": \"off\"\n    }\n  ]\n}"
      status: 200
    varz:
    - text: |-
        {
          "server_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
          "server_name": "nats-2",
          "version": "2.15.1",
          "proto": 1,
          "go": "go1.27.2",
          "host": "0.0.0.0",
          "port": 4222,
          "auth_required": true,
          "connect_urls": [
            "10.244.1.42:4222",
            "10.244.2.49:4222",
            "10.244.3.65:4222"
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
            "tls_timeout": 2,
            "pool_size": 3
          },
          "gateway": {},
          "leaf": {},
          "mqtt": {},
          "websocket": {},
          "jetstream": {},
          "tls_timeout": 2,
          "write_deadline": 10000000000,
          "start": "2026-12-26T19:16:01.565789084Z",
          "now": "2026-12-26T19:16:34.723150734Z",
          "uptime": "33s",
          "mem": 22151168,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 0,
          "in_bytes": 0,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 0,
          "out_bytes": 0,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 167,
          "http_req_stats": {
            "/healthz": 4,
            "/routez": 10,
            "/varz": 11
          },
          "config_load_time": "2026-12-26T19:16:01.565789084Z",
          "config_digest": "sha256:c142d051d34b8e51af7d7f7a81ac4f52a7d74b085de42937fba9a4a461650790",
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
