# A replica set with a login, given as to the official image. A test initiates it and creates the user.
apiVersion: v1
kind: Service
metadata:
  name: mongo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mongo}
  ports:
  - {port: 27017}
---
apiVersion: v1
kind: Secret
metadata:
  name: mongo
stringData:
  password: "only for 'tests' $x"
  key: onlyfortests
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mongo}
  template:
    metadata:
      labels: {app: mongo}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      enableServiceLinks: false
      containers:
      - name: mongod
        image: mongo:8.3.7
        command:
        - sh
        - -c
        - |
          install -m 400 /secret/key /tmp/key; cp /secret/password /tmp/password
          while [ -e /data/db/stopped ]; do sleep 1; done
          exec mongod --replSet rs0 --bind_ip_all --keyFile /tmp/key --wiredTigerCacheSizeGB 0.25 --oplogSize 50 --quiet \
            --setParameter diagnosticDataCollectionEnabled=false --setParameter shutdownTimeoutMillisForSignaledShutdown=1000
        env:
        - {name: MONGO_INITDB_ROOT_USERNAME, value: admin}
        - {name: MONGO_INITDB_ROOT_PASSWORD_FILE, value: /tmp/password}
        ports:
        - {name: mongodb, containerPort: 27017}
        readinessProbe:
          tcpSocket: {port: mongodb}
        volumeMounts:
        - {name: data, mountPath: /data/db}
        - {name: secret, mountPath: /secret}
      volumes:
      - name: secret
        secret: {secretName: mongo}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
