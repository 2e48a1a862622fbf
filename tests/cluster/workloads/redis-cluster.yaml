# Six servers for a cluster of three shards, which the test creates. The password is only in their arguments.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      containers:
      - name: redis
        image: redis:7.0.15
        command: [redis-server, --dir, /data, --cluster-enabled, "yes", --cluster-node-timeout, "8000", --repl-diskless-sync-delay, "0"]
        args: [--requirepass, open-sesame, --masterauth, open-sesame]
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
