# PostgreSQL with Patroni: a primary and two standbys. Patroni keeps its state in the Kubernetes API (the lock is an Endpoints object), so
# the members need no DNS names. With synchronous_mode_strict a commit waits for one standby, so two of three members must run.
#
# The drills node-crash, zone-loss and leader-hangs are reported as degraded. If the primary fails with its node, or hangs, its lock expires
# only after the ttl (30 s), and no standby can take over before. A shorter ttl may cause needless failovers when the API server is slow.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: postgresql
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: postgresql
rules:
- apiGroups: [""]
  resources: [configmaps, endpoints]
  verbs: [create, get, list, patch, update, watch, delete, deletecollection]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, patch, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: postgresql
subjects:
- {kind: ServiceAccount, name: postgresql}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: postgresql}
---
# Replace these passwords. They are only for tests.
apiVersion: v1
kind: Secret
metadata:
  name: postgresql
stringData:
  superuser-password: change-me
  replication-password: change-me-too
---
apiVersion: v1
kind: Service
metadata:
  name: postgresql-members
  labels: {app.kubernetes.io/name: postgresql}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: postgresql}
  ports:
  - {name: postgresql, port: 5432}
---
# For clients that write. It has no selector, as Patroni sets its endpoints to the primary.
apiVersion: v1
kind: Service
metadata:
  name: postgresql
  labels: {app.kubernetes.io/name: postgresql}
spec:
  ports:
  - {name: postgresql, port: 5432}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postgresql
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: postgresql}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgresql
  labels: {app.kubernetes.io/name: postgresql}
spec:
  serviceName: postgresql-members
  replicas: 3
  # Patroni chooses the primary, not the ordinal. And the revert of a bad update must not wait for the broken pod.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: postgresql}
  template:
    metadata:
      # Patroni finds its members by the label that Spilo expects, and by the scope label below.
      labels: {app.kubernetes.io/name: postgresql, application: spilo}
    spec:
      serviceAccountName: postgresql
      # On shutdown a primary writes a checkpoint and hands over its role first.
      terminationGracePeriodSeconds: 120
      securityContext: {runAsNonRoot: true, runAsUser: 101, fsGroup: 103}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: postgresql}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app.kubernetes.io/name: postgresql}
      containers:
      - name: postgresql
        image: ghcr.io/zalando/spilo-17:4.0-p3
        env:
        - {name: SCOPE, value: postgresql}
        - {name: DCS_ENABLE_KUBERNETES_API, value: "true"}
        - {name: KUBERNETES_USE_CONFIGMAPS, value: "false"}
        - {name: KUBERNETES_SCOPE_LABEL, value: app.kubernetes.io/name}
        - {name: PGROOT, value: /home/postgres/pgdata/pgroot}
        - name: SPILO_CONFIGURATION
          value: |
            bootstrap:
              dcs:
                ttl: 30
                loop_wait: 10
                synchronous_mode: true
                synchronous_mode_strict: true
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: PGPASSWORD_SUPERUSER
          valueFrom: {secretKeyRef: {name: postgresql, key: superuser-password}}
        - name: PGPASSWORD_STANDBY
          valueFrom: {secretKeyRef: {name: postgresql, key: replication-password}}
        ports:
        - {name: postgresql, containerPort: 5432}
        - {name: patroni, containerPort: 8008}
        # Returns 200 for the primary and for running standbys: with Patroni 4.0 also for one that cannot stream, so watch the replication.
        readinessProbe:
          httpGet: {path: /readiness, port: patroni}
          periodSeconds: 5
        livenessProbe:
          httpGet: {path: /liveness, port: patroni}
          periodSeconds: 10
          failureThreshold: 6
        resources:
          requests: {cpu: "1", memory: 4Gi}
          limits: {memory: 4Gi}
        volumeMounts:
        - {name: pgdata, mountPath: /home/postgres/pgdata}
        - {name: shm, mountPath: /dev/shm}
      # A container without a readiness probe does not affect the readiness of the pod.
      - name: exporter
        image: quay.io/prometheuscommunity/postgres-exporter:v0.18.1
        env:
        - {name: DATA_SOURCE_URI, value: 'localhost:5432/postgres?sslmode=disable'}
        - {name: DATA_SOURCE_USER, value: postgres}
        - name: DATA_SOURCE_PASS
          valueFrom: {secretKeyRef: {name: postgresql, key: superuser-password}}
        ports:
        - {name: metrics, containerPort: 9187}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 64Mi}
      volumes:
      # The default of 64 MB is too little for parallel queries.
      - name: shm
        emptyDir: {medium: Memory, sizeLimit: 256Mi}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain}
  volumeClaimTemplates:
  - metadata:
      name: pgdata
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: topology-aware
      resources:
        requests: {storage: 50Gi}
