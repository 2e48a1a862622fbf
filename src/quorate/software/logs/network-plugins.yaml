software: network plugins
phrases:
- kind: no-addresses
  pattern: 'node "{name}" pod cidr not assigned'
  meaning: 'the cluster was made without a range of addresses for its pods, so the node ({name}) has none, and flannel does not start'
  advice: 'Make it anew with kubeadm init --pod-network-cidr=10.244.0.0/16, the range that flannel expects. If it must stay: --allocate-node-cidrs=true and --cluster-cidr=10.244.0.0/16 in the manifest of the controller manager'
  risk: 'kubeadm reset deletes the cluster with its etcd'
  command: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,RANGE:.spec.podCIDR'
  examples: 'Error registering network: failed to acquire lease: node "lab01" pod cidr not assigned'
- kind: no-addresses
  pattern: 'CIDR allocation failed|no remaining CIDRs'
  examples: ['CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range']
- kind: no-addresses
  pattern: 'no IP addresses available in range set|no more free IP addresses|(?:range|pool) is (?:full|exhausted)|Failed to request .* IPv[46] addresses|No more IPs available'
  examples: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'
- kind: no-routes
  pattern: 'BGP not established with {host}|Number of node\(s\) with BGP peering established = 0'
  examples: 'calico/node is not ready: BIRD is not ready: BGP not established with 10.1.2.3,10.1.2.4'
- kind: no-routes
  pattern: 'Calico node ''{name}'' is already using the IPv[46] address'
  meaning: 'the network plugin knows the address of this node as that of another one ({name})'
  advice: 'If that node no longer exists, delete what is left of it (kubectl delete node, or calicoctl delete node). If both exist, they are told apart by the network card that connects them (IP_AUTODETECTION_METHOD)'
  examples: 'Calico node ''node2'' is already using the IPv4 address 10.0.2.15.'
- kind: no-routes
  pattern: 'Unable to auto-detect an IPv[46] address|no valid IPv[46] addresses found on the host interfaces|Failed to find any valid interface to use'
  examples: ['Unable to auto-detect an IPv4 address: no valid IPv4 addresses found on the host interfaces', 'Failed to find any valid interface to use']
- kind: refused
  pattern: 'unable to connect to BIRDv?[46]? socket'
  examples: 'calico/node is not ready: BIRD is not ready: Error querying BIRD: unable to connect to BIRDv4 socket'
- kind: login-denied
  pattern: 'error getting ClusterInformation: connection is unauthorized'
  examples: 'error getting ClusterInformation: connection is unauthorized: Unauthorized'
- kind: node-setup
  pattern: 'CONFIG_\w*BPF\w* kernel parameter|kernel (?:version )?\S* (?:is )?(?:too old|not supported)|BPF (?:filesystem|system) .*not (?:mounted|supported)|Failed to check br_netfilter'
  examples: ['CONFIG_BPF kernel parameter or NET_ADMIN capability is required', 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables']
- kind: invalid-setting
  pattern: 'Invalid value for --{variable}'
  examples: 'unable to initialize kube-proxy replacement options: Invalid value for --kube-proxy-replacement: strict'
- kind: no-network
  pattern: 'open {file}/flannel/subnet\.env: no such file or directory'
  meaning: 'flannel does not run on this node: it has not written /run/flannel/subnet.env yet'
  advice: 'Look at the pod of flannel on the node, and its log: the node needs the module br_netfilter, and a range for its pods (kubeadm init --pod-network-cidr, equal to Network in the ConfigMap of flannel). Do not write the file by hand'
  command: 'kubectl get pods -A -o wide | grep flannel'
  examples: 'plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
- kind: no-network
  pattern: 'stat {file}/calico/nodename: no such file or directory'
  meaning: 'calico-node does not run on this node'
  advice: 'Look at its pod there, and its log'
  command: 'kubectl get pods -A -o wide | grep calico-node'
  examples: 'stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/'
- kind: no-network
  pattern: 'failed to find plugin "{name}" in path'
  meaning: 'the program of a network plugin ({name}) is not on the node'
  advice: 'The init container of the network plugin copies it to /opt/cni/bin: see whether it has run there. bridge, loopback, portmap and others come with the package kubernetes-cni or containernetworking-plugins'
  command: 'kubectl get pods -n kube-system -o wide'
  examples: 'plugin type="flannel" failed (add): failed to find plugin "flannel" in path [/opt/cni/bin]'
- kind: no-network
  pattern: 'Error received from AddNetwork gRPC call.{0,160} {host}:{port}: connect: connection refused'
  meaning: 'the network plugin of AWS (aws-node) does not run on this node'
  advice: 'Look at its pod there, and its log: mostly it lacks rights in IAM (AmazonEKS_CNI_Policy), or kube-proxy does not run'
  command: 'kubectl get pods -n kube-system -l k8s-app=aws-node -o wide'
  examples: 'add cmd: Error received from AddNetwork gRPC call: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial tcp 127.0.0.1:50051: connect: connection refused"'
- kind: no-network
  pattern: 'cilium\.sock: connect: (?:no such file|connection refused)|unable to connect to Cilium (?:agent|daemon)|Cilium API client timeout exceeded|did not synchronously regenerate after timeout'
  meaning: 'the agent of Cilium on this node does not answer, or does not get the network of the pod ready'
  advice: 'Look at its pod there, and its log'
  command: 'kubectl get pods -n kube-system -l k8s-app=cilium -o wide'
  examples: ['unable to connect to Cilium daemon: failed to create cilium agent client after 30.000000 seconds timeout: Get "http:///var/run/cilium/cilium.sock/v1/config": dial unix /var/run/cilium/cilium.sock: connect: no such file or directory', 'Unable to create endpoint: [PUT /endpoint/{id}][500] putEndpointIdFailed  endpoint 16569 did not synchronously regenerate after timeout']
- kind: no-routes
  pattern: 'BGP: (?:Socket error: listen: Address (?:already )?in use|Cannot open listening socket)'
  meaning: 'another program on the node has the port of BGP (179), so the network plugin exchanges no routes'
  advice: 'Find it on the node, mostly another bird, FRR or a network plugin that was there before, and stop it there'
  command: 'kubectl debug node/<node> -it --image=nicolaka/netshoot -- ss -ltnp sport = :179'
  examples: 'bird: BGP: Socket error: listen: Address in use'
- kind: node-setup
  pattern: '\bIN=(?:{name} OUT=(?:cni|flannel|cali|tunl|vxlan|cilium|lxc|weave|docker|veth|kube-)|(?:cni|flannel|cali|tunl|vxlan|cilium|lxc|weave|docker|veth|kube-)).* SRC=(?P<source>[\d.]+) DST=(?P<target>[\d.]+)'
  meaning: 'the firewall of a node refuses packets of pods ({source})'
  advice: 'Let it pass the ranges of the pods and of the Services: with firewalld put both into the zone trusted (firewall-cmd --permanent --zone=trusted --add-source=RANGE, then --reload), with ufw allow routed traffic. Many distributions ask to run without firewalld and ufw'
  command: 'kubectl get nodes -o jsonpath="{.items[*].spec.podCIDR}"'
  examples: 'kernel: filter_FWD_public_REJECT: IN=flannel.1 OUT=cni0 MAC=56:91 SRC=10.244.1.0 DST=10.244.0.2 LEN=69'
- kind: no-routes
  pattern: '(?:works?|reach\w*|answers?|succeeds?|ok|fine)\b.{0,80}\bsame (?:node|host)\b.{0,120}\b(?:not|fail\w*|cannot|can''t|time\w*|no)\b.{0,80}\b(?:other|another|different|remote|across) (?:node|host)s?|\b(?:not|fails?|cannot|can''t|unable)\b.{0,100}\b(?:other|another|different|remote) (?:worker )?(?:node|host)s?\b.{0,100}\b(?:works?|can|ok|fine)\b.{0,60}\bsame (?:node|host)|\bpods?\b.{0,40}\b(?:on|in|across) (?:different|other|multiple) (?:worker )?nodes?\b.{0,40}\b(?:can ?not|can''t|not able to|unable to|do not|don''t) (?:communicate|reach|talk|connect|ping)'
  meaning: 'pods reach those on their own node, and none on other nodes'
  advice: 'Let the nodes pass what the network plugin sends between them: UDP 8472 for flannel and Cilium, UDP 4789, IP-in-IP or TCP 179 for Calico. Stop firewalld and ufw, or let them forward the ranges of the pods. With several network cards the plugin has to use the one that connects the nodes'
  command: 'kubectl get nodes -o wide'
  examples: ['A request works if both pods are on the same node, and times out if the server is on another node', 'Can not curl a pod on a different node (curl works to a pod on the same node)', 'Pods on different worker nodes are not able to communicate with each other']
- kind: no-routes
  pattern: 'BGP not established with .{0,60}\b(?P<host>172\.(?:17|18)\.0\.1|192\.168\.122\.1)\b'
  meaning: 'Calico of another node has taken the address of a bridge ({host}) for that of its node, which each node has for itself'
  advice: 'Let it use the network card that connects the nodes (IP_AUTODETECTION_METHOD)'
  command: 'kubectl set env daemonset/calico-node -n kube-system IP_AUTODETECTION_METHOD=can-reach=<address-of-the-gateway>'
  examples: 'calico/node is not ready: BIRD is not ready: BGP not established with 172.17.0.1'
- kind: not-applied
  pattern: 'Network (?P<value>[\d./]+) overlaps with existing route (?P<holder>[\d./]+) on host'
  meaning: 'the range that Weave takes for pods ({value}) is in use on the node already ({holder})'
  advice: 'Give it a free range (IPALLOC_RANGE). If the route is what another network plugin has left behind, remove that one first'
  command: 'kubectl set env daemonset/weave-net -n kube-system -c weave IPALLOC_RANGE=<free-range>'
  examples: 'Network 10.32.0.0/12 overlaps with existing route 10.0.0.0/8 on host'
- kind: no-addresses
  pattern: 'Failed to allocate IP for "?{name}"?: (?:no available IPs|can''t change sharing key)'
  meaning: 'MetalLB has no address that this Service may have ({name})'
  advice: 'Give the pool further addresses that nobody else uses, or free one. To share an address, Services need the same value of allow-shared-ip and different ports; with externalTrafficPolicy Local they have to select the same pods as well, and all of them have to have that policy. A pool can also be closed to this Service (autoAssign: false, serviceAllocation)'
  command: 'kubectl get ipaddresspools,services -A'
  examples: 'Failed to allocate IP for "shop/web": no available IPs'
- kind: node-setup
  pattern: 'Kernel''s RPF check is set to ''loose'''
  meaning: 'Calico does not start where the node accepts packets with false senders (rp_filter=2)'
  advice: 'Set net.ipv4.conf.all.rp_filter=1 on the nodes, in a file of /etc/sysctl.d that comes last. In kind and other clusters for tests let Calico allow it: FELIX_IGNORELOOSERPF=true'
  command: 'kubectl set env daemonset/calico-node -n kube-system FELIX_IGNORELOOSERPF=true'
  examples: 'Kernel''s RPF check is set to ''loose''.  This would allow endpoints to spoof their IP address.'
- kind: twice
  pattern: 'Inconsistent entries for "?(?P<value>[\d./]+)|Received update for IP range I own'
  meaning: 'two nodes believe that a range of addresses is theirs, so Weave does not connect them'
  advice: 'One of them has kept the state of an earlier cluster'
  steps:
    drain: 'Drain that node, remove /var/lib/weave/weave-netdata.db there, and restart it'
  risk: 'its pods lose their addresses'
  command: 'kubectl get nodes -o wide'
  examples: 'connection shutting down due to error: Inconsistent entries for "10.32.0.0": owned by 1a:2b but incoming message says 3c:4d'
- kind: node-setup
  pattern: 'nf_conntrack: table full, dropping packet'
  meaning: 'the node has more connections than its kernel keeps track of, and drops new ones'
  advice: 'Raise net.netfilter.nf_conntrack_max on the nodes (kube-proxy sets it: conntrack.maxPerCore and conntrack.min of its configuration), and look for what opens so many: clients that do not reuse connections, or questions to the DNS, which a cache on the nodes takes off (NodeLocal DNSCache)'
  command: 'kubectl get configmap kube-proxy -n kube-system -o yaml | grep -A6 conntrack'
  examples: '[1203984.123456] nf_conntrack: nf_conntrack: table full, dropping packet'
- kind: node-setup
  pattern: 'IPVS proxier will not be used because the following required kernel modules are not loaded|can''t (?:find|use) .{0,20}ip_?vs'
  meaning: 'kube-proxy is to use IPVS, and the node lacks its kernel modules'
  advice: 'Load ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh and nf_conntrack on all nodes, and name them in /etc/modules-load.d so that they are there after a restart. Older versions use iptables instead, which works as well'
  steps:
    restart: 'Then restart kube-proxy'
  examples: 'IPVS proxier will not be used because the following required kernel modules are not loaded: [ip_vs_rr ip_vs_wrr ip_vs_sh]'
- kind: no-network
  pattern: 'error getting ClusterInformation: Get "?https://(?P<host>127\.0\.0\.1|localhost):{port}/(?P<path>apis?)/.{0,200}connection refused'
  meaning: 'Calico on this node looks for the API server on the node itself ({host}), where none runs'
  advice: 'Its kubeconfig (/etc/cni/net.d/calico-kubeconfig) was made on a node of the control plane, or by its address there. Let calico-node write it anew with an address that all nodes reach: KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT in the ConfigMap kubernetes-services-endpoint, then restart it on this node'
  command: 'kubectl get pods -A -o wide | grep calico-node'
  examples: 'network: error getting ClusterInformation: Get https://127.0.0.1:6443/apis/crd.projectcalico.org/v1/clusterinformations/default: dial tcp 127.0.0.1:6443: connect: connection refused'
