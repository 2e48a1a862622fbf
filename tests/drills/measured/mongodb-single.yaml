# One server with the readiness probe that Quorate proposes.
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector: {app: db}
  ports:
  - {port: 27017}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: mongod
        image: mongo:8.3.7
        args: [--bind_ip_all, --dbpath=/data, --wiredTigerCacheSizeGB=0.25, --quiet]
        env:
        - {name: HOME, value: /tmp}
        readinessProbe:
          exec: {command: [mongosh, --quiet, --eval, "h = db.hello(); quit(h.isWritablePrimary || h.secondary ? 0 : 1)"]}
          periodSeconds: 10
          timeoutSeconds: 10
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
