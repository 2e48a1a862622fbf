# What containerd, CRI-O, runc and network plugins say when a pod does not start, as the kubelet passes it on.
software: a node's container runtime
phrases:
- kind: refused
  pattern: '(?:failed to get sandbox image|sandbox image) "(?P<name>[^"]+)"'
  meaning: 'the node cannot pull the small image that each pod begins with ({name})'
  advice: 'Let the nodes reach that registry. Without a way there, name a copy in your own registry (containerd: sandbox_image in /etc/containerd/config.toml, since 2.0 pinned_images.sandbox), and restart the runtime'
  examples: 'failed to get sandbox image "registry.k8s.io/pause:3.6": failed to pull image "registry.k8s.io/pause:3.6": dial tcp 203.0.113.7:443: i/o timeout'
- kind: runtime-down
  pattern: 'failed to reserve (?:sandbox|container) name|(?:name|Name) "?\S+_\d+"? is (?:already )?reserved|error reserving ctr name'
  meaning: 'an earlier attempt to create the same container has not ended: the runtime of the node is too slow or hangs'
  advice: 'Look at the disk and the load of the node first: they are the usual reason. If it stays so, restart the runtime (systemctl restart containerd), which keeps running containers'
  examples: ['failed to reserve sandbox name "web-0_shop_2f1c_0": name "web-0_shop_2f1c_0" is reserved for "f00d"', 'error reserving ctr name k8s_web_web-0_shop_2f1c_0 for id f00d: name is reserved']
- kind: runtime-down
  pattern: 'create pod sandbox: rpc error: code = DeadlineExceeded'
  meaning: 'the container runtime or the network plugin of the node does not answer in time'
  advice: 'Look at the pods of the network plugin on this node, and at its load and disk. The log of the runtime there names the step that hangs (journalctl -u containerd)'
  examples: 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
- kind: node-setup
  pattern: '"(?P<name>cni0|cbr0)" already has an IP address different from (?P<expected>[\d./]+)'
  meaning: 'the node still has the bridge ({name}) of an earlier network, with another range'
  advice: 'The network plugin makes a new bridge once the old one is gone'
  steps:
    drain: 'Drain the node, delete that bridge there (ip link delete), and let its pods start again'
  risk: 'pods that still run on the node lose their network'
  examples: 'plugin type="bridge" failed (add): failed to set bridge addr: "cni0" already has an IP address different from 10.244.1.1/24'
- kind: node-setup
  pattern: 'expected cgroupsPath to be of format'
  meaning: 'the kubelet and the container runtime of the node use different cgroup drivers'
  advice: 'Let both use systemd: cgroupDriver: systemd in /var/lib/kubelet/config.yaml, and SystemdCgroup = true in /etc/containerd/config.toml. Restart the runtime, then the kubelet'
  examples: 'runc create failed: expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got "/kubepods/burstable/pod1/abc" instead: unknown'
- kind: node-setup
  pattern: 'undefined symbol: seccomp_\w+'
  meaning: 'libseccomp of the node is too old for its runc'
  advice: 'Update libseccomp on the node (2.5 or later)'
  examples: 'runc: symbol lookup error: runc: undefined symbol: seccomp_notify_respond'
- kind: node-setup
  pattern: 'CNI-HOSTPORT-\w+: .{0,200}exit status \d+|failed to (?:list chains|create chain)\b.{0,120}iptables'
  meaning: 'the network plugin cannot write the rules of iptables on the node'
  advice: 'The text behind it says why: a kernel module that is missing (modprobe ip_tables iptable_nat, or reboot after an update of the kernel), or rules that another version of iptables has written (legacy and nft mixed)'
  examples: 'plugin type="portmap" failed (add): unable to create chain CNI-HOSTPORT-SETMARK: failed to list chains: running [/usr/sbin/iptables -t nat -S --wait]: exit status 3'
- kind: login-denied
  pattern: 'error getting ClusterInformation: connection is unauthorized|Multus: .{0,120}error getting pod: Unauthorized'
  meaning: 'the network plugin of the node logs in to the API with a token that has expired'
  advice: 'Restart its pod on this node (calico-node, kube-multus): it writes the file with the token anew. If the plugin was removed, its old file in /etc/cni/net.d is left: remove that one'
  command: 'kubectl get pods -A -o wide | grep -E "calico-node|multus"'
  examples: ['plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized', 'Multus: [shop/web]: error getting pod: Unauthorized']
- kind: no-addresses
  pattern: 'aws-cni\S* failed \(add\): add cmd: failed to assign an IP address|failed to assign an IP address to container'
  meaning: 'AWS has no address for the pod: the subnet is full, or the node has as many as its type allows'
  advice: 'Look at the free addresses of the subnet. If there are enough, let each node have more (ENABLE_PREFIX_DELEGATION=true for aws-node, with a higher max-pods), or take larger nodes'
  command: 'aws ec2 describe-subnets --query "Subnets[].[SubnetId,AvailableIpAddressCount]" --output text'
  examples: 'plugin type="aws-cni" name="aws-cni" failed (add): add cmd: failed to assign an IP address to container'
- kind: no-addresses
  pattern: 'Failed to (?:get|allocate) IP address from CNS'
  meaning: 'Azure has no address for the pod: the subnet is full, or its agent on the node (azure-cns) does not answer'
  advice: 'Look at the free addresses of the subnet for pods, and at azure-cns on this node. For a cluster that grows, use Azure CNI Overlay'
  command: 'kubectl get pods -n kube-system -o wide -l k8s-app=azure-cns'
  examples: 'IPAM Invoker Add failed with error: Failed to get IP address from CNS: AllocateIPConfig failed'
- kind: read-only-files
  pattern: 'failed to generate spec: failed to mkdir "(?P<file>[^"]+)": .{0,200}read-only file system'
  meaning: 'a hostPath volume names a folder ({file}) that the system of the node does not let anybody create'
  advice: 'Take a folder that can be written on such nodes, mostly below /var, or a claim in place of hostPath'
  examples: 'failed to generate container "abc" spec: failed to generate spec: failed to mkdir "/mnt/data": mkdir /mnt/data: read-only file system'
- kind: node-setup
  pattern: 'path "(?P<file>[^"]+)" is mounted on "[^"]+" but it is not a shared(?: or slave)? mount'
  meaning: 'the pod wants to see later mounts of the node ({file}), and the node does not share them'
  advice: 'Share that folder on the node (mount --make-rshared), also for its next start. For node-exporter on Docker Desktop or a similar machine take the value prometheus-node-exporter.hostRootFsMount.enabled=false'
  examples: 'failed to generate spec: path "/" is mounted on "/" but it is not a shared or slave mount'
- kind: disk-full
  pattern: 'mkdir /sys/fs/cgroup/\S+: no space left on device'
  meaning: 'the kernel of the node makes no more cgroups: old kernels do not free those of containers that are gone'
  advice: 'Update the kernel of the node. Its disks are not full'
  steps:
    drain: 'Drain and restart the node'
  examples: 'mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod1/abc: no space left on device'
- kind: disk-full
  pattern: '(?:OCI runtime create failed|failed to create (?:containerd|shim)|failed to extract layer|create container)\b.{0,600}: no space left on device'
  meaning: 'the disk of the node is full, or has no inodes left'
  advice: 'Free it: unused images (crictl rmi --prune on the node) and old logs, or give the node a larger one. df -h and df -i show which of the two it is'
  examples: 'failed to create containerd container: error unpacking image: failed to extract layer sha256:1: write /var/lib/containerd/x: no space left on device: unknown'
- kind: node-setup
  pattern: 'apparmor failed to apply profile|apparmor profile not found {name}|cannot load seccomp profile'
  meaning: 'the node does not have the AppArmor or seccomp profile that the pod asks for'
  advice: 'Load the profile on each node where the pod may run (a seccomp profile lies below /var/lib/kubelet/seccomp), or ask for RuntimeDefault'
  examples: 'unable to apply apparmor profile: apparmor failed to apply profile: write /proc/self/attr/exec: no such file or directory: unknown'
- kind: node-setup
  pattern: 'write \S*cpu\.cfs_quota_us: invalid argument'
  meaning: 'the kernel refuses the CPU limit of a container that starts again, an error of old kernels'
  advice: 'Update the kernel of the node'
  steps:
    restart-pod: 'Delete the pod, so that all of it starts anew'
  examples: 'failed to write "-1": write /sys/fs/cgroup/cpu/kubepods/pod1/cpu.cfs_quota_us: invalid argument: unknown'
- kind: invalid-setting
  pattern: 'short-name "{value}" did not resolve to an alias'
  meaning: 'CRI-O and Podman do not know from which registry the image is: its name has none'
  advice: 'Write the whole name, such as docker.io/library/nginx:1.27. Or set unqualified-search-registries in /etc/containers/registries.conf of each node'
  examples: 'short-name "web:1" did not resolve to an alias and no unqualified-search registries are defined in "/etc/containers/registries.conf"'
- kind: old-data
  pattern: 'manifest\.v1\+prettyjws" is no longer supported|schema 1 manifest'
  meaning: 'the image has a format that containerd no longer reads since 2.1 (Docker schema 1)'
  advice: 'Build the image again, or pull and push it with a present Docker, and use the new one'
  examples: 'media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.0, please rebuild the image'
- kind: corrupt
  pattern: 'content digest \S+: not found|failed to get reader from content store'
  meaning: 'the runtime of the node has lost a part of the image that it thinks it has'
  advice: 'Remove the image on the node (crictl rmi with its name), so that it is pulled whole. If that does not help, ctr -n k8s.io content fetch with its name, or a fresh node'
  examples: 'failed to extract layer sha256:1: failed to get reader from content store: content digest sha256:1: not found'
- kind: missing-object
  pattern: 'Multus: .{0,400}(?:No networks found in {file}|cannot find a? ?network-attachment-definition \(?{name})'
  meaning: 'Multus does not find the further network that the pod asks for ({name})'
  advice: 'Compare the annotation k8s.v1.cni.cncf.io/networks of the pod with the networks that exist, also their namespace. One without spec.config needs a file of its own on each node'
  command: 'kubectl get network-attachment-definitions -A'
  examples: ['Multus: [shop/web]: error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: GetCNIConfig: err in GetCNIConfigFromFile: No networks found in /etc/cni/multus/net.d', 'Multus: [shop/web]: error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: cannot find a network-attachment-definition (storage) in namespace (shop)']
- kind: refused
  pattern: 'server was unable to return a response in the time allotted'
  meaning: 'the API server does not answer in time: it, etcd or a webhook behind it is overloaded'
  advice: 'Look at the CPU and memory of the control plane, and at the disk of etcd (its log says "took too long"). If only some requests are slow, see which webhook or API service they pass'
  command: 'kubectl get --raw /readyz?verbose'
  examples: 'the server was unable to return a response in the time allotted, but may still be processing the request (get namespaces ci)'
- kind: no-network
  pattern: 'netplugin failed with no error message(?:: signal: (?P<value>\w+))?'
  meaning: 'the program of the network plugin ended without a word: mostly it was killed, as the node has no memory left'
  advice: 'Look at the memory of the node, and at its kernel messages (dmesg, "Out of memory"). Then at the pod of the network plugin there, and its log'
  examples: 'networkPlugin cni failed to set up pod "queue-0_shop" network: netplugin failed with no error message'
