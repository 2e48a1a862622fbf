# What the API server does not let anybody change, whoever applies it: kubectl, Helm, Argo CD, Flux.
software: the API server
phrases:
- kind: immutable
  pattern: 'Job(?:\.batch)? "{name}" is invalid: spec\.template: Invalid value.*field is immutable'
  meaning: 'the pods of a Job ({name}) cannot be changed once it exists'
  advice: 'Delete the Job if it has finished, and apply or upgrade again: it then runs again. In a chart, a hook with the delete policy before-hook-creation does this each time'
  risk: 'the Job runs a second time: see whether its work may be done twice'
  command: 'kubectl get job {name} -n <namespace>'
  examples: 'Error: UPGRADE FAILED: cannot patch "web-migrate" with kind Job: Job.batch "web-migrate" is invalid: spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{}}: field is immutable'
- kind: immutable
  pattern: '(?:Deployment|DaemonSet|ReplicaSet)(?:\.apps)? "{name}" is invalid: spec\.selector: Invalid value.*field is immutable'
  meaning: 'the selector of a workload ({name}) cannot be changed once it exists: its labels or its name in the chart have changed'
  advice: 'Give it the old labels again'
  steps:
    delete: 'Or delete the workload and apply again, at a time when its pods may be away'
  risk: 'its pods end until the new ones are ready; claims and their data stay'
  command: 'kubectl get deployment,daemonset {name} -n <namespace> -o wide'
  examples: 'Deployment.apps "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{}: field is immutable'
- kind: immutable
  pattern: 'pod updates may not change fields other than'
  meaning: 'a pod that exists can hardly be changed: only its images, and few other fields'
  advice: 'Change the Deployment, StatefulSet or Job that makes the pod, which then makes new ones'
  steps:
    restart-pod: 'If it has none, such as the test of a chart, delete the pod and apply it again'
  risk: 'a pod without an owner is not made again by itself, and what it has written outside of volumes is gone'
  command: 'kubectl get pod <name> -n <namespace> -o jsonpath="{.metadata.ownerReferences}"'
  examples: 'The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`, `spec.initContainers[*].image`'
- kind: immutable
  pattern: 'PersistentVolumeClaim "{name}" is invalid: spec: Forbidden: (?:spec )?(?:is |field is )?immutable after creation'
  meaning: 'of a claim ({name}) only the size can be changed, and only upwards'
  advice: 'Give it the old class, access mode and volume name again. For another class, make a second claim and copy the data'
  risk: 'do not delete the claim to get past this: that deletes its data'
  command: 'kubectl get pvc {name} -n <namespace> -o yaml'
  examples: 'PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests for bound claims'
- kind: immutable
  pattern: 'spec\.clusterIPs?(?:\[0\])?: Invalid value: .{0,60}(?:field is immutable|may not change once set|primary clusterIP can not be unset)'
  meaning: 'the address of a Service cannot be changed, and the change would take it away'
  advice: 'Leave clusterIP out of what is applied, and do not replace the object (helm upgrade --force, kubectl replace). For a Service without an address (None), delete the old one first'
  examples: 'Service "web" is invalid: spec.clusterIP: Invalid value: "": field is immutable'
- kind: immutable
  pattern: 'cannot change roleRef'
  meaning: 'a binding cannot be given another role'
  advice: 'Delete the binding, and apply it again'
  risk: 'whom it binds lacks the rights in between'
  examples: 'The ClusterRoleBinding "web" is invalid: roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"ClusterRole", Name:"view"}: cannot change roleRef'
- kind: not-applied
  pattern: 'metadata\.annotations: Too long: (?:must have at most|may not be more than) 262144 bytes'
  meaning: 'the object is too large for kubectl apply, which keeps a copy of it in an annotation'
  advice: 'Apply it on the server: kubectl apply --server-side, or the sync option ServerSideApply=true in Argo CD'
  command: 'kubectl apply --server-side -f <file>'
  examples: 'The CustomResourceDefinition "prometheuses.monitoring.coreos.com" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'
- kind: not-applied
  pattern: '(?:strict decoding error: |ValidationError\(\S*\): )unknown field "(?:[\w.\[\]]*\.)?{name}"'
  meaning: 'a manifest has a field ({name}) that this kind of object does not have at this place'
  advice: 'Compare its name and indentation with kubectl explain, in the apiVersion that the manifest names. An Ingress of networking.k8s.io/v1 has service.name and service.port.number in place of serviceName and servicePort, and a pathType'
  command: 'kubectl explain <kind>.spec --recursive'
  examples: ['error validating data: [ValidationError(Ingress.spec.rules[0].http.paths[0].backend): unknown field "serviceName" in io.k8s.api.networking.v1.IngressBackend]', 'Error from server: strict decoding error: unknown field "spec.template.spec.replicas"', 'Ingress in version "v1" cannot be handled as a Ingress: strict decoding error: unknown field "spec.rules[0].http.paths[0].backend.serviceName"']
- kind: not-applied
  pattern: 'missing required field "{name}" in|\b(?:spec|metadata)\.(?:[\w.\[\]]*\.)?{name}: Required value'
  meaning: 'a manifest lacks a field that has to be there ({name})'
  advice: 'Add the field that the message names'
  command: 'kubectl explain <kind>.spec --recursive'
  examples: ['ValidationError(Deployment.spec): missing required field "selector" in io.k8s.api.apps.v1.DeploymentSpec', 'spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified']
- kind: not-applied
  vague: true
  pattern: 'admission webhook "{name}" denied the request: {value}'
  meaning: 'a check of the cluster ({name}) refuses the object'
  advice: 'Change in the object what its message names. What the check allows is for its owner to decide'
  command: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
  examples: 'Error from server: admission webhook "policy.example.com" denied the request: images need a digest'
