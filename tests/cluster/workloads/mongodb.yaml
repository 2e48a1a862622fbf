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
      # mongosh needs seconds of processor time for each start. A test may link the old shell into /data/db/bin instead.
      initContainers:
      - name: old-shell
        image: mongo:4.2.15
        command: [sh, -c, 'mkdir -p /old/bin /old/lib; cp /opt/conda/bin/mongo /old/bin; cp -a /opt/conda/lib/*.so* /old/lib']
        volumeMounts:
        - {name: old, mountPath: /old}
      containers:
      - name: mongod
        image: mongo:8.3.7
        command:
        - sh
        - -c
        - |
          cp /secret/key /tmp/key; chmod 600 /tmp/key; cp /secret/password /tmp/password
          while [ -e /data/db/stopped ]; do sleep 1; done
          exec mongod --replSet rs0 --bind_ip_all --keyFile /tmp/key --wiredTigerCacheSizeGB 0.25 --oplogSize 50 --quiet \
            --setParameter diagnosticDataCollectionEnabled=false --setParameter shutdownTimeoutMillisForSignaledShutdown=1000 \
            --setParameter buildInfoAuthMode=allowedPreAuth # the old shell asks for it before its login
        env:
        - {name: PATH, value: "/data/db/bin:/usr/local/bin:/opt/conda/bin:/usr/bin"}
        - {name: MONGO_INITDB_ROOT_USERNAME, value: admin}
        - {name: MONGO_INITDB_ROOT_PASSWORD_FILE, value: /tmp/password}
        ports:
        - {name: mongodb, containerPort: 27017}
        readinessProbe:
          tcpSocket: {port: mongodb}
        volumeMounts:
        - {name: data, mountPath: /data/db}
        - {name: secret, mountPath: /secret}
        - {name: old, mountPath: /old}
      volumes:
      - {name: old, emptyDir: {}}
      - name: secret
        secret: {secretName: mongo}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
