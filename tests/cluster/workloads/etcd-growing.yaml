# etcd whose start script lets further members join: each lists the members up to itself. The first three form the cluster.
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports:
  - {name: client, port: 2379}
  - {name: peer, port: 2380}
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-client
spec:
  selector: {app: etcd}
  ports:
  - {name: client, port: 2379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: etcd
        image: lab.local/etcd:3.5.30
        command:
        - sh
        - -c
        - |
          last=${HOSTNAME##*-} state=existing members=
          [ "$last" -gt 2 ] || last=2 state=new
          for n in $(seq 0 "$last"); do members=$members,etcd-$n=http://etcd-$n.etcd:2380; done
          exec etcd --name="$HOSTNAME" --data-dir=/var/lib/etcd/data --listen-metrics-urls=http://0.0.0.0:2381 \
            --listen-client-urls=http://0.0.0.0:2379 --advertise-client-urls="http://$HOSTNAME.etcd:2379" \
            --listen-peer-urls=http://0.0.0.0:2380 --initial-advertise-peer-urls="http://$HOSTNAME.etcd:2380" \
            --initial-cluster="${members#,}" --initial-cluster-state="$state"
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        - {name: metrics, containerPort: 2381}
        readinessProbe:
          httpGet: {path: /readyz, port: metrics}
          periodSeconds: 5
          timeoutSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
