software: kubectl
phrases:
- kind: missing-setting
  pattern: 'connection to the server localhost:8080 was refused'
  meaning: 'kubectl has no kubeconfig, so it asks localhost'
  advice: 'Give it the kubeconfig of the cluster: KUBECONFIG=/path/to/it, or copy it to ~/.kube/config (kubeadm: /etc/kubernetes/admin.conf, k3s: /etc/rancher/k3s/k3s.yaml)'
  command: 'kubectl config view'
  examples: 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'
- kind: login-denied
  pattern: 'You must be logged in to the server|the server has asked for the client to provide credentials'
  meaning: 'the API server does not know the identity with which kubectl comes, or its token or certificate is no longer valid'
  advice: 'On EKS see who you are (aws sts get-caller-identity), and let whoever has access give that identity an access entry, or a line in the ConfigMap aws-auth: having created the cluster is not always enough (the Terraform module wants enable_cluster_creator_admin_permissions). Elsewhere fetch the kubeconfig anew, as it has expired'
  command: 'kubectl auth whoami'
  examples: ['error: You must be logged in to the server (Unauthorized)', 'error: You must be logged in to the server (the server has asked for the client to provide credentials)']
- kind: certificate
  pattern: 'Unable to connect to the server: .{0,60}certificate signed by unknown authority|while trying to verify candidate authority certificate \\?"kubernetes\\?"'
  meaning: 'the kubeconfig belongs to another cluster than the one that answers, such as an earlier one at the same address'
  advice: 'Take the kubeconfig of the present cluster (kubeadm: copy /etc/kubernetes/admin.conf to ~/.kube/config; in a cloud fetch it anew). Behind a proxy that opens TLS, except the address of the API server from it (NO_PROXY)'
  command: 'kubectl config view --minify'
  examples: 'Unable to connect to the server: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")'
- kind: certificate
  pattern: 'Unable to connect to the server: .{0,60}certificate has expired or is not yet valid'
  meaning: 'the certificate of the API server has expired (with kubeadm after a year), or the clock of one side is wrong'
  advice: 'On each control plane node: kubeadm certs check-expiration, kubeadm certs renew all, restart the static pods of the control plane, and copy admin.conf again. k3s and RKE2 renew theirs when they restart'
  command: 'kubeadm certs check-expiration'
  examples: 'Unable to connect to the server: x509: certificate has expired or is not yet valid'
- kind: certificate
  pattern: 'Unable to connect to the server: .{0,60}certificate is valid for .{1,300}, not {host}'
  meaning: 'the certificate of the API server does not name the address that kubectl calls ({host})'
  advice: 'Call it by an address that the message lists, or have this one added to its certificate: apiServer.certSANs of kubeadm, --tls-san of k3s'
  command: 'kubectl config view --minify'
  examples: 'Unable to connect to the server: x509: certificate is valid for 10.96.0.1, 10.0.0.4, not 203.0.113.7'
- kind: refused
  pattern: 'connection to the server (?!localhost:8080){host}:{port} was refused'
  meaning: 'the API server does not run, or listens at another address'
  advice: 'On the control plane node look at the kubelet (systemctl status kubelet, journalctl -u kubelet) and at the containers kube-apiserver and etcd (crictl ps -a, crictl logs). After a restart of the machine it is often swap that is on again, an address that has changed, a full disk, or certificates that have expired'
  command: 'systemctl status kubelet'
  examples: 'The connection to the server 10.0.0.4:6443 was refused - did you specify the right host or port?'
- kind: refused
  pattern: 'Unable to connect to the server: (?:dial tcp {host}:{port}: (?:i/o timeout|connectex)|net/http: TLS handshake timeout|context deadline exceeded)'
  meaning: 'kubectl does not reach the API server: a firewall, a VPN that is off, or a cluster that only answers from its own network'
  advice: 'Compare the address in the kubeconfig (kubectl config view --minify) with that of the cluster, connect from a network that may reach it, or allow your address there'
  command: 'kubectl config view --minify'
  examples: ['Unable to connect to the server: dial tcp 203.0.113.7:443: i/o timeout', 'Unable to connect to the server: net/http: TLS handshake timeout']
- kind: unresolved
  pattern: 'Unable to connect to the server: dial tcp: lookup {host}.{0,60}: no such host'
  meaning: 'the name of the API server does not exist: the cluster was deleted or made anew, or is only known in its own network'
  advice: 'Fetch the kubeconfig anew: aws eks update-kubeconfig, gcloud container clusters get-credentials or az aks get-credentials. For a private cluster connect from its network'
  command: 'kubectl config view --minify'
  examples: 'Unable to connect to the server: dial tcp: lookup shop-dns-1a2b.hcp.example on 10.0.0.2:53: no such host'
- kind: not-applied
  pattern: 'selector`? does not match template `?labels'
  meaning: 'the selector of the workload does not fit the labels of its own pod template'
  advice: 'Write the same labels under spec.selector.matchLabels and spec.template.metadata.labels'
  command: 'kubectl explain deployment.spec.selector'
  examples: 'The Deployment "web" is invalid: spec.template.metadata.labels: Invalid value: map[string]string{"app":"web"}: `selector` does not match template `labels`'
- kind: not-applied
  pattern: 'error parsing {file}: error converting YAML to JSON: yaml: '
  meaning: 'the manifest is no valid YAML: mostly the indentation, a tab, or a colon in a value without quotes'
  advice: 'Correct it at the line that the message names, or just above: indent with spaces, list items alike, and put values with ": " or a leading * & % @ { [ in quotes'
  command: 'kubectl apply --dry-run=client -f {file}'
  examples: 'error: error parsing web.yaml: error converting YAML to JSON: yaml: line 12: did not find expected key'
- kind: not-applied
  pattern: 'cannot unmarshal (?:number|bool|string|array|object) into Go (?:struct field|value of type)[^,]{0,120} of type (?:string|map|int|\[\]|v1\.|core\.)|invalid type for io\.k8s\.\S+: got "\w+", expected "\w+"'
  meaning: 'a value in the manifest has another type than its field'
  advice: 'Put quotes around numbers and true or false in env, labels and annotations (value: "8080"); write a list where the field is one ("- " before each item), and none where it is not'
  command: 'kubectl apply --dry-run=server -f <file>'
  examples: ['Error from server (BadRequest): error when creating "web.yaml": Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number into Go struct field EnvVar.spec.template.spec.containers.env.value of type string', 'error validating data: ValidationError(Pod.spec.containers[0].env[0].value): invalid type for io.k8s.api.core.v1.EnvVar.value: got "integer", expected "string"']
- kind: not-applied
  pattern: 'nodePort: Invalid value: {port}: provided port is already allocated'
  meaning: 'another Service has this node port already ({port})'
  advice: 'Leave nodePort out, so that a free one is taken, or choose another. kubectl get services -A shows who has it'
  command: 'kubectl get services -A'
  examples: 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated'
- kind: not-applied
  pattern: 'provided port is not in the valid range'
  meaning: 'the node port is outside of the range that the cluster allows, by default 30000 to 32767'
  advice: 'Take a port of the range, or leave nodePort out. For clients that want port 80 or 443 use a load balancer or an ingress controller'
  command: 'kubectl get services -A'
  examples: 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-32767'
- kind: not-applied
  pattern: 'base64 data at input byte'
  meaning: 'a value under data of a Secret is not encoded in base64'
  advice: 'Write the plain value under stringData, or encode it without a line break: printf %s VALUE | base64 -w0'
  command: 'kubectl create secret generic <name> --from-literal=<key>=<value> --dry-run=client -o yaml'
  examples: 'Error from server (BadRequest): error when creating "secret.yaml": Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 4'
- kind: not-applied
  pattern: 'a (?:lowercase )?(?:RFC 1123|DNS-1123|DNS-1035) (?:label|subdomain) must consist of'
  meaning: 'a name has characters that Kubernetes does not allow'
  advice: 'Use lower-case letters, digits and "-" only, and begin and end with a letter or digit: no "_", capitals or spaces'
  command: 'kubectl apply --dry-run=server -f <file>'
  examples: 'The Pod "Web_1" is invalid: metadata.name: Invalid value: "Web_1": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'''
- kind: not-applied
  pattern: '\(NotFound\): .{0,200}?namespaces "{name}" not found'
  meaning: 'the namespace does not exist ({name})'
  advice: 'Create it (kubectl create namespace NAME; Helm: --create-namespace), or correct its name'
  command: 'kubectl get namespaces'
  examples: 'Error from server (NotFound): error when creating "web.yaml": namespaces "shop" not found'
- kind: missing-object
  pattern: 'server doesn''t have a resource type "{name}"'
  meaning: 'the cluster does not know this kind of object ({name})'
  advice: 'Correct the word, or install what defines the kind (kubectl api-resources lists all). If it is a word like pods, kubectl is not connected or not logged in'
  command: 'kubectl api-resources'
  examples: 'error: the server doesn''t have a resource type "certificates"'
- kind: not-applied
  pattern: 'cannot delete (?:DaemonSet-managed )?Pods? (?:with local storage|\(use --ignore-daemonsets|(?:that declare no|not managed by|declare no))'
  meaning: 'kubectl drain does not end some pods unless it is told to'
  advice: 'Pods of DaemonSets may stay: --ignore-daemonsets. For pods with emptyDir volumes --delete-emptydir-data, if what is in them can be lost. Pods without a controller do not come back: keep their manifests first'
  risk: 'data in emptyDir volumes is lost with the pods'
  command: 'kubectl get pods -A -o wide --field-selector spec.nodeName=<node>'
  examples: ['cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): kube-system/kube-proxy-x7k2p', 'cannot delete Pods with local storage (use --delete-emptydir-data to override): shop/web-0', 'cannot delete Pods that declare no controller (use --force to override): shop/debug']
- kind: node-setup
  pattern: 'unable to upgrade connection: pod does not exist'
  meaning: 'the API server asks another machine than the one that runs the pod: the kubelets report an address that several nodes share, as with Vagrant'
  advice: 'Let each kubelet report the address by which the nodes reach each other (--node-ip in KUBELET_EXTRA_ARGS), and restart the kubelet. kubectl get nodes -o wide shows the addresses'
  command: 'kubectl get nodes -o wide'
  examples: 'error: unable to upgrade connection: pod does not exist'
- kind: refused
  pattern: '(?:error dialing backend: |/containerLogs/\S+ )dial tcp {host}:10250: '
  meaning: 'the API server does not reach the kubelet of the node ({host}), so there are no logs and no exec'
  advice: 'Let TCP port 10250 through from the control plane to the nodes (firewall, security group), and see whether the kubelet of that node runs. In clusters with a tunnel (konnectivity) look at its agent'
  command: 'kubectl get nodes -o wide'
  examples: ['Error from server: error dialing backend: dial tcp 10.0.0.7:10250: i/o timeout', 'Error from server: Get https://10.0.0.7:10250/containerLogs/shop/web-0/web: dial tcp 10.0.0.7:10250: connect: no route to host']
- kind: certificate
  pattern: '(?:error dialing backend|unable to upgrade connection|/(?:containerLogs|exec|attach|portForward)/\S+): remote error: tls: internal error'
  meaning: 'the kubelet of the node has no certificate of its own yet, so there are no logs and no exec: its request mostly waits for approval'
  advice: 'See which requests with the signer kubernetes.io/kubelet-serving are Pending, and approve those of your nodes (kubectl certificate approve). With serverTLSBootstrap no part of Kubernetes does that by itself'
  risk: 'with the certificate, a machine can pose as the node of that name'
  command: 'kubectl get csr'
  examples: ['Error from server: error dialing backend: remote error: tls: internal error', 'Error from server: Get "https://10.0.0.5:10250/containerLogs/shop/web-0/web": remote error: tls: internal error']
- kind: other-release
  pattern: 'invalid apiVersion "client\.authentication\.k8s\.io/v1alpha1"|no kind "ExecCredential" is registered for version "client\.authentication\.k8s\.io'
  meaning: 'the kubeconfig logs in in a way that this kubectl no longer knows (v1alpha1, gone since 1.24)'
  advice: 'Update the program that logs in (such as the AWS CLI), then write the kubeconfig anew: aws eks update-kubeconfig --name CLUSTER'
  command: 'kubectl config view --minify'
  examples: 'error: exec plugin: invalid apiVersion "client.authentication.k8s.io/v1alpha1"'
- kind: missing-file
  pattern: 'getting credentials: exec: (?:executable {name} not found|exec: "{name}": executable file not found)|no Auth Provider found for name "{name}"'
  meaning: 'the program with which kubectl logs in is not installed here'
  advice: 'Install what the kubeconfig names: for GKE gcloud components install gke-gcloud-auth-plugin, for EKS the AWS CLI, for AKS kubelogin (az aks install-cli). Then fetch the kubeconfig anew'
  command: 'kubectl config view --minify'
  examples: ['Unable to connect to the server: getting credentials: exec: executable gke-gcloud-auth-plugin not found', 'Unable to connect to the server: getting credentials: exec: exec: "aws": executable file not found in $PATH', 'error: no Auth Provider found for name "gcp"']
- kind: harmless
  pattern: '{name} is deprecated in (?P<since>v1\.\d+)\+, unavailable in {version}'
  meaning: 'it works now, but this version of the API ({name}) goes away ({version}): change the manifest or the chart before that upgrade'
  examples: 'W0714 20:05:36.548135    9776 warnings.go:70] policy/v1beta1 PodSecurityPolicy is deprecated in v1.21+, unavailable in v1.25+'
- kind: missing-object
  pattern: '(?:complete list of server APIs|couldn''t get resource list for|Discovery failed for some groups.{0,80}): ?(?P<name>[\w.-]+/v\w+): the server is currently unable to handle the request'
  meaning: 'the API ({name}) is served by a Service of the cluster that does not answer'
  advice: 'kubectl get apiservices names that Service where AVAILABLE is False: bring its pods back, or install it again (for metrics an adapter or metrics-server). Until then no namespace can be deleted. Only if nobody needs this API any more, delete the APIService'
  command: 'kubectl get apiservices'
  examples: 'error: unable to retrieve the complete list of server APIs: custom.metrics.k8s.io/v1beta1: the server is currently unable to handle the request'
