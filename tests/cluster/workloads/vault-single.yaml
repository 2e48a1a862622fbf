# One server with file storage and TLS. A test creates the Secret `tls`.
apiVersion: v1
kind: ConfigMap
metadata:
  name: vault-config
data:
  config.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "[::]:8200"
      tls_cert_file = "/tls/tls.crt"
      tls_key_file = "/tls/tls.key"
    }
    storage "file" {
      path = "/vault/data"
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vault
spec:
  serviceName: vault
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: vault}
  template:
    metadata:
      labels: {app: vault}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      enableServiceLinks: false
      containers:
      - name: vault
        image: hashicorp/vault:2.0.1
        command: [vault, server, -config=/vault/config/config.hcl]
        volumeMounts:
        - {name: data, mountPath: /vault/data}
        - {name: config, mountPath: /vault/config}
        - {name: tls, mountPath: /tls}
      volumes:
      - name: config
        configMap: {name: vault-config}
      - name: tls
        secret: {secretName: tls}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
