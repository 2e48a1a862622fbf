manifest: mongodb.yaml
images:
- mongo:8.3.7
namespace: mongodb-e9b404
application: mongo
replicas:
  mongo: 3
pods:
  mongo-0:
    ip: 10.244.3.176
    ready: true
  mongo-1:
    ip: 10.244.3.177
    ready: true
  mongo-2:
    ip: 10.244.3.178
    ready: true
status:
  writable: true
  problems:
    split-brain:
    - mongo-0
    - mongo-2
    cluster-ids-differ:
    - mongo-0
    - mongo-1
    - mongo-2
    not-a-member:
    - mongo-2
  gaps: []
replies:
  mongo-0:
    own:
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314949,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314950,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314954,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-1:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314949,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314950,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-0.mongo:27017","delay":0,"now":1798314954,"written":1798314947,"committed":1798314947,"term":1,"id":"6b301b9ef11e225c8ca8204e","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-2.mongo:27017","delay":0,"now":1798314949,"written":1798314946,"committed":1798314946,"term":1,"id":"6b301bb60d91c957104c94b4","state":"PRIMARY","members":[{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-2.mongo:27017","delay":0,"now":1798314950,"written":1798314946,"committed":1798314946,"term":1,"id":"6b301bb60d91c957104c94b4","state":"PRIMARY","members":[{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-2.mongo:27017","delay":0,"now":1798314954,"written":1798314946,"committed":1798314946,"term":1,"id":"6b301bb60d91c957104c94b4","state":"PRIMARY","members":[{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
