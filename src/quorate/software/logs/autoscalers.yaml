software: an autoscaler
phrases:
- kind: not-applied
  pattern: 'incompatible requirements, label "{name}" does not have known values'
  meaning: 'a pod asks for nodes with a label ({name}) that no node pool of Karpenter gives its nodes'
  advice: 'Add the label to the node pool (spec.template.metadata.labels, or a requirement with its values), or take it out of nodeSelector and affinity of the pod'
  command: 'kubectl get nodepools -o yaml'
  examples: 'incompatible with nodepool "default", daemonset overhead={"cpu":"180m","memory":"120Mi","pods":"5"}, incompatible requirements, label "team" does not have known values'
- kind: not-applied
  pattern: '(?:incompatible requirements, key|incompatible with (?:nodepool|provisioner)) "?{name}"?(?:,[^;]{0,160})?, (?:\S+ (?:Not)?In \[[^\]]*\] not in|did not tolerate (?:taint )?\(?(?:taint=)?(?P<taint>[^;)\s]+))'
  meaning: 'a pod does not fit a node pool of Karpenter ({name}), because of a taint or a label'
  advice: 'Give the pod a toleration for the taint, or the node selector that fits the pool that is meant for it'
  command: 'kubectl get nodepools -o yaml'
  examples: ['incompatible with nodepool "spark", daemonset overhead={"cpu":"840m"}, did not tolerate spark=yes:NoSchedule', 'incompatible requirements, key topology.kubernetes.io/zone, topology.kubernetes.io/zone In [eu-west-1d] not in topology.kubernetes.io/zone In [eu-west-1a eu-west-1b]']
- kind: not-applied
  pattern: 'no instance type (?:satisfied resources|met (?:all|the) (?:scheduling )?requirements|which had enough resources|has enough resources)'
  meaning: 'no type of machine that the node pools of Karpenter allow is large enough for a pod and has what it asks for'
  advice: 'Allow larger or further types in the requirements of the node pool (families, sizes, zones), or lower the requests of the pod. The types also have to exist in the zones of the subnets'
  command: 'kubectl get nodepools -o yaml'
  examples: ['no instance type satisfied resources {"cpu":"5790m","memory":"46691Mi","pods":"7"} and requirements karpenter.sh/nodepool In [cron]', 'no instance type met the scheduling requirements or had a required offering']
- kind: cloud-quota
  pattern: 'all available instance types exceed limits for (?:nodepool|provisioner):? \(?(?:NodePool=)?"?{name}'
  meaning: 'a node pool ({name}) has reached its limits'
  advice: 'Raise spec.limits of the node pool, if the cluster may grow'
  command: 'kubectl get nodepools -o wide'
  examples: 'all available instance types exceed limits for nodepool: "default"'
- kind: cloud-quota
  pattern: 'InsufficientInstanceCapacity|UnfulfillableCapacity|ZONE_RESOURCE_POOL_EXHAUSTED|AllocationFailed|SkuNotAvailable'
  meaning: 'the cloud has no machine of this type left in this zone'
  advice: 'Allow further types and zones. For spot machines, allow on-demand ones as well'
  examples: 'InsufficientInstanceCapacity: We currently do not have sufficient m5.large capacity in the Availability Zone you requested (eu-west-1a)'
- kind: certificate
  pattern: 'Failed to scrape node.{0,200}x509: .{0,80}IP SANs|unable to (?:fully )?(?:scrape|fetch) metrics from .{0,400}x509: .{0,80}IP SANs|error while getting metrics summary from Kubelet .{0,200}x509: .{0,80}IP SANs'
  meaning: 'metrics-server does not trust the kubelets: their certificates are self-signed and do not contain the addresses of the nodes'
  advice: 'Let the cluster sign the certificates of the kubelets: serverTLSBootstrap: true in their configuration, then approve the requests (kubectl get csr). In a test cluster the argument --kubelet-insecure-tls of metrics-server will do'
  risk: 'with --kubelet-insecure-tls anybody in the network can answer in place of a kubelet'
  command: 'kubectl get csr'
  examples: 'Failed to scrape node: Get "https://10.0.0.25:10250/metrics/resource": x509: cannot validate certificate for 10.0.0.25 because it doesn''t contain any IP SANs'
- kind: refused
  pattern: 'Failed to scrape node.{0,80}https://{host}:{port}.{0,200}(?:i/o timeout|no route to host|connection refused|deadline exceeded)'
  meaning: 'metrics-server does not reach the kubelet of a node'
  advice: 'Open port 10250 of the nodes to the pods in firewalls and security groups. If the node has several addresses, set --kubelet-preferred-address-types=InternalIP'
  command: 'kubectl get nodes -o wide'
  examples: 'Failed to scrape node: Get "https://10.0.0.25:10250/metrics/resource": dial tcp 10.0.0.25:10250: i/o timeout'
- kind: not-applied
  pattern: 'the server is currently unable to handle the request \(get (?:pods|nodes)\.metrics\.k8s\.io\)|Metrics API not available|could not find the requested resource \(get (?:pods|nodes)\.metrics|no metrics returned from resource metrics API'
  meaning: 'the API of metrics-server does not answer'
  advice: 'See whether metrics-server is installed, ready, and what its log says. Autoscalers and kubectl top depend on it'
  command: 'kubectl get apiservice v1beta1.metrics.k8s.io && kubectl logs -n kube-system deploy/metrics-server --tail=30'
  examples: ['the server is currently unable to handle the request (get nodes.metrics.k8s.io)', 'error: Metrics API not available']
- kind: missing-setting
  pattern: 'missing request for (?P<value>cpu|memory)(?: (?:in|on) container {name} (?:of Pod|in pod) (?P<holder>[\w./-]+))?'
  meaning: 'a container ({name}) has no request for what the autoscaler looks at ({value}): its target is a share of that'
  advice: 'Set resources.requests for each container of the pod, sidecars too. Or let the autoscaler look at one container (type: ContainerResource)'
  examples: 'failed to get cpu utilization: missing request for cpu in container web of Pod web-1'
- kind: unfinished
  pattern: 'did not receive metrics for (?:targeted|any ready) pods'
  meaning: 'there are no metrics of the pods yet: they have just started, are not ready, or metrics-server cannot ask their nodes'
  advice: 'Right after a start it passes in a minute or two. If not, see whether kubectl top pods shows them, and whether they are ready'
  command: 'kubectl top pods -n <namespace>'
  examples: 'failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)'
- kind: missing-object
  pattern: '(?P<value>Subnet|SecurityGroup)Selector did not match any|no (?:subnets|security groups) (?:found|exist given constraints)'
  meaning: 'Karpenter finds no subnet or security group for new nodes: none has the tags that its EC2NodeClass asks for'
  advice: 'Tag them, mostly karpenter.sh/discovery=<name of the cluster>, or correct subnetSelectorTerms and securityGroupSelectorTerms'
  command: 'kubectl describe ec2nodeclasses'
  examples: 'SubnetSelector did not match any Subnets'
- kind: budget
  pattern: 'Cannot disrupt Node.{0,200}pdb prevents pod evictions'
  meaning: 'Karpenter would like to replace a node, and a disruption budget does not allow it'
  advice: 'Nothing is broken. If the node should go, let the budget allow one unavailable pod, or run more replicas'
  command: 'kubectl get pdb -A'
  examples: 'Cannot disrupt Node: pdb prevents pod evictions (PodDisruptionBudget=shop/web)'
- kind: no-privilege
  pattern: 'permission to create the service-linked role for EC2 Spot'
  meaning: 'the AWS account has never used spot machines, and Karpenter may not create the role for them'
  advice: 'Create it once: aws iam create-service-linked-role --aws-service-name spot.amazonaws.com'
  examples: 'ServiceLinkedRoleCreationNotPermitted: The provided credentials do not have permission to create the service-linked role for EC2 Spot Instances.'
- kind: no-room
  pattern: 'max (?:node group size|cluster \w+ limit|limit) reached'
  meaning: 'the autoscaler of the cluster has as many nodes as its groups allow'
  advice: 'Raise the largest size of the node group, if the cluster may grow, or lower the requests of the pod'
  examples: "pod didn't trigger scale-up: 1 max node group size reached"
- kind: missing-data
  pattern: 'InvalidLaunchTemplateName\.NotFoundException|launch template, with template (?:name|ID) {name}, does not exist'
  meaning: 'the launch template from which Karpenter starts machines was deleted, and it does not know that yet'
  advice: 'Karpenter makes the template again at its next start'
  steps:
    restart: 'Restart Karpenter'
  examples: 'creating fleet InvalidLaunchTemplateName.NotFoundException: The specified launch template, with template name Karpenter-shop-7225536031179167781, does not exist.'
- kind: not-applied
  pattern: 'Node not registered with cluster|NodeNotFound.{0,80}not registered'
  meaning: 'a machine that Karpenter has started does not join the cluster'
  advice: 'Mostly the cluster does not know the role of the nodes: add it to the ConfigMap aws-auth, or as an access entry of the type EC2_LINUX. Else the subnet has no way to the API server, or the image does not fit this version: see the log of the kubelet on the machine'
  command: 'kubectl get configmap aws-auth -n kube-system -o yaml'
  examples: 'Registered False: Node not registered with cluster'
- kind: no-privilege
  pattern: 'assumed-role/(?P<holder>[\w+=,.@-]+)/\S+ is not authorized to perform: (?P<name>autoscaling:\w+|eks:DescribeNodegroup)'
  meaning: 'the IAM role of the cluster autoscaler ({holder}) lacks a right ({name})'
  advice: 'Allow the action in a policy of that role, and where the policy has a condition on tags, see that the Auto Scaling group has them. If it is the role of the nodes, the service account of the autoscaler lacks the annotation eks.amazonaws.com/role-arn, or its pods are older than that'
  command: 'kubectl get serviceaccount -n kube-system -o yaml | grep role-arn'
  examples: 'Scale-up failed for group workers: AccessDenied: User: arn:aws:sts::123456789012:assumed-role/scaler/1588 is not authorized to perform: autoscaling:SetDesiredCapacity on resource: x'
- kind: no-privilege
  pattern: 'Controller isn''t authorized to call (?P<name>ec2:\w+)|(?P<value>\w+)AuthCheckFailed'
  meaning: 'the IAM role of Karpenter lacks a right that this node class needs ({name})'
  advice: 'Give the role the policy for its present version, and see whether a policy asks for tags that the node class does not set, or forbids its subnets, security groups or key. iam:PassRole on the role of the nodes belongs to it, too'
  command: 'kubectl describe ec2nodeclasses'
  examples: 'ValidationSucceeded=False, Reason: RunInstancesAuthCheckFailed, Message: Controller isn''t authorized to call ec2:RunInstances'
- kind: harmless
  pattern: 'getting node, Node "{name}" not found|pod \S+ has moved from node\s+to'
  meaning: 'Karpenter has heard of a pod a moment before it heard of its new node'
  examples: 'ERROR controller getting node, Node "w1.example" not found {"commit": "7d2414b"}'
- kind: not-applied
  pattern: 'No node info for: {name}'
  meaning: 'the autoscaler finds no node in the cluster that belongs to a node group ({name}), so it does not know what a new one would be like'
  advice: 'Compare the name of the group in its arguments (--nodes=MIN:MAX:NAME) with that in the cloud, letter by letter, and take the version of the autoscaler that fits the cluster. A group without a node needs one first'
  command: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID'
  examples: 'Failed to scale up: Could not compute total resources: No node info for: workers'
- kind: cloud-quota
  pattern: 'scale.?up.{0,200}GCE quota exceeded'
  meaning: 'a node group gets no more machines: a quota of the cloud is used up'
  advice: 'Ask the cloud provider for a higher quota, or free what is no longer needed'
  examples: 'Node scale up in zones europe-west1-b associated with this pod failed: GCE quota exceeded. Pod is at risk of not being scheduled.'
- kind: no-room
  pattern: 'in backoff after failed scale-up|scale.?up.{0,200}out of resources'
  meaning: 'a node group fails to create machines'
  advice: 'Read in the status of the autoscaler why the last scale-up failed. If the cloud has no such machines left, allow further types or zones'
  command: 'kubectl get configmap cluster-autoscaler-status -n kube-system -o yaml'
  examples: "pod didn't trigger scale-up: 1 in backoff after failed scale-up"
- kind: not-applied
  pattern: 'trigger scale-up.{0,300}volume node affinity conflict'
  meaning: 'the autoscaler would add nodes only where the volume of the pod cannot be used, mostly as it is in another zone'
  advice: 'See to which zone its volume belongs (nodeAffinity of the PersistentVolume), and let a node group there grow. A group for each zone avoids this'
  examples: "pod didn't trigger scale-up: 2 node(s) had volume node affinity conflict"
- kind: not-applied
  pattern: 'trigger scale-up.{0,300}match (?:Pod.s )?node (?:affinity|selector)'
  meaning: 'the autoscaler would add only nodes without the labels that the pod asks for'
  advice: 'Compare nodeSelector and node affinity of the pod with the labels of the node groups. Of a group without a node the autoscaler knows only the labels in its tags'
  examples: "pod didn't trigger scale-up: 2 node(s) didn't match Pod's node affinity/selector"
- kind: not-applied
  pattern: 'trigger scale-up.{0,300}had (?:untolerated )?taint'
  meaning: 'the autoscaler would add only nodes with a taint that the pod does not tolerate'
  advice: 'Give the pod a toleration if it is meant to run there, or add a node group without the taint'
  examples: "pod didn't trigger scale-up: 1 node(s) had untolerated taint {gpu: true}"
- kind: not-applied
  pattern: 'trigger scale-up.{0,300}Insufficient (?:cpu|memory|ephemeral-storage)'
  meaning: 'the autoscaler would add only nodes that are too small for the pod'
  advice: 'Lower the requests of the pod to what it needs, or add a node group with larger machines'
  examples: "pod didn't trigger scale-up: 1 Insufficient memory"
