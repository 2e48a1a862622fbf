software: kubeadm
phrases:
- kind: not-set-up
  pattern: 'failed to (?:load|read) kubelet config file.*?{file}.*no such file|open /var/lib/kubelet/config\.yaml: no such file'
  meaning: 'the node does not belong to a cluster yet: kubeadm init or join writes the configuration of its kubelet'
  advice: 'Run kubeadm init on the first node, or the kubeadm join of your cluster here (kubeadm token create --print-join-command prints it). Until then the kubelet restarts every few seconds, as it is meant to'
  examples: ['failed to load Kubelet config file /var/lib/kubelet/config.yaml, error failed to read kubelet config file "/var/lib/kubelet/config.yaml", error: open /var/lib/kubelet/config.yaml: no such file or directory', 'open /var/lib/kubelet/config.yaml: no such file or directory']
- kind: not-set-up
  pattern: 'unable to load bootstrap kubeconfig: stat {file}|stat /etc/kubernetes/bootstrap-kubelet\.conf: no such file'
  meaning: 'the kubelet has no valid certificate of its own, and the token with which it could ask for one is gone since it joined'
  advice: 'See whether its certificate has expired (openssl x509 -noout -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem). Then give it a new kubelet.conf: kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME on a control plane; or let the node join again'
  examples: 'failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory'
- kind: node-setup
  pattern: '\[ERROR FileContent--proc-sys-net-(?:bridge-bridge-nf-call-ip6?tables|ipv[46]\S*)\]'
  meaning: 'the kernel of the node does not forward the packets of pods'
  advice: 'Load the module and set the parameters, also for the next start (/etc/modules-load.d, /etc/sysctl.d): modprobe br_netfilter; sysctl -w net.bridge.bridge-nf-call-iptables=1 net.ipv4.ip_forward=1'
  examples: ['[ERROR FileContent--proc-sys-net-bridge-bridge-nf-call-iptables]: /proc/sys/net/bridge/bridge-nf-call-iptables does not exist', '[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1']
- kind: not-empty
  pattern: '\[ERROR (?:FileAvailable--etc-kubernetes-\S+|DirAvailable--\S+|Port-(?:10250|6443|2379|2380|10257|10259))\]'
  meaning: 'the node already belongs to a cluster, or an earlier kubeadm has left its files there'
  advice: 'If nothing of that is needed any more: kubeadm reset on this node, and then init or join again'
  risk: 'on a control plane kubeadm reset deletes its member of etcd: on the only one that is the whole cluster'
  examples: ['[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists', '[ERROR Port-10250]: Port 10250 is in use']
- kind: no-room
  pattern: '\[ERROR (?:NumCPU|Mem)\]'
  meaning: 'the machine is too small for a control plane: it needs 2 CPUs and 1700 MB of memory'
  examples: '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2'
- kind: login-denied
  pattern: 'could not find a JWS signature in the cluster-info ConfigMap for token ID|token id "{name}" is invalid for this cluster'
  meaning: 'the token of kubeadm join has expired: it is valid for 24 hours'
  advice: 'Print a new command on a control plane: kubeadm token create --print-join-command'
  examples: 'could not find a JWS signature in the cluster-info ConfigMap for token ID "abcdef"'
- kind: runtime-down
  pattern: '\[ERROR CRI\]|unknown service runtime\.v1\w*\.|CRI v1 runtime API is not implemented'
  meaning: 'containerd runs, but does not serve Kubernetes: its CRI plugin is switched off, as in the configuration that comes with the package of Docker, or it is too old: Kubernetes 1.26 and newer need containerd 1.6'
  advice: 'See its version (containerd --version), and update it if need be. Write a whole configuration (containerd config default > /etc/containerd/config.toml) with SystemdCgroup = true, and restart containerd'
  examples: ['[ERROR CRI]: container runtime is not running: output: validate service connection: CRI v1 runtime API is not implemented for endpoint', 'unknown service runtime.v1alpha2.RuntimeService']
- kind: node-setup
  pattern: 'localhost:10248/healthz.{0,40}failed with error|It seems like the kubelet isn''t running or healthy'
  meaning: 'the kubelet of this node does not run'
  advice: 'Its log says why: journalctl -xeu kubelet. Often swap is on, or the kubelet and the container runtime use different cgroup drivers'
  examples: ["[kubelet-check] The HTTP call equal to 'curl -sSL http://localhost:10248/healthz' failed with error: Get http://localhost:10248/healthz: dial tcp [::1]:10248: connect: connection refused.", "[kubelet-check] It seems like the kubelet isn't running or healthy."]
- kind: not-set-up
  pattern: 'couldn''t validate the identity of the API Server(?:.*https://{host}:{port}/(?P<path>\w+))?.*(?:Client\.Timeout|i/o timeout|no route to host|deadline exceeded|request canceled)'
  meaning: 'this node gets no answer from the API server that kubeadm join names'
  advice: 'Try it from this node: curl -k https://ADDRESS:6443/healthz. Let TCP port 6443 through in the firewall or security group of the control plane, and take the address at which the nodes reach it (within a cloud the private one)'
  examples: 'error execution phase preflight: couldn''t validate the identity of the API Server: Get "https://10.0.0.5:6443/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s": context deadline exceeded'
- kind: not-set-up
  pattern: 'doesn''t have a stable controlPlaneEndpoint address'
  meaning: 'the cluster was founded for a single control plane: it has no address that several could share'
  advice: 'Add controlPlaneEndpoint: "ADDRESS:6443" (of a load balancer, or for now of the first control plane) to ClusterConfiguration in the ConfigMap kubeadm-config of kube-system. Then join with a new certificate key (kubeadm init phase upload-certs --upload-certs)'
  examples: 'unable to add a new control plane instance to a cluster that doesn''t have a stable controlPlaneEndpoint address'
- kind: not-empty
  pattern: 'a Node with name "{name}" and status "Ready" already exists in the cluster'
  meaning: 'the cluster already has a node with the name of this machine'
  advice: 'Give this machine a hostname of its own, or join with --node-name. Only if the other one is gone for good: kubectl delete node with its name'
  examples: 'error execution phase kubelet-start: a Node with name "worker" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node'
- kind: node-setup
  pattern: '\[ERROR ImagePull\]'
  meaning: 'this machine cannot pull the images of the control plane'
  advice: 'Try it alone: kubeadm config images pull. Where registry.k8s.io cannot be reached, give the container runtime a proxy, or kubeadm a mirror (--image-repository)'
  examples: '[ERROR ImagePull]: failed to pull image registry.k8s.io/kube-apiserver:v1.29.0: output: dial tcp: i/o timeout'
- kind: node-setup
  pattern: '\[ERROR FileExisting-{name}\]'
  meaning: 'the node lacks a program that Kubernetes needs ({name})'
  advice: 'Install the package that has it (conntrack, socat, iproute2 or iproute-tc, cri-tools), and run kubeadm again'
  examples: '[ERROR FileExisting-conntrack]: conntrack not found in system path'
- kind: other-release
  pattern: '\[ERROR KubeletVersion\]|the kubelet version is higher than the control plane version'
  meaning: 'the kubelet of the node is newer than the control plane, which is not supported'
  advice: 'Install kubelet and kubeadm in the version of the control plane, or upgrade that first'
  examples: '[ERROR KubeletVersion]: the kubelet version is higher than the control plane version. This is not a supported version skew'
- kind: harmless
  pattern: '\[WARNING (?:Hostname|Service-\w+|SystemVerification|HTTPProxy\w*)\]'
  examples: '[WARNING Hostname]: hostname "cp1" could not be reached'
- kind: node-setup
  pattern: 'couldn''t initialize a Kubernetes cluster|\[kubelet-check\] Initial timeout of|apiserver process never appeared'
  meaning: 'the control plane did not start in time: the kubelet does not run, or a container of the control plane ends again and again'
  advice: 'See which of the two it is: journalctl -xeu kubelet, and crictl ps -a with crictl logs for kube-apiserver and etcd. Usual reasons: cgroup drivers that differ, images that cannot be pulled, and an address in --apiserver-advertise-address that the machine does not have'
  examples: ["error execution phase wait-control-plane: couldn't initialize a Kubernetes cluster", '[kubelet-check] Initial timeout of 40s passed.']
- kind: login-denied
  pattern: 'invalid discovery token CA certificate hash'
  meaning: 'the hash in the command kubeadm join is not that of this cluster'
  advice: 'Print the command anew on a control plane: kubeadm token create --print-join-command'
  examples: "couldn't validate the identity of the API Server: invalid discovery token CA certificate hash"
- kind: login-denied
  pattern: 'This Secret might have expired'
  meaning: 'the certificates for a further control plane were deleted: they are kept for two hours'
  advice: 'On a control plane: kubeadm init phase upload-certs --upload-certs. Then join with the new --certificate-key'
  examples: 'error downloading the secret: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired.'
- kind: not-empty
  pattern: 'error uploading crisocket: (?:Unauthorized|timed out|nodes "{name}" not found)'
  meaning: 'the node still has the certificate of an earlier cluster'
  advice: 'If nothing on this node is needed any more: kubeadm reset, and join again'
  risk: 'on a control plane kubeadm reset deletes its member of etcd'
  examples: 'error execution phase kubelet-start: error uploading crisocket: Unauthorized'
- kind: no-leader
  pattern: 'error execution phase check-etcd'
  meaning: 'a member of etcd does not answer, and as long as it counts, no control plane may join'
  advice: 'If that control plane is gone for good, remove its member: etcdctl member list, member remove. Else bring it back first'
  risk: 'remove only the member that is gone: with fewer than half left, etcd takes no writes'
  examples: 'error execution phase check-etcd: etcd cluster is not healthy: failed to dial endpoint https://10.0.0.2:2379'
- kind: invalid-setting
  pattern: 'failed to parse kubelet flag: unknown flag: --?{variable}'
  meaning: 'this version of the kubelet no longer has a flag that it is given ({variable})'
  advice: 'Take it out of KUBELET_KUBEADM_ARGS in /var/lib/kubelet/kubeadm-flags.env and of /etc/default/kubelet or /etc/sysconfig/kubelet, and restart the kubelet'
  examples: 'err="failed to parse kubelet flag: unknown flag: --network-plugin"'
- kind: not-permitted
  pattern: '\[ERROR IsPrivilegedUser\]'
  meaning: 'kubeadm was not started as root'
  advice: 'Run the same command with sudo'
  examples: '[ERROR IsPrivilegedUser]: user is not running as root'
