# How external traffic reaches the nodes. The first problem that matches is used: the more exact ones come first.
problems:
- name: traffic-policy-local
  all:
  - 'external ?Traffic ?Policy["'']?[:=]?\s*["'']?Local'
  - '\b(?:only|just) (?:one|1|some|the)\b[^\n]{0,40}\bnodes?\b|\b(?:other|two|some)\b[^\n]{0,20}\b(?:nodes?|two)\b[^\n]{0,30}\b(?:time|hang|refuse|fail|not|do(?:es)?n''t)'
  title: Only nodes with a pod of the Service answer
  text: 'with externalTrafficPolicy: Local a node answers only if a ready pod of the Service runs on it. That is how the address of the visitor is kept'
  advice: 'Let a load balancer ask healthCheckNodePort, so that it leaves out the other nodes, or run a pod on each node (DaemonSet). If the address of the visitor is not needed, take Cluster'
  command: 'kubectl get pods -A -o wide'
  risk: 'with Cluster the pods see the address of a node instead of the visitor''s'
  example: |
    externalTrafficPolicy: Local
    Only one of my three nodes answers.
- name: address-of-the-visitor
  all:
  - '\b(?:real|actual|original|true|correct)\b[^\n]{0,12}\b(?:client|source|remote|user|visitor)(?:''s)?[ -]?(?:ip|address)|\b(?:client|source|remote)[ -]?ip\b[^\n]{0,30}\b(?:is|are|shows?|as) (?:always )?[^\n]{0,20}(?:10\.\d|node|internal|cluster)'
  - '\b(?:ingress|load ?balancer|service|nginx|traefik)\b'
  none: ['external ?Traffic ?Policy["'']?[:=]?\s*["'']?Local', '\b(?:time[ds]? ?out|refused|50[234])\b']
  title: Pods see the address of a node instead of the visitor's
  text: 'a node passes requests on under its own address, so that the answers come back over it: what looks like the client is a node'
  advice: 'Let the Service of the ingress controller keep the address: externalTrafficPolicy: Local. Behind a load balancer that ends the connection (ALB, Cloudflare, HAProxy) the address is in X-Forwarded-For: set use-forwarded-headers: "true" in the ConfigMap of ingress-nginx, or the PROXY protocol on both sides. Then the application has to read X-Forwarded-For or X-Real-IP'
  command: 'kubectl get services -A | grep -e LoadBalancer -e NodePort'
  risk: 'with Local only nodes with a pod of the Service answer; trust X-Forwarded-For only from a proxy of your own'
  example: 'My application behind ingress-nginx always sees 10.244.0.1 as the client ip instead of the real client ip.'
- name: advertisement-missing
  all:
  - '\bkind: IPAddressPool\b|^\S*ipaddresspool\S*\s|\bAUTO ASSIGN\b'
  - '\b(?:not (?:be )?(?:reach|access|respond|work|available)\w*|unreachable|inaccessible|can(?:no|'')t (?:be )?(?:reach|access|connect|ping|curl|open)|no route to host|unable to (?:connect|reach|access)|time[ds]? ?out|fails?|works? only|only (?:works?|reachable|accessible)|doesn''?t work)'
  none: ['kind: (?:L2|BGP)Advertisement', '(?:l2|bgp)advertisements?\.metallb\S* ', '^NAME +IPADDRESSPOOLS', '(?:have|has|created|applied|with)[^\n]{0,30}\b(?:L2|BGP)Advertisement']
  title: MetalLB gives addresses and announces none of them
  text: 'the text shows a pool of addresses (IPAddressPool), and no L2Advertisement or BGPAdvertisement: since version 0.13 MetalLB answers for no address without one'
  advice: 'Create one in the namespace of MetalLB. If there is one already, see which node announces the address (kubectl describe service), and whether it is on the same network as the visitor'
  command: 'echo ''{"apiVersion": "metallb.io/v1beta1", "kind": "L2Advertisement", "metadata": {"name": "default", "namespace": "metallb-system"}}'' | kubectl apply -f -'
  example: |
    kind: IPAddressPool
    The external ip cannot be reached from my laptop.
- name: layer-2-in-a-cloud
  all:
  - '\bmetallb\b'
  - '^[ \t]*- ["'']?(?!10\.|127\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|169\.254\.)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}\s*(?:-|/\d)|\b(?:aws|ec2|azure|gcp|gce|scaleway|digital ?ocean|hetzner|oracle cloud|openstack|ovh|linode|vultr)\b'
  - '\b(?:not (?:be )?(?:reach|access|respond|work)\w*|unreachable|inaccessible|can(?:no|'')t (?:be )?(?:reach|access|connect|ping|curl|open)|problem with access\w*|no route to host|unable to (?:connect|reach|access)|time[ds]? ?out|only (?:works?|reachable|accessible|access\w*))'
  none: ['\bbgp-?peer|protocol: bgp|kind: BGP']
  title: A cloud does not lead an address to the node that MetalLB has chosen
  text: 'MetalLB says by ARP which node has an address (layer 2). The networks of clouds and of most hosters do not listen to that: they lead a public address to the machine for which it was booked'
  advice: 'Take a load balancer of the cloud (its cloud-controller-manager makes one for each Service of type LoadBalancer), or let the ingress controller listen on the ports 80 and 443 of the node that has the address (hostNetwork, or externalIPs of its Service). MetalLB is for networks of your own'
  command: 'kubectl get services -A | grep LoadBalancer'
  example: |
    With metallb the service is not reachable from outside.
    addresses:
    - 203.0.113.7-203.0.113.7
- name: minikube-behind-docker
  all:
  - '\bminikube\b'
  - '\b(?:mac\w*|darwin|windows|wsl\d?|docker desktop)\b'
  - '\b192\.168\.49\.\d+|\b(?:ingress|NodePort|LoadBalancer)\b[^\n]{0,80}\b(?:browser|curl|open|access|connect|reach)\b|\b(?:browser|curl|open|access|connect|reach)\b[^\n]{0,80}\b(?:ingress|NodePort|LoadBalancer)\b'
  - '\b(?:time[ds]? ?out|can(?:no|'')t (?:be )?(?:reach|access|connect|open)|not (?:reach|access|work)\w*|refused|unable to|hangs?|unreachable|pending)'
  none: ['no matches for kind', 'unable to recognize']
  title: The address of minikube leads nowhere from macOS and Windows
  text: 'with the driver docker the node of minikube is in a virtual machine whose network macOS and Windows do not reach, so neither do they reach node ports and the Ingress at its address'
  advice: 'Let minikube tunnel run, and call 127.0.0.1 instead of the address of the node, also in the file hosts. For one Service: minikube service NAME --url'
  command: 'minikube tunnel'
  example: 'I use minikube on my Mac. The ingress has the address 192.168.49.2, but the browser can''t connect.'
- name: node-ports-of-kind
  all:
  - '\bkind (?:cluster|create|v?0\.\d)|\bkind-(?:control-plane|worker)|\bkindest/node|\b(?:in|on|with|using) kind\b'
  - '\bnode ?ports?\b|\blocalhost:3[0-2]\d{3}\b|\bingress\b[^\n]{0,80}\b(?:localhost|browser|host machine)\b'
  - '\b(?:refused|time[ds]? ?out|can(?:no|'')t (?:be )?(?:reach|access|connect|open)|not (?:reach|access|work)\w*|unable to|unreachable|empty reply)'
  none: ['extraPortMappings', 'no matches for kind', 'ImagePull|ErrImage']
  title: The node ports of kind are not on the machine itself
  text: 'the nodes of kind are containers: their ports are reached on the machine only if the cluster was made with extraPortMappings'
  advice: 'Make the cluster with extraPortMappings for the node port, or for 80 and 443 of an ingress controller. For a single Service a port-forward does as well'
  command: 'kubectl port-forward service/<service> -n <namespace> 8080:80'
  risk: 'kind can set them only when it creates a cluster: what is in the old one is lost with it'
  example: 'I use a kind cluster, and localhost:30080 of my NodePort service gives connection refused.'
- name: node-port-closed
  all:
  - '\bnode ?port\b'
  - '\b(?:ec2|aws|gcp|gce|google cloud|azure|oracle cloud|digital ?ocean|hetzner|linode|cloud|vps|lightsail)\b'
  - '\b(?:public ip|outside|external ip|laptop|browser|internet|my (?:pc|machine))\b'
  - '\b(?:time[ds]? ?out|can(?:no|'')t (?:be )?(?:reach|access|connect|open)|not (?:reach|access|work)\w*|unable to|unreachable|inaccessible|does ?n[o'']t work)'
  none: ['\bingress[- ]nginx\b|\bkind: Ingress\b', 'Endpoints:\s+<none>', 'Connection refused']
  title: The firewall of a cloud lets nobody in on node ports
  text: 'the Service answers on the nodes and not from outside: clouds close all ports of machines until a rule opens them'
  advice: 'Open the node port (30000 to 32767) for those who need it: a rule for incoming traffic in the security group of the nodes on AWS, a firewall rule on Google Cloud, a network security group on Azure. For the public a load balancer or an Ingress is better'
  command: 'kubectl get services -A | grep NodePort'
  risk: 'what is opened for 0.0.0.0/0 is open for everybody'
  example: 'My NodePort service on EC2 works on the nodes. From my laptop with the public ip it times out.'
- name: gateway-of-istioctl
  all:
  - '^[ \t]*(?:selector: \{)?istio: ["'']?ingress["'']?\}?[ \t]*$'
  - '\bistio-ingressgateway\b'
  - '\bkind: Gateway\b'
  - '\b(?:refused|reset by peer|time[ds]? ?out|not (?:reach|work|access)\w*|404|can(?:no|'')t (?:reach|access|connect))'
  title: A Gateway selects no pods
  text: 'the Gateway selects pods with istio=ingress, and those that istioctl has installed are labelled istio=ingressgateway, so they open no port for it'
  advice: 'Set spec.selector of the Gateway to the labels of the pods: istio: ingressgateway'
  command: 'kubectl get pods -A --show-labels | grep istio='
  example: |
    kubectl -n istio-system get svc istio-ingressgateway
    connect to 192.168.200.85 port 31892 failed: Connection refused
    kind: Gateway
      selector:
        istio: ingress
- name: gateway-of-the-chart
  all:
  - '^[ \t]*(?:selector: \{)?istio: ["'']?ingressgateway'
  - '\bistio-ingress\b(?!gateway)'
  - '\bkind: Gateway\b'
  - '\b(?:refused|reset by peer|time[ds]? ?out|not (?:reach|work|access)\w*|404|can(?:no|'')t (?:reach|access|connect))'
  none: ['\bistio-ingressgateway\b']
  title: A Gateway selects no pods
  text: 'the Gateway selects pods with istio=ingressgateway, and those of the Helm chart are labelled istio=ingress, or by the name of their release, so they open no port for it'
  advice: 'Set spec.selector of the Gateway to the labels of the pods: istio: ingress'
  command: 'kubectl get pods -A --show-labels | grep istio='
  example: |
    Failed to connect to istio-ingress.istio-ingress port 80: Connection refused
    kind: Gateway
      selector:
        istio: ingressgateway
- name: balancer-without-node-port
  all:
  - '\b(?:gke|gce|gcp|google cloud)\b'
  - '\bunhealthy\b|\bhealth ?checks? (?:are |is )?fail\w*|\b502\b|backend'
  - '^Type:\s+ClusterIP|^[ \t]*type: ["'']?ClusterIP'
  - '\bkind: ["'']?Ingress\b'
  none: ['cloud\.google\.com/neg', 'ingress-nginx|nginx-ingress|class: ["'']?nginx']
  title: The load balancer of GKE finds no port of the nodes
  text: 'the Ingress of GKE sends to ports of the nodes, and a Service of type ClusterIP has none'
  advice: 'Let the Service have the type NodePort, or the annotation cloud.google.com/neg: ''{"ingress": true}'', with which the balancer sends to the pods themselves'
  command: 'kubectl patch service <service> -n <namespace> -p ''{"spec":{"type":"NodePort"}}'''
  example: |
    My Ingress on GKE: health checks are failing, instances are marked as unhealthy.
    kind: Ingress
    Type:      ClusterIP
