# NATS with JetStream, with the probes, the hook and the timeouts of the makers' chart.
apiVersion: v1
kind: Service
metadata:
  name: nats-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: nats}
  ports:
  - {name: nats, port: 4222}
  - {name: cluster, port: 6222}
---
apiVersion: v1
kind: Service
metadata:
  name: nats
spec:
  selector: {app: nats}
  ports:
  - {name: nats, port: 4222}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nats
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: nats}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nats
data:
  nats.conf: |
    server_name: $POD_NAME
    http_port: 8222
    pid_file: /var/run/nats/nats.pid
    lame_duck_grace_period: 10s
    lame_duck_duration: 30s
    jetstream: {store_dir: /data, max_file_store: 1GB, max_memory_store: 0}
    cluster: {
      name: nats
      port: 6222
      no_advertise: true
      routes: ["nats://nats-0.nats-headless:6222", "nats://nats-1.nats-headless:6222", "nats://nats-2.nats-headless:6222"]
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nats
spec:
  serviceName: nats-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: nats}
  template:
    metadata:
      labels: {app: nats}
    spec:
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: nats}
      containers:
      - name: nats
        image: nats:2.15.1
        args: [--config, /etc/nats-config/nats.conf]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        ports:
        - {name: nats, containerPort: 4222}
        - {name: cluster, containerPort: 6222}
        - {name: monitor, containerPort: 8222}
        lifecycle:
          preStop:
            exec: {command: [nats-server, -sl=ldm=/var/run/nats/nats.pid]}
        startupProbe:
          httpGet: {path: /healthz, port: monitor}
          initialDelaySeconds: 10
          timeoutSeconds: 5
          failureThreshold: 90
        readinessProbe:
          httpGet: {path: "/healthz?js-server-only=true", port: monitor}
          initialDelaySeconds: 10
          timeoutSeconds: 5
        livenessProbe:
          httpGet: {path: "/healthz?js-enabled-only=true", port: monitor}
          initialDelaySeconds: 10
          timeoutSeconds: 5
          periodSeconds: 30
        volumeMounts:
        - {name: config, mountPath: /etc/nats-config}
        - {name: pid, mountPath: /var/run/nats}
        - {name: data, mountPath: /data}
      volumes:
      - name: config
        configMap: {name: nats}
      - {name: pid, emptyDir: {}}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
