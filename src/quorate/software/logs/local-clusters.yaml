software: kind and minikube
phrases:
- kind: node-setup
  pattern: 'could not find a log line that matches'
  meaning: 'the node of kind, a container, did not start in time'
  advice: 'Look at the log of that container (kind create cluster --retain, then docker logs). Often the machine has too few inotify watches (sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512), or too little memory'
  examples: 'ERROR: failed to create cluster: could not find a log line that matches "Reached target .*Multi-User System.*|detected cgroup v1"'
- kind: node-setup
  pattern: 'failed to init node with kubeadm'
  meaning: 'the control plane in the node of kind did not start'
  advice: 'Create it with --retain, and read the log of the kubelet (kind export logs). Usual reasons: too little memory, too few inotify watches, cgroups version 1 with a new Kubernetes, or settings in kubeadmConfigPatches'
  examples: 'ERROR: failed to create cluster: failed to init node with kubeadm: command "docker exec --privileged kind-control-plane kubeadm init" failed with error: exit status 1'
- kind: twice
  pattern: 'node\(s\) already exist for a cluster with the name "{name}"'
  meaning: 'a cluster of this name ({name}) exists already'
  advice: 'Use it (kind export kubeconfig), or create one with another --name'
  risk: 'kind delete cluster deletes all that is in it, volumes too'
  examples: 'ERROR: node(s) already exist for a cluster with the name "kind"'
- kind: missing-file
  pattern: 'image: "(?P<name>[^"]+)" not present locally'
  meaning: 'the image to be loaded ({name}) is not in Docker on this machine'
  advice: 'Build or pull it first, and name it with its tag'
  command: 'docker images'
  examples: 'ERROR: image: "web:1" not present locally'
- kind: node-setup
  pattern: 'rootless provider requires setting systemd property'
  meaning: 'Docker or Podman runs without root here, and systemd does not let it set limits'
  advice: 'Create /etc/systemd/system/user@.service.d/delegate.conf with [Service] and Delegate=yes, run systemctl daemon-reload, and log in anew'
  examples: 'running kind with rootless provider requires setting systemd property "Delegate=yes", see https://kind.sigs.k8s.io/docs/user/rootless/'
- kind: node-setup
  pattern: 'GUEST_MISSING_CONNTRACK|requires conntrack to be installed'
  meaning: 'the machine lacks the program conntrack, which the driver none needs'
  advice: 'Install the package conntrack, or use the driver docker'
  examples: "Exiting due to GUEST_MISSING_CONNTRACK: Sorry, Kubernetes 1.24.3 requires conntrack to be installed in root's path"
- kind: not-permitted
  pattern: 'PROVIDER_DOCKER_NEWGRP|permission denied while trying to connect to the Docker daemon socket'
  meaning: 'the user may not use Docker'
  advice: 'Add the user to its group (sudo usermod -aG docker $USER), and log in anew'
  risk: 'who is in this group is as good as root on the machine'
  examples: 'Exiting due to PROVIDER_DOCKER_NEWGRP: "docker version" exit status 1: permission denied while trying to connect to the Docker daemon socket'
- kind: invalid-setting
  pattern: 'driver should not be used with root privileges'
  meaning: 'minikube was started as root'
  advice: 'Start it as an ordinary user who may use Docker, without sudo'
  examples: 'Exiting due to DRV_AS_ROOT: The "docker" driver should not be used with root privileges.'
- kind: no-room
  pattern: 'Exiting due to RSRC_\w+'
  meaning: 'minikube wants more CPU, memory or disk than this machine, or Docker Desktop, has'
  advice: 'Ask for less (--cpus=2 --memory=2g), or give Docker Desktop more in its settings'
  examples: 'Exiting due to RSRC_INSUFFICIENT_CORES: Requested cpu count 2 is greater than the available cpus of 1'
- kind: node-setup
  pattern: 'HOST_VIRT_UNAVAILABLE|doesn''t have VT-X/AMD-v enabled'
  meaning: 'the machine does not offer virtualisation, which this driver needs'
  advice: 'Switch it on in the BIOS, or use --driver=docker, which does without'
  examples: "Exiting due to HOST_VIRT_UNAVAILABLE: This computer doesn't have VT-X/AMD-v enabled. Enabling it in the BIOS is mandatory"
- kind: invalid-setting
  pattern: 'GUEST_DRIVER_MISMATCH|K8S_DOWNGRADE_UNSUPPORTED'
  meaning: 'the cluster of minikube exists already, with another driver or a newer version'
  advice: 'Start it as it was created, or create another one beside it (-p NAME)'
  risk: 'minikube delete deletes all that is in it'
  examples: 'Exiting due to GUEST_DRIVER_MISMATCH: The existing "minikube" cluster was created using the "docker" driver, which is incompatible with requested "kvm2" driver.'
- kind: refused
  pattern: 'SVC_UNREACHABLE|no running pod for service {name} found'
  meaning: 'no running pod is behind the Service ({name})'
  advice: 'See whether its pods run, and whether its selector fits their labels'
  command: 'kubectl get svc,endpoints,pods --show-labels'
  examples: 'Exiting due to SVC_UNREACHABLE: service not available: no running pod for service web found'
