# What the library controller-runtime says, with which most operators are written.
software: an operator
phrases:
- kind: missing-object
  pattern: 'if kind is a CRD, it should be installed before calling Start.{0,200}?no matches for kind \\?"{name}\\?"'
  meaning: 'the cluster does not know a kind of object that the operator works with ({name}): its CustomResourceDefinitions are missing, or older than the operator'
  advice: 'Apply the CustomResourceDefinitions of exactly this version of the operator. helm upgrade does not change those that a chart has under crds/'
  steps:
    restart: 'Then restart the operator'
  command: 'kubectl get crds --sort-by=.metadata.creationTimestamp'
  examples: 'if kind is a CRD, it should be installed before calling Start {"kind": "Shop.example.org", "error": "no matches for kind "Shop" in version "example.org/v1""}'
- kind: retired-version
  pattern: 'if kind is a CRD, it should be installed before calling Start.{0,200}?no matches for kind \\?"{name}\\?" in version \\?"(?P<version>(?:policy|batch|autoscaling|extensions|networking\.k8s\.io|apiextensions\.k8s\.io)/v\d(?:alpha|beta)\d)'
  meaning: 'the operator is too old for this cluster: it asks for a kind of object ({name}) in a version that is no longer served'
  advice: 'Install a version of the operator that supports this version of Kubernetes'
  command: 'kubectl version'
  examples: 'if kind is a CRD, it should be installed before calling Start {"kind": "PodDisruptionBudget.policy", "error": "no matches for kind "PodDisruptionBudget" in version "policy/v1beta1""}'
- kind: missing-object
  pattern: 'failed to wait for {name} caches to sync|[Tt]imed out waiting for (?:caches?|informers?) to (?:be )?sync'
  vague: true
  meaning: 'the operator cannot list a kind of object ({name}): the kind does not exist, or its role does not allow it'
  advice: 'The lines above say which: install the missing CustomResourceDefinition, or add list and watch to its role'
  command: 'kubectl get crds'
  examples: 'problem running manager: failed to wait for shop caches to sync: timed out waiting for cache to be synced'
- kind: missing-file
  pattern: 'open {file}/serving-certs/tls\.crt: no such file'
  meaning: 'the operator has no certificate for its webhook: the Secret that should be mounted there is not'
  advice: 'Mostly cert-manager is to make it: install it first, and see whether the Certificate of the operator is ready. Or turn off the webhooks of the operator if its settings allow that'
  command: 'kubectl get certificates,secrets -n <namespace>'
  examples: 'open /tmp/k8s-webhook-server/serving-certs/tls.crt: no such file or directory'
- kind: missing-object
  vague: true
  pattern: '\b(?P<kind>[A-Za-z]\w+)\.(?P<group>(?:[a-z0-9-]+\.)+[a-z]+) \\?"{name}\\?" not found'
  meaning: 'a custom resource to which another one refers does not exist ({name})'
  advice: 'Create the object that the message names, or correct the reference to it'
  command: 'kubectl get {kind}.{group} -A'
  examples: 'Reconciler error: resolving node class, getting providerRef, AWSNodeTemplate.karpenter.k8s.aws "default" not found'
- kind: invalid-setting
  pattern: 'Set (?P<variable>spec\.(?:allowUnsafeConfigurations|unsafeFlags[\w.]*)) to true to disable this check'
  meaning: 'the operator refuses a cluster that would not survive the loss of a member, such as one with fewer than three'
  advice: 'Let it have three members or more, an odd number. For a test the named flag switches the check off'
  examples: 'wrong PXC options: PXC size must be at least 3. Set spec.unsafeFlags.pxcSize to true to disable this check'
- kind: not-applied
  pattern: 'Failed to (?:list|watch) \*?{name}: .{0,400}?(?:Read\w+: expects? |unmarshalerDecoder|cannot unmarshal )'
  meaning: 'an object of this kind has a field of another type than its controller reads ({name}), such as a number for a text, and with that it can read none of them'
  advice: 'Correct the field that the message names in that object: a number or true in quotation marks is a text. An older CustomResourceDefinition lets it through: install the one of this version'
  examples: 'Failed to list *v1alpha1.MysqlCluster: v1alpha1.MysqlClusterList.Items: MinAvailable: ReadString: expects " or n, but found 1, error found in #10 byte of ...|ailable":1'
- kind: not-applied
  pattern: 'could not find the requested resource \((?:put|patch) {name}'
  meaning: 'the operator writes the status of its custom resources ({name}), and their definition has no status of its own'
  advice: 'Install the CustomResourceDefinitions of the same version as the operator: with subresources: status: {}'
  command: 'kubectl get crd {name} -o yaml'
  examples: 'Reconciler error: the server could not find the requested resource (put mailboxes.post.example.org inbox)'
- kind: not-applied
  pattern: '{name} field found in the kubectl\.kubernetes\.io/last-applied-configuration annotation is unknown'
  meaning: 'the manifest has a field ({name}) where this kind has none: mostly it is indented wrongly'
  advice: 'Compare its place with kubectl explain, or take it out if this version of the operator does not know it'
  command: 'kubectl explain <kind>.spec --recursive'
  examples: 'Elasticsearch.elasticsearch.k8s.elastic.co "search" is invalid: auth: Invalid value: "auth": auth field found in the kubectl.kubernetes.io/last-applied-configuration annotation is unknown. This is often due to incorrect indentation in the manifest.'
