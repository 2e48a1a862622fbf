# Redis with a Sentinel in each pod, and Sentinel's default timeouts. A member that starts asks the Sentinels who leads.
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
  - {name: sentinel, port: 26379}
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector: {app: redis}
  ports:
  - {name: sentinel, port: 26379}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis
data:
  primary.sh: |
    DOMAIN=redis-headless.$NAMESPACE.svc.cluster.local
    ME=$HOSTNAME.$DOMAIN
    for attempt in 1 2 3; do
      PRIMARY=$(timeout 2 redis-cli -h redis -p 26379 sentinel get-master-addr-by-name mymaster 2>/dev/null | head -1)
      [ -z "$PRIMARY" ] || break
    done
    PRIMARY=${PRIMARY:-redis-0.$DOMAIN}
  redis.sh: |
    . /scripts/primary.sh
    [ "$PRIMARY" = "$ME" ] || FOLLOW="--replicaof $PRIMARY 6379"
    exec redis-server --dir /data --appendonly yes --protected-mode no --replica-announce-ip "$ME" $FOLLOW
  sentinel.sh: |
    . /scripts/primary.sh
    cat >/tmp/sentinel.conf <<END
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $ME
    sentinel myid $(echo "$ME" | sha1sum | cut -c1-40)
    sentinel monitor mymaster $PRIMARY 6379 2
    END
    exec redis-server /tmp/sentinel.conf --sentinel
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis-headless
  replicas: 3
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: redis}
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: redis}
      containers:
      - name: redis
        image: redis:7.0.15
        command: [bash, /scripts/redis.sh]
        env: &env
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: redis, containerPort: 6379}
        readinessProbe:
          tcpSocket: {port: redis}
          periodSeconds: 5
          timeoutSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
      - name: sentinel
        image: redis:7.0.15
        command: [bash, /scripts/sentinel.sh]
        env: *env
        ports:
        - {name: sentinel, containerPort: 26379}
        readinessProbe:
          tcpSocket: {port: sentinel}
          periodSeconds: 5
          timeoutSeconds: 2
        volumeMounts:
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
