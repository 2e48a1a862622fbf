software: nslookup and dig
phrases:
- kind: refused
  pattern: 'connection timed out; no servers could be reached|communications error to {host}#{port}: timed out'
  meaning: 'the DNS server of the cluster does not answer this pod'
  advice: 'Ask a pod of the DNS itself: nslookup kubernetes.default.svc.cluster.local ADDRESS-OF-THE-POD. If that answers, the way over the address of its Service fails: see kube-proxy on the node of the client. If not, the pod is not reached: see the log of CoreDNS, NetworkPolicies that do not allow port 53, and whether pods reach those on other nodes at all'
  command: 'kubectl get pods,endpoints -n kube-system -l k8s-app=kube-dns -o wide'
  examples: [';; connection timed out; no servers could be reached', ';; communications error to 10.96.0.10#53: timed out']
- kind: refused
  pattern: '\d+ packets transmitted, 0 (?:packets )?received.{0,40}100% packet loss'
  meaning: 'nothing comes back from the address that is pinged'
  advice: 'The address of a Service mostly answers no ping: try its port with curl or nc. If it is a pod on another node, and pods on the same node answer, the network between the nodes is at fault: firewalls and security groups have to let it through (UDP 8472 for flannel and Cilium, UDP 4789, IP-in-IP or TCP 179 for Calico), and with several network cards the plugin has to use the one that connects the nodes'
  command: 'kubectl get pods -A -o wide'
  examples: '12 packets transmitted, 0 packets received, 100% packet loss'
- kind: harmless
  pattern: '\*\*\* Can''t find \S+: No answer'
  meaning: 'the name has no address of this kind, such as IPv6'
  examples: '*** Can''t find web.shop.svc.cluster.local: No answer'
- kind: unresolved
  pattern: '\begress\b.{0,60}\b(?:unable to|cannot|can''t|can not|does not|doesn''t|no longer) .{0,30}(?:\bDNS\b|resolv|lookup)|\bDNS\b.{0,60}\b(?:blocked|fails?|stops?|not work\w*)\b.{0,60}\b(?:egress|network ?polic\w+)'
  meaning: 'the policy for outgoing traffic keeps the pods from the DNS as well'
  advice: 'Admit port 53 (UDP and TCP) to the pods of the DNS in an egress rule: namespaceSelector kubernetes.io/metadata.name=kube-system with podSelector k8s-app=kube-dns'
  command: 'kubectl get networkpolicies -A'
  examples: ['If I add an Egress policy, the pod is unable to lookup DNS resolution', 'DNS resolution does not work when a NetworkPolicy exists']
