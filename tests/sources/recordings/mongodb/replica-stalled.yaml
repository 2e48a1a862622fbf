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
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    replica-stalled:
    - mongo-2
replies:
  mongo-0:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315387,"written":1798315384,"committed":1798315384,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315389,"written":1798315384,"committed":1798315384,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315395,"written":1798315394,"committed":1798315394,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-1:
    own:
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315387,"written":1798315384,"committed":1798315384,"term":2,"id":"6b301d43e82707d3502643ca","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315389,"written":1798315384,"committed":1798315384,"term":2,"id":"6b301d43e82707d3502643ca","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
    - text: |
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315395,"written":1798315394,"committed":1798315394,"term":2,"id":"6b301d43e82707d3502643ca","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315387,"written":1798315368,"committed":1798315368,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315389,"written":1798315368,"committed":1798315368,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
    - text: |
        {"primary":false,"secondary":true,"set":"rs0","me":"mongo-2.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315395,"written":1798315368,"committed":1798315368,"term":2,"id":"6b301d43e82707d3502643ca","state":"SECONDARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7","lock":true}
