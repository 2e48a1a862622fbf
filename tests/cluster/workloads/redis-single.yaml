# One server whose default user is off. It has TLS on another port, with the variables of Bitnami's image; the test creates the Secret `tls`.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  replicas: 1
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      containers:
      - name: redis
        image: redis:7.0.15
        command:
        - bash
        - -c
        - |
          exec redis-server - <<END
          port 0
          tls-port $REDIS_TLS_PORT
          tls-cert-file $REDIS_TLS_CERT_FILE
          tls-key-file $REDIS_TLS_KEY_FILE
          tls-ca-cert-file $REDIS_TLS_CA_FILE
          user default off
          user $REDIS_USERNAME on >$REDIS_PASSWORD ~* +@all
          END
        env:
        - {name: REDIS_USERNAME, value: admin}
        - {name: REDIS_PASSWORD, value: open-sesame}
        - {name: REDIS_TLS_ENABLED, value: "yes"}
        - {name: REDIS_TLS_PORT, value: "6390"}
        - {name: REDIS_TLS_CERT_FILE, value: /tls/tls.crt}
        - {name: REDIS_TLS_KEY_FILE, value: /tls/tls.key}
        - {name: REDIS_TLS_CA_FILE, value: /tls/tls.crt}
        volumeMounts:
        - {name: tls, mountPath: /tls}
      volumes:
      - {name: tls, secret: {secretName: tls}}
