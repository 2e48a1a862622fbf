# etcd with a shell and the variables of Bitnami's chart. The test turns users on. ETCDCTL_ENDPOINTS names all members.
apiVersion: v1
kind: Service
metadata:
  name: peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: peers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      containers:
      - name: etcd
        image: lab.local/etcd:3.5.30
        command: [etcd]
        env:
        - name: ETCD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - {name: ETCD_DATA_DIR, value: /var/lib/etcd/data}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(ETCD_NAME).peers:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).peers:2380"}
        - {name: ETCD_INITIAL_CLUSTER, value: "etcd-0=http://etcd-0.peers:2380,etcd-1=http://etcd-1.peers:2380,etcd-2=http://etcd-2.peers:2380"}
        - {name: ETCD_QUOTA_BACKEND_BYTES, value: "1000000"}
        - {name: ETCD_BCRYPT_COST, value: "4"}
        - {name: ETCD_ROOT_PASSWORD, value: open-sesame}
        - {name: ETCDCTL_ENDPOINTS, value: "etcd-0.peers:2379,etcd-1.peers:2379,etcd-2.peers:2379"}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
      volumes:
      - {name: data, emptyDir: {}}
