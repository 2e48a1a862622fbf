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
  can_lose: 1
  problems: {}
  gaps: []
  roles:
    mongo-0: primary
    mongo-1: secondary
    mongo-arbiter-0: arbiter
replies:
  mongo-0:
    own:
    - text: |
        2026-12-26T19:56:29.717+0000 W  NETWORK  [js] SSL peer certificate validation failed: self signed certificate
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-0.mongo:27018","follows":"mongo-0.mongo:27018","arbiters":["mongo-arbiter-0.mongo:27018"],"delay":0,"now":1798314989,"written":1798314986,"committed":1798314986,"term":1,"id":"6b301bdff88bb399f4d4e0fa","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27018","votes":1},{"host":"mongo-1.mongo:27018","votes":1},{"host":"mongo-arbiter-0.mongo:27018","votes":1}],"version":"4.2.15"}
  mongo-1:
    own:
    - text: |
        2026-12-26T19:56:30.498+0000 W  NETWORK  [js] SSL peer certificate validation failed: self signed certificate
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27018","follows":"mongo-0.mongo:27018","arbiters":["mongo-arbiter-0.mongo:27018"],"delay":0,"now":1798314990,"written":1798314986,"committed":1798314986,"term":1,"id":"6b301bdff88bb399f4d4e0fa","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27018","votes":1},{"host":"mongo-1.mongo:27018","votes":1},{"host":"mongo-arbiter-0.mongo:27018","votes":1}],"version":"4.2.15"}
  mongo-arbiter-0:
    own:
    - text: |
        2026-12-26T19:56:30.605+0000 W  NETWORK  [js] SSL peer certificate validation failed: self signed certificate
        {"primary":false,"secondary":false,"arbiter":true,"set":"rs0","me":"mongo-arbiter-0.mongo:27018","follows":"mongo-0.mongo:27018","arbiters":["mongo-arbiter-0.mongo:27018"],"delay":0,"now":1798314990,"written":1798314986,"committed":1798314986,"term":1,"state":"ARBITER","version":"4.2.15"}
