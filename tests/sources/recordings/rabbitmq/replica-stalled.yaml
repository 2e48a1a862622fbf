manifest: rabbitmq.yaml
images:
- rabbitmq:4.2.5
namespace: rabbitmq-42384a
application: rabbitmq
replicas:
  rabbitmq: 3
pods:
  rabbitmq-0:
    ip: 10.244.3.110
    ready: true
  rabbitmq-1:
    ip: 10.244.3.111
    ready: true
  rabbitmq-2:
    ip: 10.244.3.112
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    replica-stalled:
    - rabbitmq-1
replies:
  rabbitmq-0:
    own:
    - text: |-
        {"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","drained":false,"raft":{"stopped":0,"metadata":0,"applied":0,"minority":0,"queues":1,"spare":1,"lag":0}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","drained":false,"raft":{"stopped":0,"metadata":0,"applied":0,"minority":0,"queues":1,"spare":1,"lag":0}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","drained":false,"raft":{"stopped":0,"metadata":0,"applied":0,"minority":0,"queues":1,"spare":1,"lag":0}}
        {ok, ok}
  rabbitmq-1:
    own:
    - text: |-
        {"node":"rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":1460,"queues":1,"minority":0,"spare":1,"lag":29}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":1460,"queues":1,"minority":0,"spare":1,"lag":69}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":1460,"queues":1,"minority":0,"spare":1,"lag":97}}
        {ok, ok}
  rabbitmq-2:
    own:
    - text: |-
        {"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"lag":0}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"lag":0}}
        {ok, ok}
    - text: |-
        {"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","running":true,"version":"4.2.5","alarms":[],"members":["rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local","rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-42384a.svc.cluster.local"],"drained":false,"partitions":[],"cluster":"rabbitmq-cluster-id-nLPdLWRSxnC_EeBTq39EQw","raft":{"stopped":0,"metadata":0,"applied":0,"queues":1,"minority":0,"spare":1,"lag":0}}
        {ok, ok}
