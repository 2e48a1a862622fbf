software: a node's kubelet, runtime or kernel
phrases:
- kind: node-setup
  pattern: 'running with swap on is not supported'
  meaning: 'the kubelet does not start, because swap is on'
  advice: 'Switch it off on the node (swapoff -a), also for the next start (the line with swap in /etc/fstab, or the zram or swap unit of systemd), and restart the kubelet'
  examples: 'failed to run Kubelet: running with swap on is not supported, please disable swap! or set --fail-swap-on flag to false.'
- kind: node-setup
  pattern: 'Cgroup subsystem not mounted|configured to not run on a host using cgroup v1'
  examples: 'kubelet is configured to not run on a host using cgroup v1'
- kind: node-setup
  pattern: 'kubelet cgroup driver: "?{name}"? is different from (?P<value>\w+ cgroup driver: "?\w+)'
  meaning: 'the kubelet and the container runtime use different cgroup drivers, so the kubelet does not start'
  advice: 'Let both use systemd: cgroupDriver: systemd in /var/lib/kubelet/config.yaml; for Docker "exec-opts": ["native.cgroupdriver=systemd"] in /etc/docker/daemon.json, for containerd SystemdCgroup = true in /etc/containerd/config.toml. Restart the runtime, then the kubelet'
  examples: 'misconfiguration: kubelet cgroup driver: "systemd" is different from docker cgroup driver: "cgroupfs"'
- kind: node-setup
  pattern: 'modprobe: .*Module {name} not found|modprobe: can.t (?:load|change).*|do you need to insmod|{file}/bridge-nf-call-iptables: no such file'
  examples: ['modprobe: FATAL: Module ceph not found in directory /lib/modules/5.4.0', 'iptables v1.8.4 (legacy): can''t initialize iptables table `nat'': Table does not exist (do you need to insmod?)']
- kind: node-setup
  pattern: 'bad superblock on .*helper program|unknown filesystem type .{name}|rpc\.statd is not running|need a /sbin/mount\.'
  examples: ['mount: /mnt: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.', 'mount: unknown filesystem type ''nfs4''']
- kind: node-setup
  pattern: 'bpf_prog_query\(BPF_CGROUP_DEVICE\) failed'
  examples: 'error setting cgroup config for procHooks process: bpf_prog_query(BPF_CGROUP_DEVICE) failed: operation not permitted'
- kind: too-many-files
  pattern: 'inotify_(?:init|add_watch).*|user limit on (?:the total )?(?:number of )?inotify|failed to create (?:fs)?notify watcher'
  examples: 'failed to create fsnotify watcher: too many open files'
- kind: no-network
  pattern: 'cni plugin not initialized|no networks? (?:config )?found in /etc/cni/net\.d|NetworkPluginNotReady|network plugin is not ready|cni config uninitialized'
  examples: ['Container runtime network not ready: cni plugin not initialized', 'cni config load failed: no network config found in /etc/cni/net.d']
- kind: runtime-down
  pattern: 'runtime API is not implemented for endpoint "?{file}"?|unknown service runtime\.v1\w*\.|PLEG is not healthy|container runtime is (?:down|not running)|Cannot connect to the Docker daemon'
  examples: ['validate service connection: CRI v1 runtime API is not implemented for endpoint "unix:///run/containerd/containerd.sock"', 'skipping pod synchronization: PLEG is not healthy: pleg was last seen active 3m5s ago']
- kind: missing-setting
  pattern: 'the container runtime endpoint address was not specified'
  examples: 'failed to validate kubelet flags: the container runtime endpoint address was not specified or empty'
- kind: certificate
  pattern: 'client certificate in {file} is expired|Part of the existing bootstrap client certificate.* is expired'
  examples: 'part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2026-01-01 00:00:00 +0000 UTC'
- kind: forbidden
  pattern: 'node "{user}" is not allowed to modify node|Unable to register node with API server.*(?:Unauthorized|forbidden)'
  examples: 'nodes "worker-2" is forbidden: node "worker-1" is not allowed to modify node "worker-2"'
- kind: disk-full
  pattern: 'attempting to reclaim ephemeral-storage|wanted to free \d+ bytes, but freed \d+ bytes'
  examples: 'eviction manager: attempting to reclaim ephemeral-storage'
- kind: too-many-requests
  pattern: 'toomanyrequests|You have reached your (?:unauthenticated )?pull rate limit'
  examples: 'toomanyrequests: You have reached your pull rate limit.'
- kind: disk-full
  pattern: '^(?!/dev/loop|overlay|tmpfs).* 100% {file}$'
  examples: '/dev/rbd3       9.8G  9.8G     0 100% /pgdata'
- kind: disk-fails
  pattern: 'already mounted or mount point busy'
  meaning: 'another process of the node has taken the disk, often multipathd'
  advice: 'See on the node who has it (lsof, multipath -ll). If it is multipathd, exclude the disks of the storage driver in /etc/multipath.conf (blacklist), and restart multipathd'
  steps:
    restart-pod: 'Then restart the pod'
  risk: 'do not format the disk, and do not delete the volume'
  examples: 'mount: /var/lib/kubelet/plugins/driver.example/globalmount: /dev/sdx already mounted or mount point busy.'
- kind: node-setup
  pattern: '(?P<file>/proc/sys/\S*/{name}): (?:permission denied|read-only file system|operation not permitted)'
  meaning: 'it may not set the kernel parameter ({name}) of its node'
  advice: 'Set it on the host that runs the node (a container such as LXC may not), and tell the program to leave it alone: kube-proxy with conntrack.maxPerCore: 0 and conntrack.min: 0 in its configuration'
  steps:
    drain: 'Until then drain the node'
  examples: 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
- kind: harmless
  pattern: 'Failed to get system container stats|failed to get cgroup stats for|Failed to get the kubelet''s cgroup|(?:CPU|Memory)Accounting not enabled for pid'
  meaning: 'the kubelet does not find the cgroup of itself or of the runtime, so only their own use is missing in its statistics'
  examples: 'Failed to get system container stats for "/system.slice/kubelet.service": failed to get cgroup stats for "/system.slice/kubelet.service": failed to get container info for "/system.slice/kubelet.service": unknown container "/system.slice/kubelet.service"'
- kind: harmless
  pattern: 'hairpin_mode: no such file|Hairpin mode set to .* but kubenet is not enabled|docker-containerd\.pid|failed to get container id .*(?:containerd|dockerd)\.pid'
  meaning: 'the kubelet tries a way that this network plugin or runtime does not have, and goes on without it'
  examples: ['open /sys/devices/virtual/net/veth1a2b/brport/hairpin_mode: no such file or directory', 'failed to read pid file /run/docker/libcontainerd/docker-containerd.pid']
- kind: harmless
  pattern: 'ended with: (?:too old resource version|The resourceVersion for the provided watch is too old|an error on the server \("unable to decode an event)|Unexpected watch close|very short watch'
  meaning: 'a watch ended after a quiet time, and the client lists the objects anew, as it is meant to'
  examples: 'watch of *v1.Secret ended with: too old resource version: 136329240 (136330521)'
- kind: harmless
  pattern: 'http: TLS handshake error from \S+: (?:EOF|(?:read|write) tcp .*: connection reset by peer|tls: first record does not look like a TLS handshake)'
  meaning: 'a probe, load balancer or scanner only tries whether the port is open, and closes the connection'
  examples: 'http: TLS handshake error from 10.104.2.1:57866: EOF'
- kind: harmless
  pattern: 'Image garbage collection failed once|container runtime status check may not have completed yet|failed to get (?:imageFs|fs) info.*unable to find data|unable to find data (?:in memory cache|for container /)'
  meaning: 'the kubelet has just started, and its statistics are not there yet'
  examples: ['Image garbage collection failed once. Stats initialization may not have completed yet', 'skipping pod synchronization: container runtime status check may not have completed yet']
- kind: harmless
  pattern: 'Orphaned pod .* found, but (?:error|failed|volume|volumes)'
  meaning: 'the folder of a deleted pod is still on the node; the kubelet tries again to remove it'
  examples: 'Orphaned pod "0008e5b2-6008-45b9-89cd-1aa60f896e24" found, but volume paths are still present on disk'
- kind: harmless
  pattern: 'Neither --?kubeconfig (?:flag )?n?or --?master (?:flag )?was specified|Flag --[\w-]+ has been deprecated|Unable to read config path.*path does not exist, ignoring'
  examples: ['Neither --kubeconfig nor --master was specified.  Using the inClusterConfig.  This might not work.', 'Flag --cgroup-driver has been deprecated, This parameter should be set via the config file']
- kind: no-network
  pattern: 'disableDefaultCNI: [''"]?true'
  meaning: 'kind was told to install no network plugin (disableDefaultCNI: true), and the nodes wait for one'
  advice: 'Install a network plugin, such as Calico, Cilium or Flannel, right after the cluster is created; or leave disableDefaultCNI out, and create the cluster again'
  examples: 'disableDefaultCNI: true'
- kind: not-set-up
  pattern: 'pkg/kubelet/\S+: Failed to list \S+ Unauthorized|Unable to register node .*Unauthorized|kubelet\b.{0,300}: Unauthorized$'
  meaning: 'the API server does not accept the credentials of this node'
  advice: 'On EKS it has to know the IAM role of the nodes: their role (not their instance profile, and its ARN without a path) belongs into mapRoles of the ConfigMap aws-auth, or into an access entry (aws eks create-access-entry --type EC2_LINUX). Elsewhere the certificate of the kubelet has expired, or is of an earlier cluster: let the node join again'
  examples: 'k8s.io/kubernetes/pkg/kubelet/kubelet.go:461: Failed to list *v1.Node: Unauthorized'
- kind: harmless
  pattern: 'Nameserver limits (?:were )?exceeded'
  meaning: 'the node has more than three name servers, and pods are given only the first three of them'
  examples: 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 10.0.0.2 10.0.0.3 10.0.0.4'
- kind: node-setup
  pattern: 'Failed at step EXEC spawning {file}: Permission denied|\.service: Failed to execute command: Permission denied'
  meaning: 'systemd may not run the program of this service: SELinux forbids it, or it is on a file system that is mounted with noexec'
  advice: 'See whether SELinux is the reason (getenforce; ausearch -m avc -ts recent), and give the file the label of a program (restorecon -v FILE, or chcon -t bin_t FILE). findmnt -T FILE shows the options of its mount; and the file itself has to be executable'
  examples: 'kubelet.service: Failed at step EXEC spawning /var/lib/minikube/binaries/v1.30.0/kubelet: Permission denied'
- kind: node-setup
  pattern: 'no runtime for "{name}" is configured|RuntimeHandler "{name}" not supported|failed to find runtime handler {name}'
  meaning: 'the node does not have the runtime of the pod''s RuntimeClass ({name})'
  advice: 'Install the runtime on the node, or correct runtimeClassName'
  examples: 'failed to get sandbox runtime: no runtime for "runsc" is configured'
