manifest: rabbitmq.yaml
images:
- rabbitmq:4.2.5
namespace: rabbitmq-122c05
application: rabbitmq
replicas:
  rabbitmq: 3
pods:
  rabbitmq-0:
    ip: 10.244.3.195
    ready: true
  rabbitmq-1:
    ip: 10.244.3.197
    ready: true
  rabbitmq-2:
    ip: 10.244.3.196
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
        {"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","running":true,"version":"4.2.5","alarms":[{"resource":"disk","own":false}],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-U3D9cAO6Dj5uAKorrC1uVQ","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"measured":true,"lag":0}}
        {ok, ok}
  rabbitmq-1:
    own:
    - text: |-
        {"node":"rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","running":true,"version":"4.2.5","alarms":[{"resource":"disk","own":true}],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-U3D9cAO6Dj5uAKorrC1uVQ","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"measured":true,"lag":0}}
        {ok, ok}
  rabbitmq-2:
    own:
    - text: |-
        {"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","running":true,"version":"4.2.5","alarms":[{"resource":"disk","own":false}],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-122c05.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-U3D9cAO6Dj5uAKorrC1uVQ","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"measured":true,"lag":0}}
        {ok, ok}
