manifest: redis-single.yaml
images:
- missing.invalid/image:1
namespace: redis-single-6b993c
application: redis
replicas:
  redis: 1
pods:
  redis-0:
    ip: 10.244.2.32
    ready: true
status:
  writable: false
  problems:
    member-down:
    - redis-0
replies:
  redis-0:
    server:
    - outcome: not-running
      stderr: 'rpc error: code = Unknown desc = container is in CONTAINER_EXITED state'
