software: K3s or RKE2
phrases:
- kind: node-setup
  pattern: 'failed to find memory cgroup'
  meaning: 'the memory cgroup is switched off in the kernel of this node'
  advice: 'On a Raspberry Pi add cgroup_memory=1 cgroup_enable=memory to the one line of /boot/firmware/cmdline.txt (older systems: /boot/cmdline.txt), and reboot. /proc/cgroups then has a 1 in the last column of memory'
  examples: 'Failed to find memory cgroup, you may need to add "cgroup_memory=1 cgroup_enable=memory" to your linux cmdline (/boot/cmdline.txt on a Raspberry Pi)'
- kind: not-set-up
  pattern: 'Node password rejected|Node password validation failed|/v1-(?:k3s|rke2)/\S+\.crt: 403 Forbidden'
  meaning: 'the server remembers another password for a node of this name: it was installed anew, or two machines have the same hostname'
  advice: 'If the old node is gone: kubectl delete node NAME, and kubectl delete secret NAME.node-password.k3s -n kube-system (RKE2: NAME.node-password.rke2). Otherwise give each machine a hostname of its own, or start it with --with-node-id'
  examples: "Waiting to retrieve agent configuration; server is not ready: Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag"
- kind: not-set-up
  pattern: 'bootstrap data already found and encrypted with different token'
  meaning: 'this server has another token than the one with which the cluster was founded'
  advice: 'Start it with the token of the first server: what is in /var/lib/rancher/k3s/server/token there, as K3S_TOKEN or --token'
  risk: 'do not delete the bootstrap data in the datastore: it holds the keys of the cluster'
  examples: 'starting kubernetes: preparing server: bootstrap data already found and encrypted with different token'
- kind: not-set-up
  pattern: 'token CA hash does not match the Cluster CA certificate hash'
  meaning: 'its token is of another cluster, or of one that was installed anew since'
  advice: 'Take the present one from the server (/var/lib/rancher/k3s/server/node-token), and install the agent with it again'
  examples: 'token CA hash does not match the Cluster CA certificate hash: f08676bf != 8e7d49c6'
- kind: not-set-up
  pattern: '(?:failed to get CA certs|CA cert validation failed).{0,80}/cacerts.{0,200}(?:reset by peer|EOF|timeout|deadline|refused)'
  meaning: 'the agent does not reach the server: 127.0.0.1:6444 only passes its calls on'
  advice: 'From this node try the address in K3S_URL: curl -vk https://SERVER:6443/cacerts. Let TCP port 6443 (RKE2: 9345) through between them, and take a proxy out of the environment of the service (NO_PROXY)'
  examples: 'failed to get CA certs: Get "https://127.0.0.1:6444/cacerts": read tcp 127.0.0.1:42113->127.0.0.1:6444: read: connection reset by peer'
- kind: not-permitted
  pattern: '/etc/rancher/(?:k3s|rke2)/\w+\.yaml: permission denied|Unable to read /etc/rancher/k3s/k3s\.yaml'
  meaning: 'only root may read the kubeconfig of k3s'
  advice: 'Copy it for your user: mkdir -p ~/.kube; sudo cp /etc/rancher/k3s/k3s.yaml ~/.kube/config; sudo chown $(id -u) ~/.kube/config; export KUBECONFIG=~/.kube/config'
  examples: 'error loading config file "/etc/rancher/k3s/k3s.yaml": open /etc/rancher/k3s/k3s.yaml: permission denied'
- kind: login-denied
  pattern: '(?:token is not valid|failed to get CA certs|failed to validate connection|retrieve configuration from server|preparing server).{0,300}(?:401|not authorized|Unauthorized)|Failed to authenticate request from \S+ invalid username/password combination'
  meaning: 'the server does not accept the token with which this node wants to join'
  advice: 'Take the whole token from /var/lib/rancher/k3s/server/node-token of the server that K3S_URL names (RKE2: /var/lib/rancher/rke2/server/node-token), and restart the service. Further servers need the server token, and a first server with etcd (--cluster-init) or an external database'
  command: 'sudo cat /var/lib/rancher/k3s/server/node-token'
  examples: ['level=error msg="token is not valid: https://127.0.0.1:32991/apis: 401 Unauthorized"', 'starting kubernetes: preparing server: https://10.0.0.4:6443/v1-k3s/server-bootstrap: 401 Unauthorized', 'Failed to authenticate request from 10.0.1.170:51946: invalid username/password combination']
