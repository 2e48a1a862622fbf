manifest: mongodb.yaml
images:
- mongo:8.3.7
namespace: mongodb-205218
application: mongo
replicas:
  mongo: 3
pods:
  mongo-0:
    ip: 10.244.3.102
    ready: false
  mongo-1:
    ip: 10.244.3.101
    ready: true
  mongo-2:
    ip: 10.244.3.103
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    no-quorum: []
    member-down:
    - mongo-0
    - mongo-1
replies:
  mongo-0:
    own:
    - text: |
        2026-12-26T19:34:10.270+0000 E  QUERY    [js] Error: couldn't connect to server 127.0.0.1:27017, connection attempt failed: SocketException: Error connecting to 127.0.0.1:27017 :: caused by :: Connection refused :
        connect@src/mongo/shell/mongo.js:353:17
        @(connect):3:6
        2026-12-26T19:34:10.436+0000 F  -        [main] exception: connect failed
        2026-12-26T19:34:10.436+0000 E  -        [main] exiting with code 1
  mongo-1:
    own:
    - outcome: not-running
      stderr: 'Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "98ef8f31b4f44e1ea8fff9c73835a09a0f7a4a84f7f7b004ddc8ad8a31018a73": OCI runtime exec failed: exec failed: cannot exec in a stopped container: unknown'
  mongo-2:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","delay":0,"now":1798313650,"written":1798313646,"committed":1798313646,"term":4,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
