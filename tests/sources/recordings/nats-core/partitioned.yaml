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
    not-a-member:
    - nats-2
replies:
  nats-0:
    routez:
    - text: |-
        {
          "server_id": "NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6",
          "server_name": "nats-0",
          "now": "2026-12-26T19:16:57.373152073Z",
          "num_routes": 4,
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
              "rtt": "11.784973ms",
              "uptime": "25s",
              "idle": "25s",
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
              "rtt": "4.665778ms",
              "uptime": "24s",
              "idle": "24s",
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
              "rtt": "16.173308ms",
              "uptime": "24s",
              "idle": "24s",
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
              "last_activity": "2026-12-26T19:16:52.785780074Z",
              "rtt": "11.90492ms",
              "uptime": "25s",
              "idle": "4s",
              "pending_size": 0,
              "in_msgs": 4,
              "out_msgs": 3,
              "in_bytes": 6041,
              "out_bytes": 4525,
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
          "start": "2026-12-26T19:16:01.646847126Z",
          "now": "2026-12-26T19:16:57.484647029Z",
          "uptime": "55s",
          "mem": 22020096,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 4,
          "remotes": 1,
          "leafnodes": 0,
          "in_msgs": 7,
          "in_bytes": 10562,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 6,
          "out_bytes": 9050,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 4,
          "stalled_clients": 0,
          "subscriptions": 114,
          "http_req_stats": {
            "/healthz": 6,
            "/routez": 20,
            "/varz": 20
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
            "routes": 4,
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
    - text: "{\n  \"server_id\": \"NCUTZYHAAMDF7AFKOOQ2OXBZFTTRCPGEYXEFYPYTE2VD2XT5CJOFVUSW\",\n  \"server_name\": \"nats-1\",\n  \"now\": \"2026-12-26T19:16:57.522545429Z\",\n  \"num_routes\": 4,\n  \"routes\": [\n    {\n      \"rid\": 8,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 39710,\n      \"start\": \"2026-12-26T19:16:32.057266045Z\",\n      \"last_activity\": \"2026-12-26T19:16:32.178356479Z\",\n      \"rtt\": \"278\xB5s\",\n      \"uptime\": \"25s\",\n      \"idle\": \"25s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 12,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\"\
        : \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 6222,\n      \"start\": \"2026-12-26T19:16:32.498252517Z\",\n      \"last_activity\": \"2026-12-26T19:16:33.024551246Z\",\n      \"rtt\": \"351\xB5s\",\n      \"uptime\": \"25s\",\n      \"idle\": \"24s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 15,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 39724,\n      \"start\": \"2026-12-26T19:16:33.162473326Z\",\n      \"last_activity\": \"2026-12-26T19:16:33.261713782Z\",\n      \"rtt\": \"226\xB5s\",\n      \"uptime\": \"24s\",\n      \"idle\": \"24s\",\n   \
        \   \"pending_size\": 0,\n      \"in_msgs\": 0,\n      \"out_msgs\": 0,\n      \"in_bytes\": 0,\n      \"out_bytes\": 0,\n      \"subscriptions\": 0,\n      \"compression\": \"off\"\n    },\n    {\n      \"rid\": 6,\n      \"remote_id\": \"NDAI4J7376YSAFWEEPYF6ZHXYZKEJIMG5L2SU36YSGBF5BW3NOZXWBI6\",\n      \"remote_name\": \"nats-0\",\n      \"did_solicit\": true,\n      \"is_configured\": true,\n      \"ip\": \"10.244.2.49\",\n      \"port\": 39694,\n      \"start\": \"2026-12-26T19:16:31.997319423Z\",\n      \"last_activity\": \"2026-12-26T19:16:52.788012554Z\",\n      \"rtt\": \"394\xB5s\",\n      \"uptime\": \"25s\",\n      \"idle\": \"4s\",\n      \"pending_size\": 0,\n      \"in_msgs\": 3,\n      \"out_msgs\": 4,\n      \"in_bytes\": 4525,\n      \"out_bytes\": 6041,\n      \"subscriptions\": 53,\n      \"account\": \"$SYS\",\n      \"compression\": \"off\"\n    }\n  ]\n}"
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
          "now": "2026-12-26T19:16:57.653931831Z",
          "uptime": "52s",
          "mem": 22077440,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 4,
          "remotes": 1,
          "leafnodes": 0,
          "in_msgs": 6,
          "in_bytes": 9046,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 8,
          "out_bytes": 12082,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 4,
          "stalled_clients": 0,
          "subscriptions": 114,
          "http_req_stats": {
            "/healthz": 6,
            "/routez": 19,
            "/varz": 19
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
            "routes": 4,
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
    - text: |-
        {
          "server_id": "ND275H47FCVFBJFV56E5RR4PKKYTDZEIYGBVFYVIYPJCN3STUSVG6YDS",
          "server_name": "nats-2",
          "now": "2026-12-26T19:16:57.486851357Z",
          "num_routes": 0,
          "routes": []
        }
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
          "start": "2026-12-26T19:16:01.565789084Z",
          "now": "2026-12-26T19:16:57.373824482Z",
          "uptime": "55s",
          "mem": 22544384,
          "cores": 2,
          "gomaxprocs": 2,
          "cpu": 0,
          "connections": 0,
          "total_connections": 0,
          "routes": 0,
          "remotes": 0,
          "leafnodes": 0,
          "in_msgs": 5,
          "in_bytes": 7537,
          "in_client_msgs": 0,
          "in_client_bytes": 0,
          "out_msgs": 8,
          "out_bytes": 12070,
          "out_client_msgs": 0,
          "out_client_bytes": 0,
          "slow_consumers": 0,
          "stale_connections": 8,
          "stalled_clients": 0,
          "subscriptions": 61,
          "http_req_stats": {
            "/healthz": 5,
            "/routez": 19,
            "/varz": 20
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
            "routes": 8,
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
