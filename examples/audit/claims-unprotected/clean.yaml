# The nightly job may only list the PVCs; a person deletes them.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: 3
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.6-0
        readinessProbe: {httpGet: {path: /readyz, port: 2379}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: cleanup}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          serviceAccountName: cleanup
          restartPolicy: Never
          containers:
          - {name: cleanup, image: "registry.k8s.io/kubectl:v1.36.0", args: [get, pvc, --selector, app=etcd]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: cleanup}
rules:
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: cleanup}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: cleanup}
subjects:
- {kind: ServiceAccount, name: cleanup}
