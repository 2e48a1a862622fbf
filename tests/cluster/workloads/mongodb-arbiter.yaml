# Two members and an arbiter, with the old shell. As with the Community Operator, the options are in a file, and the container has
# only the key of the members. A test creates the Secret `tls`.
apiVersion: v1
kind: Service
metadata:
  name: mongo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mongo}
  ports:
  - {port: 27018}
---
apiVersion: v1
kind: Secret
metadata:
  name: mongo
stringData:
  key: onlyfortests
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: mongo
data:
  mongod.conf: |
    net:
      bindIp: 0.0.0.0
      # port: 27017
      port: 27018
      tls:
        mode: requireTLS
        certificateKeyFile: /tls/tls.pem
        CAFile: /tls/tls.crt
        allowInvalidHostnames: true
    replication:
      replSetName: rs0
      oplogSizeMB: 50
    security:
      keyFile: "/tmp/key"
    storage:
      wiredTiger: {engineConfig: {cacheSizeGB: 0.25}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mongo, set: mongo}
  template:
    metadata:
      labels: {app: mongo, set: mongo}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      enableServiceLinks: false
      containers:
      - name: mongod
        image: mongo:4.2.15
        command: [sh, -c, 'cp /secret/key /tmp/key; chmod 600 /tmp/key; exec mongod -f /config/mongod.conf']
        volumeMounts:
        - {name: data, mountPath: /data/db}
        - {name: secret, mountPath: /secret}
        - {name: tls, mountPath: /tls}
        - {name: config, mountPath: /config}
      volumes:
      - name: secret
        secret: {secretName: mongo}
      - name: tls
        secret: {secretName: tls}
      - name: config
        configMap: {name: mongo}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo-arbiter
spec:
  serviceName: mongo
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mongo, set: mongo-arbiter}
  template:
    metadata:
      labels: {app: mongo, set: mongo-arbiter}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      enableServiceLinks: false
      containers:
      - name: mongod
        image: mongo:4.2.15
        command: [sh, -c, 'cp /secret/key /tmp/key; chmod 600 /tmp/key; exec mongod -f /config/mongod.conf']
        volumeMounts:
        - {name: data, mountPath: /data/db}
        - {name: secret, mountPath: /secret}
        - {name: tls, mountPath: /tls}
        - {name: config, mountPath: /config}
      volumes:
      - name: secret
        secret: {secretName: mongo}
      - name: tls
        secret: {secretName: tls}
      - name: config
        configMap: {name: mongo}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
