# What pods send to each other, to the DNS and to the outside. The first problem that matches is used: the more exact ones come first.
problems:
- name: own-service
  all:
  - '\b(?:pod|container|it)s?\b[^\n]{0,60}\b(?:cannot|can''t|can not|unable to|fails? to|does not|doesn''t|not able to)\b[^\n]{0,40}\b(?:reach|connect(?: to)?|access|call|talk to|curl|resolve)\b[^\n]{0,30}\b(?:itself|themsel(?:f|ves)|(?:its|their) own (?:service|cluster ?ip|pod)|(?:through|via|over) (?:its|the|their) own)\b'
  title: A pod does not reach itself through its Service
  text: 'what a pod sends to its own Service comes back to it over the port by which it has left, which a bridge allows only in hairpin mode'
  advice: 'Switch it on in the network plugin of the nodes: "hairpinMode": true in /etc/cni/net.d (flannel has it in its ConfigMap, under delegate), then make the pods anew. Or let the program call itself by localhost'
  command: 'kubectl get configmap kube-flannel-cfg -A -o yaml | grep -i hairpin'
  example: 'A pod can''t reach itself via its own service IP. From other pods the service works.'
- name: policies-not-enforced
  all:
  - '\bkind: NetworkPolicy\b|\bnetwork ?polic(?:y|ies)\b'
  - '\bflannel\b|\bkubenet\b|\bdocker desktop\b'
  - '\b(?:still|nevertheless|no effect|ignored|has no impact|not (?:work|block|appl|enforc|affect|take)\w*|doesn''t (?:work|block|apply|do))'
  none: ['\b(?:calico|canal|cilium|kube-router|k3s)\b']
  title: The network plugin does not know NetworkPolicies
  text: 'the API server takes any NetworkPolicy, and the network plugin has to enforce it: flannel and kubenet do not'
  advice: 'Let something enforce them beside flannel (Canal is flannel with the policies of Calico, or kube-router), or move to Calico or Cilium. In a cloud switch network policies on in the cluster'
  command: 'kubectl get pods -A -o wide | grep -i -e flannel -e calico -e cilium'
  example: 'I created a NetworkPolicy that denies all, but the pods are still reachable. I use flannel.'
- name: search-list-with-a-wildcard
  all:
  - '^search\s[^\n]*\bcluster\.local\s+(?P<domain>[a-z][\w-]*\.[\w.-]*\w)'
  - '^Name:\s+(?P<name>[\w-]+\.(?:com|org|net|io|de|dev)\.[a-z][\w.-]+)'
  title: A domain of the search list answers for every name
  text: 'names outside of the cluster are first tried with each domain of the search list, and one of these answers for all names (a wildcard record), so pods are led to a wrong address'
  advice: 'Take that domain out of the search list of the nodes (/etc/resolv.conf), from which the kubelet takes it, or remove the wildcard record. For single pods dnsConfig with ndots 1, or a dot at the end of the name, helps'
  command: 'kubectl run dns-test --rm -it --restart=Never --image=busybox:1.28 -- cat /etc/resolv.conf'
  example: |
    search shop.svc.cluster.local svc.cluster.local cluster.local example.org
    Name:      github.com.example.org
- name: lookups-of-five-seconds
  all:
  - '\b(?:5|five)(?:[.,]\d+)?[ -]?(?:s\b|sec)'
  - '\b(?:dns|resol(?:ve|ution|ving)|look-?ups?|nslookup)\b'
  - '\b(?:intermittent\w*|sometimes|random\w*|occasional\w*|always (?:about|around|exactly)|exactly|delays?|latency|slow)\b'
  none: ['i/o timeout', 'no servers could be reached', '\b(?:liveness|readiness) probe']
  title: Lookups in the DNS now and then take five seconds
  text: 'a program asks for the IPv4 and the IPv6 address at the same time from one port, and the kernel of the node loses one of the two packets: the question is asked again after 5 s'
  advice: 'Run NodeLocal DNSCache, which avoids it for all pods. For single ones set dnsConfig.options single-request-reopen (not for Alpine, whose libc does not know it), or use names with a dot at the end, which are not tried with each domain of the search list'
  command: 'kubectl get pods -n kube-system | grep -i dns'
  example: 'DNS lookups sometimes take exactly 5 seconds.'
- name: packets-too-large
  all:
  - '\b(?:large|big|larger|bigger|long)\b[^\n]{0,12}\b(?:request|response|packet|payload|file|answer|message|transfer|download|upload)s?\b[^\n]{0,40}\b(?:hang|stall|stuck|time|fail|never)\w*|\bhangs?\b[^\n]{0,60}\bClient hello|\bMTU\b'
  - '\b(?:small|ping|ssh|telnet|short)\b[^\n]{0,60}\b(?:works?|ok|fine|succeeds?)|\b(?:wireguard|vpn|ipsec|vxlan|openstack|tunnel|overlay|jumbo)\b'
  none: ['\b413\b|too large', 'proxy-body-size']
  title: Large packets get lost between the nodes
  text: 'small packets arrive and large ones do not: the network of the pods has a larger MTU than the way between the nodes lets through'
  advice: 'Set the MTU of the network plugin to that of the network between the nodes, less what the plugin adds: 50 for VXLAN, 20 for IP-in-IP, 60 for WireGuard (80 with IPv6). Then make the pods anew. Largest size that gets through: ping -M do -s 1372 ADDRESS, and larger'
  command: 'kubectl get nodes -o wide'
  example: 'Small requests between pods on different nodes work, but large responses hang.'
- name: network-plugin-missing
  all:
  - '^(?:pod/)?(?:kube-system +)?(?:pod/)?coredns-\S+ +0/1 +(?:Pending|ContainerCreating)\b'
  - '^(?:kube-system +)?(?:pod/)?(?:kube-apiserver|etcd|kube-proxy|kube-scheduler)-\S+ +1/1 +Running|\bNotReady\b|\bkubeadm\b'
  none: ['calico|flannel|cilium|weave|kindnet|canal|antrea|kube-router|aws-node|azure-|\bovn|multus|tigera|romana|contiv']
  title: The cluster has no network plugin yet
  text: 'the pods of the DNS wait, and the text shows no network plugin: until one is installed, nodes stay NotReady, and only pods on the network of the host run'
  advice: 'Install one, such as Calico, Cilium or flannel, with the range that kubeadm init was given (--pod-network-cidr). The DNS then starts by itself'
  command: 'kubectl get pods -A -o wide'
  example: |
    NAME                       READY   STATUS    RESTARTS   AGE
    coredns-5d78c9869d-4k2ld   0/1     Pending   0          30m
    kube-proxy-4k2ld           1/1     Running   0          30m
- name: way-out-closed
  all:
  - '\b(?:pods?|containers?)\b[^\n]{0,60}\b(?:can(?:no|'')t|can not|not|unable|no|without)\b[^\n]{0,40}\b(?:internet|outside world|external (?:network|address|host|site)\w*|8\.8\.8\.8|google|github)'
  - '\b(?:from|on) (?:the |my |each |all )?(?:nodes?|hosts?|vms?|servers?|machines?)\b[^\n]{0,40}\b(?:works?|ok|fine|can|possible|do(?:es)?)\b|\bnodes? (?:itself )?(?:can|has|have|reach\w*)\b'
  title: Pods reach nothing outside of the cluster
  text: 'the node reaches the internet and its pods do not: what they send leaves the node under the address of the pod, to which no answer comes back, or the node does not forward it'
  advice: 'The network plugin has to hide their addresses behind that of the node (flannel: --ip-masq, Calico: natOutgoing of the IPPool), and the node has to forward: net.ipv4.ip_forward=1, and neither firewalld nor the policy DROP of the chain FORWARD in the way. A NetworkPolicy for egress does the same'
  command: 'kubectl get networkpolicies -A'
  example: 'Pods can ping the nodes but can''t reach the internet. From the node it works.'
- name: pods-in-the-network-of-the-nodes
  all:
  - '(?:pod-network-cidr|cluster-cidr)[= ]["'']?192\.168\.0\.0/16|podSubnet: ["'']?192\.168\.0\.0/16|^[ \t]*cidr: ["'']?192\.168\.0\.0/16'
  - '^(?:kube-system +)?(?:calico-node|kube-apiserver|etcd|kube-proxy|kube-controller-manager|kube-scheduler)-[^\n]*\s192\.168\.\d+\.\d+\s|\badvertise-address[= ]192\.168\.|InternalIP:\s+192\.168\.|\bkubeadm join 192\.168\.|\b(?:my|the|our|all|three|two) (?:nodes?|masters?|workers?|servers?|hosts?|machines?|vms?|lan|home network)\b[^\n]{0,40}\b192\.168\.\d'
  - '\b(?:can(?:no|'')t|not|unable|no route|time[ds]? ?out|i/o timeout|unreachable|do(?:es)?n''t)\b'
  title: The range of the pods overlaps the network of the nodes
  text: 'pods have addresses of 192.168.0.0/16, in which the nodes are, too: what pods send to nodes, or to others in that network, is taken for the traffic of pods'
  advice: 'Give the pods a range that nobody uses, such as 10.244.0.0/16. For that kubeadm init has to be done anew (kubeadm reset deletes the cluster), or with Calico a second IPPool made, the old one disabled, and the pods created anew one workload after the other'
  command: 'kubectl get nodes -o wide'
  risk: 'do not delete the old pool while pods have addresses of it'
  example: |
    I installed Calico with --pod-network-cidr=192.168.0.0/16 and my nodes are 192.168.1.10 and 192.168.1.11. Pods can't reach the nodes.
- name: ports-of-the-pods-closed
  all:
  - '\bufw allow \S|\bfirewall-cmd\b[^\n]{0,60}--add-port'
  - '\b(?:k3s|rke2|kubeadm|flannel|calico|cilium)\b'
  - '\b(?:gateway time-?out|50[234]|time[ds]? ?out|no route to host|not (?:reach|work|resolv)\w*|can(?:no|'')t (?:reach|access|connect|resolve)|i/o timeout)'
  none: ['\b(?:8472|4789|51820|8285)\b', '\bufw disable|stop firewalld|disable firewalld', '\b10\.42\.0\.0/16|\b10\.244\.0\.0/16\b[^\n]{0,30}(?:allow|trusted)']
  title: The firewall of the nodes lets the traffic of pods not through
  text: 'the rules open the ports of the API server and of the kubelets, and not that by which the network plugin connects pods on different nodes'
  advice: 'Open UDP 8472 between the nodes for flannel (k3s, RKE2), UDP 4789 or IP-in-IP and TCP 179 for Calico, and allow the ranges of pods and Services (k3s: 10.42.0.0/16 and 10.43.0.0/16), on all nodes'
  command: 'sudo ufw allow 8472/udp && sudo ufw allow from 10.42.0.0/16 && sudo ufw allow from 10.43.0.0/16'
  risk: 'open UDP 8472 only for the addresses of the nodes: whoever reaches it is in the network of the pods'
  example: |
    sudo ufw allow 6443
    curl -sfL https://get.k3s.io | sh -
    I just get a "Gateway Timeout".
- name: node-port-at-a-pod
  all: ['\s(?P<ip>\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\s[^\n]{0,200}\n[\s\S]{0,3000}\b(?P=ip)(?: port |:)3[0-2]\d{3}\b[^\n]{0,40}\brefused', '\bnode ?port\b', '^\S+ +\d+/\d+ +Running\b']
  title: A node port is asked for at the address of a pod
  text: 'a node port is a port of the nodes. At its own address a pod answers on the port on which its program listens (targetPort)'
  advice: 'Ask a node for the node port, the Service for its port, and a pod for its targetPort'
  command: 'kubectl get services -A -o wide'
  example: |
    NAME   READY   STATUS    RESTARTS   AGE   IP          NODE
    web    1/1     Running   0          36m   10.44.0.4   node-1
    The nodeport works at the node.
    curl: (7) Failed to connect to 10.44.0.4 port 30036: Connection refused
