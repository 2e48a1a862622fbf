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
    redis-0: denied
replies:
  redis-0:
    server:
    - text: |
        NOAUTH Authentication required.
        NOAUTH Authentication required.
      stderr: |
        AUTH failed: WRONGPASS invalid username-password pair or user is disabled.
