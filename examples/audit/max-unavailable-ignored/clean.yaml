# This version replaces three caches at once: --kubernetes-version 1.37
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  replicas: 6
  updateStrategy: {rollingUpdate: {maxUnavailable: 3}}
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
    spec:
      containers:
      - name: cache
        image: memcached:1.6
        readinessProbe: {tcpSocket: {port: 11211}}
