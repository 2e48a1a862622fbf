# The roles that every cluster begins with, and to whom they are given.
# (Kubernetes: plugin/pkg/auth/authorizer/rbac/bootstrappolicy.) Verbs: "read" is get, list, watch; "change" is create,
# delete, deletecollection, patch, update; "all" is both. `into` is the role that a role is aggregated into.
- name: cluster-admin
  rules:
  - {groups: ["*"], resources: ["*"], verbs: "*"}
  - {urls: ["*"], verbs: "*"}
  groups: ["system:masters"]
- {name: admin, from: admin}
- {name: edit, from: edit, into: admin}
- {name: view, from: view, into: edit}
- name: system:aggregate-to-admin
  into: admin
  rules:
  - {groups: [authorization.k8s.io], resources: [localsubjectaccessreviews], verbs: create}
  - {groups: [rbac.authorization.k8s.io], resources: [rolebindings, roles], verbs: all}
- name: system:aggregate-to-edit
  into: edit
  rules:
  - {groups: [""], resources: [pods/attach, pods/exec, pods/portforward, pods/proxy, secrets, services/proxy], verbs: read}
  - {groups: [""], resources: [serviceaccounts], verbs: impersonate}
  - {groups: [""], resources: [pods, pods/attach, pods/exec, pods/portforward, pods/proxy], verbs: change}
  - {groups: [""], resources: [pods/eviction], verbs: create}
  - groups: [""]
    resources:
      [configmaps, events, persistentvolumeclaims, replicationcontrollers, replicationcontrollers/scale, secrets,
       serviceaccounts, services, services/proxy]
    verbs: change
  - {groups: [""], resources: [serviceaccounts/token], verbs: create}
  - groups: [apps]
    resources:
      [daemonsets, deployments, deployments/rollback, deployments/scale, replicasets, replicasets/scale, statefulsets,
       statefulsets/scale]
    verbs: change
  - {groups: [autoscaling], resources: [horizontalpodautoscalers], verbs: change}
  - {groups: [batch], resources: [cronjobs, jobs], verbs: change}
  - groups: [extensions]
    resources:
      [daemonsets, deployments, deployments/rollback, deployments/scale, ingresses, networkpolicies, replicasets,
       replicasets/scale, replicationcontrollers/scale]
    verbs: change
  - {groups: [policy], resources: [poddisruptionbudgets], verbs: change}
  - {groups: [networking.k8s.io], resources: [ingresses, networkpolicies], verbs: change}
  - {groups: [coordination.k8s.io], resources: [leases], verbs: all}
  - {groups: [resource.k8s.io], resources: [resourceclaims, resourceclaimtemplates], verbs: change}
- name: system:aggregate-to-view
  into: view
  rules:
  - groups: [""]
    resources:
      [configmaps, endpoints, persistentvolumeclaims, persistentvolumeclaims/status, pods, replicationcontrollers,
       replicationcontrollers/scale, serviceaccounts, services, services/status]
    verbs: read
  - groups: [""]
    resources:
      [bindings, events, limitranges, namespaces/status, pods/log, pods/status, replicationcontrollers/status,
       resourcequotas, resourcequotas/status]
    verbs: read
  - {groups: [""], resources: [namespaces], verbs: read}
  - {groups: [discovery.k8s.io], resources: [endpointslices], verbs: read}
  - groups: [apps]
    resources:
      [controllerrevisions, daemonsets, daemonsets/status, deployments, deployments/scale, deployments/status, replicasets,
       replicasets/scale, replicasets/status, statefulsets, statefulsets/scale, statefulsets/status]
    verbs: read
  - {groups: [autoscaling], resources: [horizontalpodautoscalers, horizontalpodautoscalers/status], verbs: read}
  - {groups: [batch], resources: [cronjobs, cronjobs/status, jobs, jobs/status], verbs: read}
  - groups: [extensions]
    resources:
      [daemonsets, daemonsets/status, deployments, deployments/scale, deployments/status, ingresses, ingresses/status,
       networkpolicies, replicasets, replicasets/scale, replicasets/status, replicationcontrollers/scale]
    verbs: read
  - {groups: [policy], resources: [poddisruptionbudgets, poddisruptionbudgets/status], verbs: read}
  - {groups: [networking.k8s.io], resources: [ingresses, ingresses/status, networkpolicies], verbs: read}
  - {groups: [resource.k8s.io], resources: [resourceclaims, resourceclaims/status, resourceclaimtemplates], verbs: read}
- name: system:auth-delegator
  rules:
  - {groups: [authentication.k8s.io], resources: [tokenreviews], verbs: create}
  - {groups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: create}
- name: system:basic-user
  rules:
  - {groups: [authorization.k8s.io], resources: [selfsubjectaccessreviews, selfsubjectrulesreviews], verbs: create}
  - {groups: [authentication.k8s.io], resources: [selfsubjectreviews], verbs: create}
  groups: ["system:authenticated"]
- name: system:discovery
  rules:
  - urls: [/api, /api/*, /apis, /apis/*, /healthz, /livez, /openapi, /openapi/*, /readyz, /version, /version/]
    verbs: get
  groups: ["system:authenticated"]
- name: system:public-info-viewer
  rules:
  - {urls: [/healthz, /livez, /readyz, /version, /version/], verbs: get}
  groups: ["system:authenticated", "system:unauthenticated"]
- name: system:monitoring
  rules:
  - urls: [/healthz, /healthz/*, /livez, /livez/*, /metrics, /metrics/slis, /readyz, /readyz/*]
    verbs: get
  groups: ["system:monitoring"]
- name: system:service-account-issuer-discovery
  rules:
  - {urls: [/.well-known/openid-configuration, /.well-known/openid-configuration/, /openid/v1/jwks, /openid/v1/jwks/], verbs: get}
  groups: ["system:serviceaccounts"]
