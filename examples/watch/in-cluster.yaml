# quorate watch in the cluster that it watches. Build the image from the Containerfile and put its name below. Then:
#   kubectl apply -f examples/watch/in-cluster.yaml
#   kubectl create secret generic quorate-watch -n quorate --from-literal=token=$(openssl rand -hex 16) --from-literal=notify=$SLACK_URL
#   kubectl port-forward -n quorate quorate-watch-0 9747
# It cannot tell you that its own node or the whole cluster is gone: let something outside probe it, or run it outside.
apiVersion: v1
kind: Namespace
metadata: {name: quorate}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: quorate-watch, namespace: quorate}
---
# It reads only, and no Secrets. Without them a diagnosis knows of a missing Secret by the pod's events.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorate-watch}
rules:
  - apiGroups: [""]
    resources:
      [pods, pods/log, events, services, configmaps, persistentvolumeclaims, persistentvolumes, nodes, namespaces, resourcequotas,
       limitranges, serviceaccounts]
    verbs: [get, list, watch]
  - apiGroups:
      [apps, batch, policy, autoscaling, storage.k8s.io, networking.k8s.io, discovery.k8s.io, coordination.k8s.io, scheduling.k8s.io,
       admissionregistration.k8s.io, apiregistration.k8s.io]
    resources: ["*"]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: quorate-watch}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-watch}
subjects: [{kind: ServiceAccount, name: quorate-watch, namespace: quorate}]
---
apiVersion: v1
kind: Service
metadata: {name: quorate-watch, namespace: quorate}
spec:
  clusterIP: None
  selector: {app: quorate-watch}
  ports: [{name: http, port: 9747}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: quorate-watch, namespace: quorate}
spec:
  serviceName: quorate-watch
  selector: {matchLabels: {app: quorate-watch}}
  template:
    metadata: {labels: {app: quorate-watch}}
    spec:
      serviceAccountName: quorate-watch
      securityContext: {runAsNonRoot: true, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: quorate
          image: registry.example.com/quorate:latest
          args: [watch, --listen, 0.0.0.0, --data-dir, /data, --token-file, /secret/token, --notify, "file:/secret/notify"]
          ports: [{name: http, containerPort: 9747}]
          readinessProbe: {httpGet: {path: /livez, port: http}}
          resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: data, mountPath: /data}, {name: secret, mountPath: /secret, readOnly: true}]
      volumes: [{name: secret, secret: {secretName: quorate-watch}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
