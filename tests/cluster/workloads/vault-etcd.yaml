# Two servers with their storage in etcd. Nothing in their pods says whether they use TLS.
apiVersion: v1
kind: ConfigMap
metadata:
  name: vault-config
data:
  config.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "[::]:8200"
      tls_disable = 1
    }
    storage "etcd" {
      address = "http://etcd:2379"
      ha_enabled = "true"
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vault
spec:
  serviceName: vault
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: vault}
  template:
    metadata:
      labels: {app: vault}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      enableServiceLinks: false
      containers:
      - name: vault
        image: hashicorp/vault:2.0.1
        command: [vault, server, -config=/vault/config/config.hcl]
        env:
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - {name: VAULT_API_ADDR, value: "http://$(POD_IP):8200"}
        volumeMounts:
        - {name: config, mountPath: /vault/config}
      volumes:
      - name: config
        configMap: {name: vault-config}
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  selector: {app: etcd}
  ports:
  - {port: 2379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      enableServiceLinks: false
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.4.23
        command: [etcd, "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://etcd:2379"]
