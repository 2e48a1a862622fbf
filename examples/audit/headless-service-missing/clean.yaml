# A single cache that nothing calls by the name of its pod needs no governing Service.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: cache
  replicas: 1
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers:
      - name: cache
        image: memcached:1.6
        ports:
        - {containerPort: 11211}
