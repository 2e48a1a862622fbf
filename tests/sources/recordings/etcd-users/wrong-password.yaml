manifest: etcd-users.yaml
images:
- lab.local/etcd:3.5.30
namespace: etcd-users-f8dda7
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.157
    ready: true
  etcd-1:
    ip: 10.244.3.161
    ready: true
  etcd-2:
    ip: 10.244.1.117
    ready: true
status:
  writable: null
  problems: {}
  outcomes:
    etcd-0: denied
    etcd-1: denied
    etcd-2: denied
replies:
  etcd-0:
    health:
    - text: '{"health":"true","reason":""}'
      status: 200
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:08.563494Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:66","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0x6e4361125a0/127.0.0.1:2379","peer":"Peer{Addr: '127.0.0.1:2379', LocalAddr: '127.0.0.1:60704', AuthInfo: 'insecure'}","attempt":0,"error":"rpc error: code = InvalidArgument desc = etcdserver: authentication failed, invalid user ID or password"}
        Error: etcdserver: authentication failed, invalid user ID or password
  etcd-1:
    health:
    - text: '{"health":"true","reason":""}'
      status: 200
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:08.834132Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:66","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0x2d6cd15294a0/127.0.0.1:2379","peer":"Peer{Addr: '127.0.0.1:2379', LocalAddr: '127.0.0.1:60728', AuthInfo: 'insecure'}","attempt":0,"error":"rpc error: code = InvalidArgument desc = etcdserver: authentication failed, invalid user ID or password"}
        Error: etcdserver: authentication failed, invalid user ID or password
  etcd-2:
    health:
    - text: '{"health":"true","reason":""}'
      status: 200
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:08.414546Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:66","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0x37cb8848cf00/127.0.0.1:2379","peer":"Peer{Addr: '127.0.0.1:2379', LocalAddr: '127.0.0.1:60698', AuthInfo: 'insecure'}","attempt":0,"error":"rpc error: code = InvalidArgument desc = etcdserver: authentication failed, invalid user ID or password"}
        Error: etcdserver: authentication failed, invalid user ID or password
