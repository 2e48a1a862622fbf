# What people may not do with kubectl or Helm, by the rules of the cluster or of its cloud.
software: the API server
phrases:
- kind: no-privilege
  pattern: '(?P<value>\w*[Rr]ole\w*)\S* "{name}" is forbidden: .{0,400}(?:attempting to grant RBAC permissions not currently held|attempt to grant extra privileges)'
  meaning: 'who applies a role ({name}) would give rights that he does not have himself, which Kubernetes does not allow'
  advice: 'Let an administrator of the cluster apply it, or make this account one, if it may be. On GKE that is a ClusterRoleBinding for the Google account, exactly as the message writes it. A service account, such as that of an operator or of Argo CD, needs the same rights, or the verbs escalate and bind on roles'
  risk: 'cluster-admin may do everything in the cluster'
  command: 'kubectl create clusterrolebinding cluster-admin-binding --clusterrole=cluster-admin --user="<account in the message>"'
  examples: ['Error from server (Forbidden): error when creating "operator.yaml": roles.rbac.authorization.k8s.io "shop-operator" is forbidden: user "robin@example.com" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:', 'clusterroles.rbac.authorization.k8s.io "shop" is forbidden: attempt to grant extra privileges: [{[get] [] [nodes] [] []}]']
- kind: no-privilege
  pattern: '[Rr]equire(?:s|d) (?:one of \[)?"(?P<name>container\.[\w.]+)"'
  meaning: 'the Google account lacks a permission of GKE ({name})'
  advice: 'Give it the IAM role Kubernetes Engine Developer (roles/container.developer), or for roles and bindings Kubernetes Engine Admin (roles/container.admin)'
  command: 'gcloud projects add-iam-policy-binding <project> --member="user:<account>" --role=roles/container.admin'
  examples: 'clusterroles.rbac.authorization.k8s.io is forbidden: User "robin@example.com" cannot create clusterroles.rbac.authorization.k8s.io at the cluster scope: Required "container.clusterRoles.create" permission.'
- kind: no-privilege
  pattern: 'Azure does not have opinion for this user|User does not have access to the resource in Azure'
  meaning: 'the cluster asks Azure what an account may do, and the account has no role there for it'
  advice: 'Give the account Azure Kubernetes Service RBAC Reader, Writer, Admin or Cluster Admin on the cluster, or for a namespace. It takes some minutes'
  command: 'az role assignment create --role "Azure Kubernetes Service RBAC Cluster Admin" --assignee "<account>" --scope "<id of the cluster>"'
  examples: 'nodes is forbidden: User "robin@example.com" cannot list resource "nodes" in API group "" at the cluster scope: User does not have access to the resource in Azure. Update role assignment to allow access.'
