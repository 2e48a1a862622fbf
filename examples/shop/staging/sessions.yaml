apiVersion: v1
kind: Service
metadata:
  name: sessions
  namespace: shop
spec:
  clusterIP: None
  selector: {app: sessions}
  ports: [{name: memcached, port: 11211}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sessions
  namespace: shop
spec:
  serviceName: sessions
  selector:
    matchLabels: {app: sessions}
  template:
    metadata:
      labels: {app: sessions}
    spec:
      containers:
      - name: memcached
        image: memcached:1.6.38
        ports: [{name: memcached, containerPort: 11211}]
        readinessProbe:
          tcpSocket: {port: memcached}
