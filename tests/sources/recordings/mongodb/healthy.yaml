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
  software: mongodb
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
replies:
  mongo-0:
    own:
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798313486,"written":1798313485,"committed":1798313485,"term":1,"id":"6b3015fdfbbca6e91b02e9f4","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-1:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798313486,"written":1798313485,"committed":1798313485,"term":1,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798313486,"written":1798313485,"committed":1798313485,"term":1,"id":"6b3015fdfbbca6e91b02e9f4","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
