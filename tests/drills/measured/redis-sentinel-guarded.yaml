# redis-sentinel.yaml with only the init container of the fix `empty-volume`: no hook moves the leadership first.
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
      initContainers:
      - name: wait-for-failover
        image: redis:7.0.15
        command:
        - sh
        - -c
        - |
          # Arguments: the data directory, and the host names of the members.
          PASSWORD="${REDISCLI_AUTH:-${REDIS_PASSWORD:-$(cat "${REDIS_PASSWORD_FILE:-/dev/null}")}}"
          [ -z "$PASSWORD" ] || export REDISCLI_AUTH="$PASSWORD"
          [ -z "$(find "$1" -name '*.rdb' -o -name '*.aof' 2>/dev/null)" ] || exit 0
          shift
          # A replica that still follows this pod would copy its empty database.
          for member; do
            while timeout 3 redis-cli -h "$member" info 2>/dev/null | tr -d '\n' | grep -q "master_host:$HOSTNAME[^0-9].*:keys="; do
              echo "The volume is empty, and $member has data and follows this pod. Waiting for a failover."
              sleep 3
            done
          done
        - "-"
        - /data
        - redis-0.redis-headless
        - redis-1.redis-headless
        - redis-2.redis-headless
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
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
