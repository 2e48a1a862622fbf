# etcd without a shell, with flags like those of kubeadm: clients and peers need a certificate. The test creates the Secret `tls`.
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
        image: quay.io/coreos/etcd:v3.5.16
        command:
        - etcd
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=https://$(POD_IP):2379
        - --advertise-client-urls=https://$(POD_NAME).peers:2379
        - --listen-peer-urls=https://$(POD_IP):2380
        - --initial-advertise-peer-urls=https://$(POD_NAME).peers:2380
        - --initial-cluster=etcd-0=https://etcd-0.peers:2380,etcd-1=https://etcd-1.peers:2380,etcd-2=https://etcd-2.peers:2380
        - --client-cert-auth=true
        - --cert-file=/tls/tls.crt
        - --key-file=/tls/tls.key
        - --trusted-ca-file=/tls/tls.crt
        - --peer-client-cert-auth=true
        - --peer-cert-file=/tls/tls.crt
        - --peer-key-file=/tls/tls.key
        - --peer-trusted-ca-file=/tls/tls.crt
        - --experimental-peer-skip-client-san-verification=true
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
        - {name: tls, mountPath: /tls}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: tls, secret: {secretName: tls}}
