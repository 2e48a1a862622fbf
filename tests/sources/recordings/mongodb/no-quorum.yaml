manifest: mongodb.yaml
images:
- mongo:8.3.7
namespace: mongodb-d7f6ed
application: mongo
replicas:
  mongo: 3
pods:
  mongo-0:
    ip: 10.244.3.199
    ready: true
  mongo-1:
    ip: 10.244.3.198
    ready: true
  mongo-2:
    ip: 10.244.3.200
    ready: false
status:
  writable: false
  can_lose: 0
  problems:
    no-quorum: []
    member-down:
    - mongo-0
    - mongo-2
replies:
  mongo-0:
    own:
    - outcome: not-running
      stderr: 'Internal error occurred: error executing command in container: failed to exec in container: failed to create exec "01f45fa2c1217a74d2f944acb706953374c72592d25aca63da4d98ca7f24b9d2": cannot exec in a stopped state: unknown'
  mongo-1:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27017","delay":0,"now":1798315503,"written":1798315498,"committed":1798315498,"term":4,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        2026-12-26T20:05:02.994+0000 E  QUERY    [js] Error: couldn't connect to server 127.0.0.1:27017, connection attempt failed: SocketException: Error connecting to 127.0.0.1:27017 :: caused by :: Connection refused :
        connect@src/mongo/shell/mongo.js:353:17
        @(connect):3:6
        2026-12-26T20:05:02.996+0000 F  -        [main] exception: connect failed
        2026-12-26T20:05:02.997+0000 E  -        [main] exiting with code 1
