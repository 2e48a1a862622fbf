manifest: nats.yaml
images:
- nats:2.15.1
namespace: nats-80b29e
application: nats
replicas:
  nats: 3
pods:
  nats-0:
    ip: 10.244.3.63
    ready: false
  nats-1:
    ip: 10.244.1.40
    ready: false
  nats-2:
    ip: 10.244.2.48
    ready: false
status:
  writable: null
  can_lose: null
  problems: {}
  roles:
    nats-0: server
    nats-1: server
    nats-2: server
replies:
  nats-0:
    healthz:
    - text: "INFO {\"server_id\":\"NDW5JSBGOSWA44FRWPOWOXMA2E2FPJJ27LXN7SBDPIVHCPG6MJEXWHQD\",\"server_name\":\"nats-0\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":17,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.3.63:4222\",\"10.244.2.48:4222\",\"10.244.1.40:4222\"],\"api_lvl\":5,\"xkey\":\"XDELDYOGGTDS2KZZABW4SRVGJWO3DUUUUPRVGUN63JZSBM3FS6RCH7TB\"} \r\n"
    jsz:
    - text: "INFO {\"server_id\":\"NDW5JSBGOSWA44FRWPOWOXMA2E2FPJJ27LXN7SBDPIVHCPG6MJEXWHQD\",\"server_name\":\"nats-0\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":16,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.3.63:4222\",\"10.244.2.48:4222\",\"10.244.1.40:4222\"],\"api_lvl\":5,\"xkey\":\"XDELDYOGGTDS2KZZABW4SRVGJWO3DUUUUPRVGUN63JZSBM3FS6RCH7TB\"} \r\n"
    varz:
    - text: "INFO {\"server_id\":\"NDW5JSBGOSWA44FRWPOWOXMA2E2FPJJ27LXN7SBDPIVHCPG6MJEXWHQD\",\"server_name\":\"nats-0\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":18,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.3.63:4222\",\"10.244.2.48:4222\",\"10.244.1.40:4222\"],\"api_lvl\":5,\"xkey\":\"XDELDYOGGTDS2KZZABW4SRVGJWO3DUUUUPRVGUN63JZSBM3FS6RCH7TB\"} \r\n"
  nats-1:
    healthz:
    - text: "INFO {\"server_id\":\"NCATBBVSO2NIBKUJ5FGQDJ6G4ORZYUC2DUQ34OQVGL4XDGW2QON4D53K\",\"server_name\":\"nats-1\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":24,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.1.40:4222\",\"10.244.2.48:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XBOK2GWW3L2YCJM4EHTCD4YJ7CH5QZOFHU436URBCFWREZE4GHOFVKLV\"} \r\n"
    jsz:
    - text: "INFO {\"server_id\":\"NCATBBVSO2NIBKUJ5FGQDJ6G4ORZYUC2DUQ34OQVGL4XDGW2QON4D53K\",\"server_name\":\"nats-1\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":22,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.1.40:4222\",\"10.244.2.48:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XBOK2GWW3L2YCJM4EHTCD4YJ7CH5QZOFHU436URBCFWREZE4GHOFVKLV\"} \r\n"
    varz:
    - text: "INFO {\"server_id\":\"NCATBBVSO2NIBKUJ5FGQDJ6G4ORZYUC2DUQ34OQVGL4XDGW2QON4D53K\",\"server_name\":\"nats-1\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":23,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.1.40:4222\",\"10.244.2.48:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XBOK2GWW3L2YCJM4EHTCD4YJ7CH5QZOFHU436URBCFWREZE4GHOFVKLV\"} \r\n"
  nats-2:
    healthz:
    - text: "INFO {\"server_id\":\"NDNZZFEINJWEFDQVSBNTNQUXASKDTGBVEUEUOC6A7YDQCO7OGVRXRA47\",\"server_name\":\"nats-2\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":21,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.2.48:4222\",\"10.244.1.40:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XDDH5233AFUZB3XAAP65BOAVNVQS2S5JSIBK3C5KPI4DJE4FYSWCEVIZ\"} \r\n"
    jsz:
    - text: "INFO {\"server_id\":\"NDNZZFEINJWEFDQVSBNTNQUXASKDTGBVEUEUOC6A7YDQCO7OGVRXRA47\",\"server_name\":\"nats-2\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":19,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.2.48:4222\",\"10.244.1.40:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XDDH5233AFUZB3XAAP65BOAVNVQS2S5JSIBK3C5KPI4DJE4FYSWCEVIZ\"} \r\n"
    varz:
    - text: "INFO {\"server_id\":\"NDNZZFEINJWEFDQVSBNTNQUXASKDTGBVEUEUOC6A7YDQCO7OGVRXRA47\",\"server_name\":\"nats-2\",\"version\":\"2.15.1\",\"proto\":1,\"go\":\"go1.27.2\",\"host\":\"0.0.0.0\",\"port\":4222,\"headers\":true,\"auth_required\":true,\"tls_required\":true,\"max_payload\":1048576,\"jetstream\":true,\"client_id\":20,\"client_ip\":\"127.0.0.1\",\"cluster\":\"nats\",\"connect_urls\":[\"10.244.2.48:4222\",\"10.244.1.40:4222\",\"10.244.3.63:4222\"],\"api_lvl\":5,\"xkey\":\"XDDH5233AFUZB3XAAP65BOAVNVQS2S5JSIBK3C5KPI4DJE4FYSWCEVIZ\"} \r\n"
