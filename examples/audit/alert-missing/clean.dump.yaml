# The alert covers the namespace of the database.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop, creationTimestamp: "2026-03-01T09:00:00Z"}
  spec:
    serviceName: db
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        containers:
        - name: postgres
          image: postgres:17
          volumeMounts:
          - {name: data, mountPath: /var/lib/postgresql/data}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
- apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata: {name: sets, namespace: monitoring}
  spec:
    groups:
    - name: sets
      rules:
      - alert: MembersMissing
        expr: kube_statefulset_status_replicas_ready{namespace=~"billing|search|shop"} < kube_statefulset_replicas
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Members of a StatefulSet are not ready.
