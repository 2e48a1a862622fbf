# Five members of etcd that start in order, with a probe of the port, a long election timeout, and no PodDisruptionBudget.
apiVersion: v1
kind: Service
metadata:
  name: store
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: store}
  ports:
  - {name: peer, port: 2380}
---
apiVersion: v1
kind: Service
metadata:
  name: store-client
spec:
  selector: {app: store}
  ports:
  - {name: client, port: 2379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
spec:
  serviceName: store
  replicas: 5
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels: {app: store}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: store}
      containers:
      - name: etcd
        image: lab.local/etcd:3.5.30
        command: [etcd]
        env:
        - name: ETCD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - {name: ETCD_DATA_DIR, value: /var/lib/etcd/data}
        - {name: ETCD_HEARTBEAT_INTERVAL, value: "500"}
        - {name: ETCD_ELECTION_TIMEOUT, value: "5000"}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(ETCD_NAME).store:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).store:2380"}
        - name: ETCD_INITIAL_CLUSTER
          value: store-0=http://store-0.store:2380,store-1=http://store-1.store:2380,store-2=http://store-2.store:2380,store-3=http://store-3.store:2380,store-4=http://store-4.store:2380
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        readinessProbe:
          tcpSocket: {port: 2379}
          periodSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
