manifest: mongodb.yaml
images:
- mongo:8.3.7
namespace: mongodb-3cc986
application: mongo
replicas:
  mongo: 3
pods:
  mongo-0:
    ip: 10.244.3.190
    ready: true
  mongo-1:
    ip: 10.244.3.191
    ready: true
  mongo-2:
    ip: 10.244.3.192
    ready: false
status:
  leaders:
  - mongo-1
  writable: true
  problems:
    member-down:
    - mongo-2
  gaps:
  - mongo-0
replies:
  mongo-0:
    own:
    - text: |
        Warning: Could not access file: ENOTDIR: not a directory, mkdir '/dev/null/.mongodb/mongosh'
        Authentication failed.
        {"primary":false,"secondary":true,"set":"rs0","code":13,"me":"mongo-0.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315218,"written":1798315215,"committed":1798315215,"version":"8.3.7"}
  mongo-1:
    own:
    - text: |
        Warning: Could not access file: ENOTDIR: not a directory, mkdir '/dev/null/.mongodb/mongosh'
        {"primary":true,"secondary":false,"set":"rs0","me":"mongo-1.mongo:27017","follows":"mongo-1.mongo:27017","delay":0,"now":1798315221,"written":1798315215,"committed":1798315215,"term":2,"id":"6b301c6b23d9d2ed921a7688","state":"PRIMARY","members":[{"host":"mongo-0.mongo:27017","votes":1},{"host":"mongo-1.mongo:27017","votes":1},{"host":"mongo-2.mongo:27017","votes":1}],"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        Warning: Could not access file: ENOTDIR: not a directory, mkdir '/dev/null/.mongodb/mongosh'
      stderr: |
        MongoNetworkError: connect ECONNREFUSED 127.0.0.1:27017
