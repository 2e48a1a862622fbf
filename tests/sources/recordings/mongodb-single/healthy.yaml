manifest: mongodb-single.yaml
images:
- mongo:4.2.15
namespace: mongodb-single-0f9451
application: mongo
replicas:
  mongo: 1
pods:
  mongo-0:
    ip: 10.244.3.188
    ready: true
status:
  software: mongodb-single
  writable: true
  problems: {}
  gaps: []
  roles:
    mongo-0: standalone
replies:
  mongo-0:
    own:
    - text: |
        {"primary":true,"delay":0,"now":1798315063,"version":"4.2.15"}
