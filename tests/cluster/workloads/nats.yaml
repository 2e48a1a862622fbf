# Three NATS servers with JetStream, with the ports and the readiness probe of the makers' chart. The image has no shell.
apiVersion: v1
kind: Service
metadata:
  name: nats
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: nats}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nats
data:
  nats.conf: |
    server_name: $POD_NAME
    http_port: 8222
    accounts: {$SYS: {users: [{user: system, password: of-the-test}]}}
    jetstream: {store_dir: /data, max_file_store: 1MB, max_memory_store: 1MB}
    cluster: {name: nats, port: 6222, routes: ["nats://nats-0.nats:6222", "nats://nats-1.nats:6222", "nats://nats-2.nats:6222"]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nats
spec:
  serviceName: nats
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: nats}
  template:
    metadata:
      labels: {app: nats}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: nats
        image: nats:2.15.1
        args: [--config, /config/nats.conf]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        ports:
        - {name: nats, containerPort: 4222}
        - {name: cluster, containerPort: 6222}
        - {name: monitor, containerPort: 8222}
        readinessProbe:
          httpGet: {path: "/healthz?js-server-only=true", port: monitor}
          timeoutSeconds: 5
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
        - {name: tls, mountPath: /tls}
      volumes:
      - name: config
        configMap: {name: nats}
      - name: tls
        secret: {secretName: tls, optional: true}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
