manifest: zookeeper.yaml
images:
- zookeeper:3.9.6
namespace: zookeeper-557573
application: zk
replicas:
  zk: 3
pods:
  zk-0:
    ip: 10.244.2.122
    ready: true
  zk-1:
    ip: 10.244.2.121
    ready: true
  zk-2:
    ip: 10.244.2.123
    ready: true
status:
  writable: null
  problems: {}
  outcomes:
    zk-0: cut
    zk-1: cut
    zk-2: cut
replies:
  zk-0:
    conf:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
    srvr:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
  zk-1:
    conf:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
    srvr:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
  zk-2:
    conf:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
    srvr:
    - outcome: cut
      stderr: 'SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1006)'
