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
  writable: true
  can_lose: null
  problems: {}
  outcomes:
    rabbitmq-1: denied
replies:
  rabbitmq-0:
    own:
    - text: |-
        {"alarms":[],"cluster":"rabbitmq-cluster-id-_9u71XJ1gX6WFQBMJ3O_Ig","drained":false,"members":["rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local"],"node":"rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","partitions":[],"raft":{"applied":0,"lag":0,"measured":false,"metadata":0,"minority":0,"queues":1,"spare":1,"stopped":0},"running":true,"version":"3.10.8"}
        {ok, ok}
  rabbitmq-1:
    own:
    - stderr: "erl_call: failed to connect to node with address \"127.0.0.1:25672\"\nError: unable to perform an operation on node 'rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local'. Please see diagnostics information and suggestions below.\n\nMost common reasons for this are:\n\n * Target node is unreachable (e.g. due to hostname resolution, TCP connection or firewall issues)\n * CLI tool fails to authenticate with the server (e.g. due to CLI tool's Erlang cookie not matching that of the server)\n * Target node is not running\n\nIn addition to the diagnostics info below:\n\n * See the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more\n * Consult server logs on node rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local\n * If target node is configured to use long node names, don't forget to use --longnames with CLI tools\n\nDIAGNOSTICS\n===========\n\nattempted to contact: ['rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local']\n\
        \nrabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local:\n  * connected to epmd (port 4369) on rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local\n  * epmd reports node 'rabbit' uses port 25672 for inter-node and CLI tool traffic \n  * TCP connection succeeded but Erlang distribution failed \n  * suggestion: check if the Erlang cookie is identical for all server nodes and CLI tools\n  * suggestion: check if all server nodes and CLI tools use consistent hostnames when addressing each other\n  * suggestion: check if inter-node connections may be configured to use TLS. If so, all nodes and CLI tools must do that\n   * suggestion: see the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more\n\n\nCurrent node details:\n * node name: 'rabbitmqcli-988-rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local'\n * effective user's home directory: /var/lib/rabbitmq\n * Erlang cookie hash: K9opmNmw7hl9oUKgRH9nJQ==\n\n"
  rabbitmq-2:
    own:
    - text: |-
        {"alarms":[],"cluster":"rabbitmq-cluster-id-_9u71XJ1gX6WFQBMJ3O_Ig","drained":false,"members":["rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-1.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","rabbit@rabbitmq-0.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local"],"node":"rabbit@rabbitmq-2.rabbitmq-nodes.rabbitmq-d47993.svc.cluster.local","partitions":[],"raft":{"applied":0,"lag":0,"measured":false,"metadata":0,"minority":0,"queues":1,"spare":1,"stopped":0},"running":true,"version":"3.10.8"}
        {ok, ok}
