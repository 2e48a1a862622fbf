# A primary and two replicas with the variables of Bitnami's chart: the password is in a file, and a script sets the port.
apiVersion: v1
kind: Secret
metadata:
  name: redis
stringData:
  password: "it's a $ecret"
---
apiVersion: v1
kind: Service
metadata:
  name: redis-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: redis}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis
data:
  start.sh: |
    PASSWORD=$(cat "$REDIS_PASSWORD_FILE")
    exec redis-server --port "$REDIS_PORT" --dir /data --requirepass "$PASSWORD" --masterauth "$PASSWORD" --repl-diskless-sync-delay 0 \
      --enable-debug-command local ${REDIS_MASTER_HOST:+--replicaof "$REDIS_MASTER_HOST" "$REDIS_PORT"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-master
spec:
  serviceName: redis-headless
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: redis, component: master}
  template:
    metadata:
      labels: {app: redis, component: master}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: redis
        image: redis:7.0.15
        command: [bash, /scripts/start.sh]
        env:
        - {name: REDIS_REPLICATION_MODE, value: master}
        - {name: REDIS_PASSWORD_FILE, value: /secrets/password}
        - {name: REDIS_PORT, value: "6380"}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
        - {name: secrets, mountPath: /secrets}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: scripts, configMap: {name: redis}}
      - {name: secrets, secret: {secretName: redis}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-replicas
spec:
  serviceName: redis-headless
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: redis, component: replicas}
  template:
    metadata:
      labels: {app: redis, component: replicas}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: redis
        image: redis:7.0.15
        command: [bash, /scripts/start.sh]
        env:
        - {name: REDIS_REPLICATION_MODE, value: replica}
        - {name: REDIS_MASTER_HOST, value: redis-master-0.redis-headless}
        - {name: REDIS_PASSWORD_FILE, value: /secrets/password}
        - {name: REDIS_PORT, value: "6380"}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
        - {name: secrets, mountPath: /secrets}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: scripts, configMap: {name: redis}}
      - {name: secrets, secret: {secretName: redis}}
