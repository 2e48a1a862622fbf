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
    ready: true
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
    waiting-for-standby:
    - mongo-1
    replica-stalled:
    - mongo-0
    - mongo-2
replies:
  mongo-0:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313547,"written":1798313514,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313552,"written":1798313514,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313557,"written":1798313514,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
  mongo-1:
    own:
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313547,"written":1798313544,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313552,"written":1798313544,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313557,"written":1798313554,"committed":1798313514,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313548,"written":1798313498,"committed":1798313498,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313552,"written":1798313498,"committed":1798313498,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798313557,"written":1798313498,"committed":1798313498,"term":2,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
