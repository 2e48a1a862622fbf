# One server with the variables of the official image. Programs that are started in it run as root, whom its socket does not admit.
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
      securityContext: {runAsUser: 0}
      containers:
      - name: postgres
        image: postgres:18.6
        command: [su, postgres, -c]
        args:
        - |
          PATH=$PATH:/opt/conda/bin
          echo "$POSTGRES_PASSWORD" >/tmp/password
          initdb --no-sync -U "$POSTGRES_USER" --auth-local=peer --auth-host=scram-sha-256 --pwfile=/tmp/password
          exec postgres -p 6543 -k /tmp -c shared_buffers=16MB
        env:
        - {name: PGDATA, value: /data/pgdata}
        - {name: POSTGRES_USER, value: shop}
        - {name: POSTGRES_PASSWORD, value: only-for-tests}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
