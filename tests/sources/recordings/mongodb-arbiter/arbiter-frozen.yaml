manifest: mongodb-arbiter.yaml
images:
- mongo:4.2.15
namespace: mongodb-arbiter-a01469
application: mongo
replicas:
  mongo: 2
  mongo-arbiter: 1
pods:
  mongo-0:
    ip: 10.244.3.182
    ready: true
  mongo-1:
    ip: 10.244.3.183
    ready: true
  mongo-arbiter-0:
    ip: 10.244.3.181
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - mongo-arbiter-0
replies:
  mongo-0:
    own:
    - text: |
        2026-12-26T19:56:43.951+0000 W  NETWORK  [js] SSL peer certificate validation failed: self signed certificate
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27018","follows":"mongo-1.mongo:27018","arbiters":["mongo-arbiter-0.mongo:27018"],"delay":0,"now":1798315004,"written":1798314997,"committed":1798314997,"term":2,"id":"6b301bdff88bb399f4d4e0fa","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27018","votes":1},{"host":"mongo-1.mongo:27018","votes":1},{"host":"mongo-arbiter-0.mongo:27018","votes":1}],"version":"4.2.15"}
  mongo-1:
    own:
    - text: |
        2026-12-26T19:56:43.489+0000 W  NETWORK  [js] SSL peer certificate validation failed: self signed certificate
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27018","follows":"mongo-1.mongo:27018","arbiters":["mongo-arbiter-0.mongo:27018"],"delay":0,"now":1798315003,"written":1798314997,"committed":1798314997,"term":2,"id":"6b301bdff88bb399f4d4e0fa","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27018","votes":1},{"host":"mongo-1.mongo:27018","votes":1},{"host":"mongo-arbiter-0.mongo:27018","votes":1}],"version":"4.2.15"}
  mongo-arbiter-0:
    own:
    - outcome: timeout
