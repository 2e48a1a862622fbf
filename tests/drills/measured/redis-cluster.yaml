# Redis Cluster with three shards and the default timeouts. Member 0 creates it; a member that starts meets the others at their new addresses.
apiVersion: v1
kind: Service
metadata:
  name: redis-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: redis}
  ports:
  - {name: redis, port: 6379}
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector: {app: redis}
  ports:
  - {name: redis, port: 6379}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis
data:
  redis.conf: |
    dir /data
    appendonly yes
    protected-mode no
    cluster-enabled yes
  start.sh: |
    address() {
      timeout 2 redis-cli -h "redis-$1.redis-headless.$NAMESPACE.svc.cluster.local" client info 2>/dev/null |
        sed -n 's/.* laddr=\([^ ]*\):6379 .*/\1/p' | grep .
    }
    join() {
      for n in 0 1 2 3 4 5; do
        until ip=$(address $n); do sleep 2; done
        ALL="$ALL $ip:6379"
        if redis-cli -h "$ip" cluster info | grep -q slots_assigned:16384; then
          redis-cli cluster meet "$ip" 6379
          EXISTS=yes
        fi
      done
      [ -n "$EXISTS" ] || [ "$HOSTNAME" != redis-0 ] || redis-cli --cluster create $ALL --cluster-replicas 1 --cluster-yes
    }
    (sleep 1; join) &
    exec redis-server /scripts/redis.conf --cluster-announce-ip "$POD_IP"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis-headless
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: redis}
      containers:
      - name: redis
        image: redis:7.0.15
        command: [bash, /scripts/start.sh]
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        ports:
        - {name: redis, containerPort: 6379}
        - {name: bus, containerPort: 16379}
        readinessProbe:
          tcpSocket: {port: redis}
          periodSeconds: 5
          timeoutSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
      volumes:
      - name: scripts
        configMap: {name: redis}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
