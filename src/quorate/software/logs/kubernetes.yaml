software: Kubernetes
phrases:
- kind: forbidden
  pattern: 'is forbidden: User \\*"{user}\\*" cannot (?P<verb>\w+) resource \\*"{name}\\*"'
  examples: 'pods is forbidden: User "system:serviceaccount:shop:default" cannot list resource "pods" in API group "" in the namespace "shop"'
- kind: forbidden
  pattern: 'User "{user}" cannot (?P<verb>\w+) {name} (?:at the cluster scope|in the namespace)'
  examples: ['pods is forbidden: User "system:serviceaccount:shop:default" cannot list pods at the cluster scope', 'User "system:serviceaccount:shop:web" cannot list deployments.apps in the namespace "shop"']
- kind: missing-setting
  pattern: '{variable} and KUBERNETES_SERVICE_PORT must be defined'
  examples: 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'
- kind: missing-object
  pattern: 'no matches for kind "{name}" in version'
  examples: 'no matches for kind "Certificate" in version "cert-manager.io/v1"'
- kind: missing-file
  pattern: 'open {file}/serviceaccount/token: no such file'
  examples: 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
- kind: missing-object
  pattern: 'the server could not find the requested resource|could not find the requested resource \(\w+ {name}\)|customresourcedefinitions?\S* "?{name}"? not found|no kind "{name}" is registered(?! for version "[\w.]*config\.(?:x-)?k8s\.io/)'
  examples: 'the server could not find the requested resource (get orders.shop.example)'
- kind: invalid-setting
  pattern: 'no kind "{name}" is registered for version "[\w.]*config\.(?:x-)?k8s\.io/\w+"'
  meaning: 'its configuration file has an apiVersion that this release of the program does not know, mostly one that was removed'
  advice: 'Correct the apiVersion in the file that it gets by --config or a flag like it, mostly to v1, and the fields that were renamed with it. No CustomResourceDefinition is missing: the program reads the file itself'
  examples: ['no kind "KubeSchedulerConfiguration" is registered for version "kubescheduler.config.k8s.io/v1beta2"', 'no kind "AdmissionConfiguration" is registered for version "apiserver.config.k8s.io/v1alpha1"']
- kind: immutable
  pattern: '{name}: Invalid value: .*field is immutable|updates to \w+ spec for fields other than'
  examples: 'Deployment.apps "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{}: field is immutable'
- kind: missing-setting
  pattern: 'invalid configuration: no configuration has been provided'
  examples: 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
- kind: retired-version
  pattern: 'no matches for kind "{name}" in version "(?P<version>(?:extensions/v1beta1|(?:apps|batch|policy|networking\.k8s\.io|rbac\.authorization\.k8s\.io|storage\.k8s\.io|apiextensions\.k8s\.io|admissionregistration\.k8s\.io|scheduling\.k8s\.io|coordination\.k8s\.io|certificates\.k8s\.io|discovery\.k8s\.io|events\.k8s\.io|node\.k8s\.io|autoscaling|flowcontrol\.apiserver\.k8s\.io)/v\d(?:alpha|beta)\d))"'
  examples: ['no matches for kind "Ingress" in version "extensions/v1beta1"', 'no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"']
- kind: immutable
  pattern: 'only dynamically provisioned pvc can be resized'
  meaning: 'the storage class of the claim does not allow it to grow, or its volume was made by hand'
  advice: 'If its driver can expand volumes, set allowVolumeExpansion: true in the storage class, and try again. A volume that was made by hand cannot grow through its claim: quorate resize --storage-class copies the data to a larger one'
  examples: 'persistentvolumeclaims "data-db-0" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
- kind: budget
  pattern: 'would violate the pod''s disruption budget'
  examples: 'error when evicting pods/"db-0" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
- kind: immutable
  pattern: 'updates to statefulset spec for fields other than .{1,200} are forbidden'
  meaning: 'a field of a StatefulSet would have to change that cannot be changed, such as its claim templates, serviceName or selector'
  advice: 'A larger size in the claim templates holds for new claims only: expand the claims that exist themselves. quorate resize --storage or --storage-class changes the template and the claims, also to a smaller size'
  steps:
    orphan: 'For other fields, delete only the StatefulSet, so that its pods and claims stay (--cascade=orphan), and apply or upgrade again'
  risk: 'without --cascade=orphan all its pods end'
  examples: "StatefulSet.apps \"db\" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'template', 'updateStrategy' and 'minReadySeconds' are forbidden"
- kind: invalid-setting
  pattern: '(?::|(?:invalid|parse|parsing|convert|(?<!_)port|int\w*|number|string)\b.{0,60}[''"=: ])(?P<value>tcp://(?P<host>[\d.]+):(?P<port>\d+))'
  meaning: 'it reads its port from a variable that Kubernetes sets for each Service of the namespace: NAME_PORT=tcp://ADDRESS:PORT'
  advice: 'Set enableServiceLinks: false in the spec of the pods, set that variable yourself, or give the Service another name'
  examples: ['daemon: listen URL "ldap://ldap-0:tcp://10.96.3.4:389" parse error=5', 'strconv.Atoi: parsing "tcp://10.96.3.4:8080": invalid syntax', 'ValueError: invalid literal for int() with base 10: "tcp://10.96.3.4:6379"', 'java.lang.NumberFormatException: For input string: "tcp://10.96.3.4:9092"']
- kind: missing-setting
  pattern: '(?:Cannot determine if {name} needs to be started: )?too many missed start times?'
  meaning: 'a CronJob ({name}) has missed more than 100 runs, and older controllers then start it no more'
  advice: 'Set startingDeadlineSeconds of the CronJob ({name}), for example to 600: the controller then counts only the runs that were missed since that long ago'
  examples: 'Cannot determine if shop/report needs to be started: Too many missed start time (> 100). Set or decrease .spec.startingDeadlineSeconds or check clock skew.'
- kind: invalid-setting
  pattern: 'exec: "(?P<value>-[^"]*)"'
  meaning: 'its options are run as if they were the program'
  advice: 'Put the options into args, each of them and each value as an item of its own. command names the program; without it that of the image runs'
  examples: 'runc create failed: unable to start container process: exec: "--port 8080": executable file not found in $PATH: unknown'
- kind: invalid-setting
  pattern: 'exec: "(?P<value>[^"\s]+\s[^"]*)"'
  meaning: 'a command with its arguments is one text, and no program has this whole text as its name'
  advice: 'Write each word as an item of its own, such as ["npm", "start"]; or let a shell read the text: ["sh", "-c", "..."]'
  examples: 'runc create failed: unable to start container process: exec: "npm start": executable file not found in $PATH: unknown'
- kind: harmless
  pattern: 'Operation cannot be fulfilled on .*the object has been modified; please apply your changes'
  examples: 'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again'
- kind: refused
  pattern: 'https://{host}:{port}/(?P<path>apis?[/?]|version|healthz|openapi)[^"\s]*"?\)?: (?:dial tcp \S+ )?(?:i/o timeout|connect: (?:connection timed out|connection refused)|net/http: TLS handshake timeout|context deadline exceeded)'
  over: 'Successfully retrieved node IP|Caches are synced'
  meaning: 'it does not reach the API server ({host})'
  advice: 'If that is the address of the Service kubernetes: see whether kube-proxy (or what replaces it) and the network plugin run on the node of the pod, whether a firewall on the nodes is in the way, and whether the range of the pods overlaps the network of the nodes. If pods on other nodes reach it, it is this node'
  command: 'kubectl get pods -n kube-system -o wide'
  examples: ['Get "https://10.96.0.1:443/api/v1/namespaces/shop/secrets/web": dial tcp 10.96.0.1:443: i/o timeout', 'Failed to list *v1.Node: Get https://10.96.0.1:443/api/v1/nodes?resourceVersion=0: dial tcp 10.96.0.1:443: connect: connection refused']
- kind: retired-version
  pattern: 'status\.storedVersions\[\d+\]: Invalid value: "{version}"'
  meaning: 'the new definition of a kind of object lacks a version ({version}) in which objects may still be stored'
  advice: 'First have all objects of this kind written in the version that stays (Strimzi has a tool for that, api-conversion), and take the old one out of status.storedVersions of the definition; then apply the new one'
  risk: 'do not delete the definition: all its objects, and what runs for them, would go with it'
  examples: 'CustomResourceDefinition.apiextensions.k8s.io "queues.example.com" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": must appear in spec.versions'
- kind: harmless
  pattern: 'lock is held by \S+ and has not yet expired|\]\s*"?failed to acquire lease|attempting to acquire leader lease'
  meaning: 'of several copies only one works, and the others wait for its lease'
  examples: ['leaderelection.go:350] lock is held by csi-resizer-74557755-hfgj9 and has not yet expired', 'leaderelection.go:246] failed to acquire lease storage/driver-example-io']
- kind: refused
  pattern: 'https://{host}:{port}/(?:apis?[/?]|version|healthz|openapi)[^"\s]*"?\)?: dial tcp \S+ connect: no route to host'
  over: 'Successfully retrieved node IP|Caches are synced'
  meaning: 'a firewall refuses what the pod sends to the API server ({host}): "no route to host" is what the firewall of a node answers'
  advice: 'On the nodes stop firewalld, or let it forward the range of the pods and open the ports of the cluster (6443, 10250, and that of the network plugin). A default rule REJECT in iptables does the same'
  steps:
    restart-pod: 'Then restart the pod'
  command: 'kubectl get pods -n kube-system -o wide'
  examples: ['Kubernetes API connection failure: Get "https://10.96.0.1:443/version": dial tcp 10.96.0.1:443: connect: no route to host', 'Failed to list *v1.Node: Get https://10.96.0.1:443/api/v1/nodes?resourceVersion=0: dial tcp 10.96.0.1:443: connect: no route to host']
- kind: missing-object
  pattern: 'jobs(?:\.batch)? "{name}" not found'
  routine: true
  meaning: 'it waits for a Job ({name}) that does not exist: mostly that was removed after it had run (ttlSecondsAfterFinished, or as a hook of Helm or Argo CD)'
  advice: 'Create the Job again by the release that it belongs to, and keep it after it has run. Or let the pods wait for its result, not for the Job'
  risk: 'the Job does its work once more: see first that this does no harm'
  examples: 'Error from server (NotFound): jobs.batch "shop-schema" not found'
