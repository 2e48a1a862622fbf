# A primary and two replicas, as small as they can be: test_status_speed.py starts ten such groups, with other names for "cache".
apiVersion: v1
kind: Service
metadata:
  name: cache
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: cache}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
spec:
  serviceName: cache
  replicas: 3
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: redis
        image: redis:7.0.15
        command:
        - sh
        - -c
        - '[ "$HOSTNAME" = cache-0 ] || set -- --replicaof cache-0.cache 6379; exec redis-server --dir /tmp --protected-mode no "$@"'
        ports:
        - {name: redis, containerPort: 6379}
