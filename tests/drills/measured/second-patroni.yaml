# Patroni 3 with asynchronous replication, short timeouts, members that start in order, and no PodDisruptionBudget. It trusts every client.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pg
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pg
rules:
- {apiGroups: [""], resources: [endpoints], verbs: [get, list, watch, create, patch, update, delete, deletecollection]}
- {apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, update]}
- {apiGroups: [""], resources: [services], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pg
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg}
subjects:
- {kind: ServiceAccount, name: pg}
---
apiVersion: v1
kind: Service
metadata:
  name: pg
  labels: {app: pg, cluster-name: pg}
spec:
  ports:
  - {name: postgresql, port: 5432}
---
apiVersion: v1
kind: Service
metadata:
  name: pg-headless
spec:
  clusterIP: None
  selector: {app: pg}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: patroni
data:
  patroni.yaml: |
    scope: pg
    kubernetes:
      use_endpoints: true
      labels: {app: pg}
      ports: [{name: postgresql, port: 5432}]
    restapi: {listen: "0.0.0.0:8008"}
    bootstrap:
      dcs:
        ttl: 20
        loop_wait: 5
        retry_timeout: 5
        postgresql:
          use_pg_rewind: true
          pg_hba: [local all all trust, host all all all trust, host replication all all trust]
      initdb: [data-checksums, {encoding: UTF8}]
    postgresql:
      listen: 0.0.0.0:5432
      data_dir: /data/pgdata
      pgpass: /tmp/pgpass
      parameters: {unix_socket_directories: /tmp, shared_buffers: 16MB}
      authentication:
        superuser: {username: postgres}
        replication: {username: standby}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pg
spec:
  serviceName: pg-headless
  replicas: 3
  selector:
    matchLabels: {app: pg}
  template:
    metadata:
      labels: {app: pg, cluster-name: pg}
    spec:
      serviceAccountName: pg
      securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: pg}
      containers:
      - name: patroni
        image: lab.local/patroni:3.0.2
        args: [/etc/pg/patroni.yaml]
        env:
        - name: PATRONI_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: PATRONI_KUBERNETES_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: PATRONI_KUBERNETES_POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):5432"}
        - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):8008"}
        ports:
        - {name: postgresql, containerPort: 5432}
        - {name: api, containerPort: 8008}
        readinessProbe:
          httpGet: {path: /readiness, port: api}
          initialDelaySeconds: 3
          timeoutSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: config, mountPath: /etc/pg}
      volumes:
      - name: config
        configMap: {name: patroni}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
