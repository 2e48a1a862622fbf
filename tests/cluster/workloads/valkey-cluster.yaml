# Six servers for a cluster of three shards, which the test creates. An argument names the variable with the password.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: valkey
spec:
  serviceName: valkey
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: valkey}
  template:
    metadata:
      labels: {app: valkey}
    spec:
      containers:
      - name: valkey
        image: valkey/valkey:8.1.1
        command: [valkey-server, --dir, /data, --cluster-enabled, "yes", --cluster-node-timeout, "8000", --repl-diskless-sync-delay, "0"]
        args: [--requirepass, $(SECRET), --masterauth, $(SECRET)]
        env:
        - {name: SECRET, value: open-sesame}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
