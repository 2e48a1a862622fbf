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
    ready: false
  mongo-1:
    ip: 10.244.3.198
    ready: false
  mongo-2:
    ip: 10.244.3.200
    ready: false
status:
  writable: false
  problems:
    no-leader: []
    not-initialized:
    - mongo-0
    - mongo-1
    - mongo-2
replies:
  mongo-0:
    own:
    - text: |
        {"primary":false,"secondary":false,"unconfigured":true,"code":94,"delay":0,"now":1798315329,"version":"8.3.7"}
  mongo-1:
    own:
    - text: |
        {"primary":false,"secondary":false,"unconfigured":true,"code":94,"delay":0,"now":1798315330,"version":"8.3.7"}
  mongo-2:
    own:
    - text: |
        {"primary":false,"secondary":false,"unconfigured":true,"code":94,"delay":0,"now":1798315329,"version":"8.3.7"}
