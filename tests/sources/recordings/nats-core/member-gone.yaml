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
          "server_id": "NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW",
          "server_name": "nats-1",
          "now": "2026-12-26T19:16:37.053213445Z",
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
              "uptime": "5s",
              "idle": "4s",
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
              "rtt": "2.290285ms",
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
              "rid": 21,
              "remote_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
              "remote_name": "nats-2",
              "did_solicit": true,
              "is_configured": true,
              "ip": "10.244.1.42",
              "port": 54728,
              "start": "2026-12-26T19:16:34.335785539Z",
              "last_activity": "2026-12-26T19:16:34.360438224Z",
              "rtt": "12.462149ms",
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
              "uptime": "4s",
              "idle": "4s",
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
              "uptime": "4s",
              "idle": "4s",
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
              "uptime": "3s",
              "idle": "3s",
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
              "last_activity": "2026-12-26T19:16:37.037784995Z",
              "rtt": "24.173572ms",
              "uptime": "5s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 0,
              "out_msgs": 1,
              "in_bytes": 0,
              "out_bytes": 1502,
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
              "last_activity": "2026-12-26T19:16:37.037784995Z",
              "rtt": "95.212347ms",
              "uptime": "4s",
              "idle": "0s",
              "pending_size": 0,
              "in_msgs": 1,
              "out_msgs": 1,
              "in_bytes": 1496,
              "out_bytes": 1502,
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
          "now": "2026-12-26T19:16:37.053518378Z",
          "uptime": "32s",
          "mem": 22077440,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 8,
          "remotes": 2,
          "leafnodes": 0,
          "in_msgs": 1,
          "in_bytes": 1496,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 2,
          "out_bytes": 3004,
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
    - text: "{\n  \"server_id\": \"ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS\",\n  \"server_name\": \"nats-2\",\n  \"now\": \"2026-12-26T19:16:37.010979299Z\",\n  \"num_routes\": 8,\n  \"routes\": [\n    {\n      \"rid\": 7,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.047628105Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.154808797Z\",\n      \"rtt\": \"39.354224ms\",\n      \"uptime\": \"4s\",\n      \"idle\": \"4s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 17,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\"\
        : \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 47574,\n      \"start\": \"2026-12-26T19:16:34.120436326Z\",\n      \"last_activity\": \"2026-12-26T19:16:34.277402662Z\",\n      \"rtt\": \"11.626617ms\",\n      \"uptime\": \"2s\",\n      \"idle\": \"2s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 18,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:34.342078355Z\",\n      \"last_activity\": \"2026-12-26T19:16:34.428486752Z\",\n      \"rtt\": \"9.886851ms\",\n      \"uptime\": \"2s\",\n      \"idle\": \"2s\",\n  \
        \    \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 6,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.044565461Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.299973125Z\",\n      \"rtt\": \"46.265921ms\",\n      \"uptime\": \"4s\",\n      \"idle\": \"4s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 12,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\"\
        ,\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 47196,\n      \"start\": \"2026-12-26T19:16:32.740096303Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.756120519Z\",\n      \"rtt\": \"17.094147ms\",\n      \"uptime\": \"4s\",\n      \"idle\": \"4s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 13,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.759894571Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.869224769Z\",\n      \"rtt\": \"809\xB5s\",\n      \"uptime\": \"4s\",\n      \"idle\": \"4s\",\n      \"pending_size\"\
        : 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 5,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 47194,\n      \"start\": \"2026-12-26T19:16:31.971002664Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.499123963Z\",\n      \"rtt\": \"485\xB5s\",\n      \"uptime\": \"5s\",\n      \"idle\": \"4s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 53,\n      \"account\": \"$SYS\",\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 8,\n      \"remote_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n      \"remote_name\": \"nats-1\"\
        ,\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.3.65\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.15490492Z\",\n      \"last_activity\": \"2026-12-26T19:16:33.174296105Z\",\n      \"rtt\": \"23.735351ms\",\n      \"uptime\": \"4s\",\n      \"idle\": \"3s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 53,\n      \"account\": \"$SYS\",\n      \"compression\": \"off\"\n    }\n  ]\n}"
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
          "now": "2026-12-26T19:16:37.036859599Z",
          "uptime": "35s",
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
          "out_msgs": 2,
          "out_bytes": 2992,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 0,
          "stalled_clients": 0,
          "subscriptions": 167,
          "http_req_stats": {
            "/healthz": 4,
            "/routez": 12,
            "/varz": 12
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
