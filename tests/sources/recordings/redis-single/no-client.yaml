manifest: redis-single.yaml
images:
- redis:7.0.15
namespace: redis-single-6b993c
application: redis
replicas:
  redis: 1
pods:
  redis-0:
    ip: 10.244.2.32
    ready: true
status:
  writable: null
  problems: {}
  outcomes:
    redis-0: missing-tool
replies:
  redis-0:
    server:
    - text: |2+

      stderr: |
        environment: line 2: redis-cli: command not found
