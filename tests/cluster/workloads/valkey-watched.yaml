# Valkey with Sentinels in a StatefulSet of their own, as operators run it. Both speak only TLS and want a client certificate, which the
# test puts into the Secret `tls`. The servers have a password in their configuration file; the Sentinels have none.
apiVersion: v1
kind: Service
metadata:
  name: valkey
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: valkey}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: valkey
data:
  tls.conf: |
    port 0
    tls-cert-file /tls/tls.crt
    tls-key-file /tls/tls.key
    tls-ca-cert-file /tls/tls.crt
    tls-replication yes
  valkey.conf: |
    include /config/tls.conf
    tls-port 6379
    requirepass "open-sesame"
    masterauth "open-sesame"
    dir /tmp
    repl-diskless-sync-delay 0
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: valkey
spec:
  serviceName: valkey
  replicas: 3
  selector:
    matchLabels: {app: valkey}
  template:
    metadata:
      labels: {app: valkey}
    spec:
      containers:
      - name: valkey
        image: valkey/valkey:8.1.1
        command:
        - sh
        - -c
        - |
          [ "$HOSTNAME" = valkey-0 ] || FOLLOW="replicaof valkey-0.valkey 6379"
          echo "$FOLLOW" >/tmp/role
          exec valkey-server /config/valkey.conf --include /tmp/role
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: tls, mountPath: /tls}
      volumes:
      - {name: config, configMap: {name: valkey}}
      - {name: tls, secret: {secretName: tls}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
spec:
  serviceName: sentinel
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: sentinel}
  template:
    metadata:
      labels: {app: sentinel}
    spec:
      containers:
      - name: sentinel
        image: valkey/valkey:8.1.1
        command:
        - sh
        - -c
        - |
          cat >/tmp/sentinel.conf <<END
          include /config/tls.conf
          tls-port 26379
          sentinel resolve-hostnames yes
          sentinel myid $(echo "$HOSTNAME" | sha1sum | cut -c1-40)
          sentinel monitor main valkey-0.valkey 6379 2
          sentinel auth-pass main open-sesame
          sentinel down-after-milliseconds main 8000
          END
          exec valkey-server /tmp/sentinel.conf --sentinel
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: tls, mountPath: /tls}
      volumes:
      - {name: config, configMap: {name: valkey}}
      - {name: tls, secret: {secretName: tls}}
