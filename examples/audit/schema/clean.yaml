# The namespace, the service account and the definition of the ServiceMonitor are in the cluster.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: prod}
spec:
  replicas: 3
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      serviceAccountName: etcd
      priorityClassName: databases
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.6-0
        readinessProbe: {httpGet: {path: /readyz, port: 2379}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: etcd, namespace: prod}
spec:
  selector: {matchLabels: {app: etcd}}
  endpoints: [{port: metrics}]
