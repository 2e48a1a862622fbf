# One server of version 4.2, with its password given as by Bitnami's chart. A test creates the user.
apiVersion: v1
kind: Secret
metadata:
  name: mongo
stringData:
  password: "only for 'tests' $x"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  replicas: 1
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
        image: mongo:4.2.15
        args: [--auth, --wiredTigerCacheSizeGB=0.25]
        env:
        - name: MONGODB_ROOT_PASSWORD
          valueFrom: {secretKeyRef: {name: mongo, key: password}}
        volumeMounts:
        - {name: data, mountPath: /data/db}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
