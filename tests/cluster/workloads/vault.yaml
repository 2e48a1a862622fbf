# Three members of Vault with integrated storage, laid out as by HashiCorp's chart. The container has no token.
apiVersion: v1
kind: Service
metadata:
  name: vault-internal
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: vault}
  ports:
  - {name: http, port: 8200}
  - {name: https-internal, port: 8201}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: vault-config
data:
  config.hcl: |
    disable_mlock = true
    listener "tcp" {
      tls_disable = 1
      address = "[::]:8200"
      cluster_address = "[::]:8201"
    }
    storage "raft" {
      path = "/vault/data"
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vault
spec:
  serviceName: vault-internal
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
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
        command: [sh, -c, 'while [ -e /vault/data/stopped ]; do sleep 1; done; exec vault server -config=/vault/config/config.hcl']
        env:
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - name: VAULT_RAFT_NODE_ID
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - {name: VAULT_ADDR, value: "http://127.0.0.1:8200"}
        - {name: VAULT_API_ADDR, value: "http://$(POD_IP):8200"}
        - {name: VAULT_CLUSTER_ADDR, value: "https://$(VAULT_RAFT_NODE_ID).vault-internal:8201"}
        ports:
        - {name: http, containerPort: 8200}
        - {name: https-internal, containerPort: 8201}
        readinessProbe:
          httpGet: {path: "/v1/sys/health?standbyok=true", port: http}
        volumeMounts:
        - {name: data, mountPath: /vault/data}
        - {name: config, mountPath: /vault/config}
      volumes:
      - name: config
        configMap: {name: vault-config}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
