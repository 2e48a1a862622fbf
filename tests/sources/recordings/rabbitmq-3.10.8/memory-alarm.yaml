manifest: rabbitmq.yaml
images:
- rabbitmq:3.10.8
namespace: rabbitmq-d47993
application: rabbitmq
replicas:
  rabbitmq: 3
pods:
  rabbitmq-0:
    ip: 10.244.3.208
    ready: true
  rabbitmq-1:
    ip: 10.244.3.207
    ready: true
  rabbitmq-2:
    ip: 10.244.3.206
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    writes-refused:
    - rabbitmq-1
replies:
  rabbitmq-0:
    own:
    - text: |-
        {"alarms":[{"own":false,"resource":"memory"}],"cluster":"rabbitmq-cluster-id-_9u71XJ1gX6WFQBMJ3O_Ig","drained":false,"members":["rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local"],"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","partitions":[],"raft":{"applied":0,"lag":0,"measured":false,"metadata":0,"minority":0,"queues":1,"spare":1,"stopped":0},"running":true,"version":"3.10.8"}
        {ok, ok}
  rabbitmq-1:
    own:
    - text: |-
        {"alarms":[{"own":true,"resource":"memory"}],"cluster":"rabbitmq-cluster-id-_9u71XJ1gX6WFQBMJ3O_Ig","drained":false,"members":["rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local"],"node":"rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","partitions":[],"raft":{"applied":0,"lag":0,"measured":false,"metadata":0,"minority":0,"queues":1,"spare":1,"stopped":0},"running":true,"version":"3.10.8"}
        {ok, ok}
  rabbitmq-2:
    own:
    - text: |-
        {"alarms":[{"own":false,"resource":"memory"}],"cluster":"rabbitmq-cluster-id-_9u71XJ1gX6WFQBMJ3O_Ig","drained":false,"members":["rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local"],"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","partitions":[],"raft":{"applied":0,"lag":0,"measured":false,"metadata":0,"minority":0,"queues":1,"spare":1,"stopped":0},"running":true,"version":"3.10.8"}
        {ok, ok}
