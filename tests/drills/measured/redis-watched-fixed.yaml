# redis-sentinel-fixed.yaml with the Sentinels in a StatefulSet of their own, and 5 s until they fail over.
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
kind: ConfigMap
metadata:
  name: redis
data:
  primary.sh: |
    DOMAIN=redis-headless.$NAMESPACE.svc.cluster.local
    ME=$HOSTNAME.$DOMAIN
    for attempt in 1 2 3; do
      PRIMARY=$(timeout 2 redis-cli -h sentinel -p 26379 sentinel get-master-addr-by-name mymaster 2>/dev/null | head -1)
      [ -z "$PRIMARY" ] || break
    done
    PRIMARY=${PRIMARY:-redis-0.$DOMAIN}
  redis.sh: |
    . /scripts/primary.sh
    [ "$PRIMARY" = "$ME" ] || FOLLOW="--replicaof $PRIMARY 6379"
    exec redis-server --dir /data --appendonly yes --protected-mode no --replica-announce-ip "$ME" $FOLLOW
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis-headless
  replicas: 3
  minReadySeconds: 35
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
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: redis, containerPort: 6379}
        readinessProbe:
          exec:
            command: [sh, -c, "redis-cli ping | grep -qE 'PONG|NOAUTH'"]
          periodSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - timeout
              - "20"
              - sh
              - -c
              - |
                PASSWORD="${REDISCLI_AUTH:-${REDIS_PASSWORD:-$(cat "${REDIS_PASSWORD_FILE:-/dev/null}")}}"
                [ -z "$PASSWORD" ] || export REDISCLI_AUTH="$PASSWORD"
                role() { redis-cli role | head -n 1; }
                ask() { timeout 2 redis-cli -h "$sentinel" -p 26379 "$@"; }
                position() { timeout 1 redis-cli "$@" info replication | sed -nE 's/^master_repl(id|_offset):([0-9a-f]*).*/\2/p'; }
                caught_up() {
                  for replica in $replicas; do
                    set -- $(position -h "$replica")
                    [ "$1" = "$history" ] && [ "$2" -ge "$offset" ] || return 1
                  done
                }
                # A replica stays a moment: if the master stops too, its last writes must arrive here.
                end=$(($(date +%s) + 4))
                while [ "$(role)" = slave ] && [ "$(date +%s)" -lt $end ]; do sleep 0.1; done
                # Writes stop for good. Whatever fails from here on, the server ends without acknowledging another.
                [ "$(redis-cli client pause 3600000 write)" = OK ] && [ "$(role)" = master ] || exit 0
                set -- $(position)
                history=$1 offset=$2
                id=$(redis-cli info server | sed -n 's/^run_id:\([0-9a-f]*\).*/\1/p')
                end=$(($(date +%s) + 10)) again=yes
                while [ "$again" ] && [ "$(date +%s)" -lt $end ]; do
                  again=
                  # Ask the Sentinels that watch this master, except the one in this pod: it stops, too.
                  for sentinel in $(redis-cli client list | sed -n '/ addr=\([^ ]*\):[0-9]* laddr=\1:/d
                      s/.* addr=\([^ ]*\):[0-9]* .* name=sentinel-.*-cmd .*/\1/p'); do
                    name=$(ask sentinel masters | sed -n "/^name$/{n;h;}; /^runid$/{n;/$id/{n;n;/^master$/{x;p;};};}")
                    [ -n "$name" ] || continue
                    old=$(ask sentinel get-master-addr-by-name "$name")
                    # Sentinel may choose any replica that it takes for healthy, so each must have all writes.
                    replicas=$(ask sentinel replicas "$name" | sed -n '/^ip$/{n;h;}; /^flags$/{n;/^slave$/{x;p;};}')
                    [ -n "$replicas" ] || continue
                    again=yes
                    caught_up || continue
                    case $(ask sentinel failover "$name") in NOGOODSLAVE*) continue ;; esac
                    while [ "$(ask sentinel get-master-addr-by-name "$name")" = "$old" ]; do sleep 0.1; done
                    exit 0
                  done
                  sleep 0.1
                done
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: redis}
---
apiVersion: v1
kind: Service
metadata:
  name: sentinel
spec:
  selector: {app: sentinel}
  ports:
  - {name: sentinel, port: 26379}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: sentinel
data:
  sentinel.sh: |
    PRIMARY=$(timeout 2 redis-cli -h sentinel -p 26379 sentinel get-master-addr-by-name mymaster 2>/dev/null | head -1)
    cat >/tmp/sentinel.conf <<END
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel myid $(echo "$HOSTNAME" | sha1sum | cut -c1-40)
    sentinel monitor mymaster ${PRIMARY:-redis-0.redis-headless.$NAMESPACE.svc.cluster.local} 6379 2
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 10000
    END
    exec redis-server /tmp/sentinel.conf --sentinel
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
spec:
  serviceName: sentinel
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: sentinel}
  template:
    metadata:
      labels: {app: sentinel}
    spec:
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: sentinel}
      containers:
      - name: sentinel
        image: redis:7.0.15
        command: [bash, /scripts/sentinel.sh]
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: sentinel, containerPort: 26379}
        readinessProbe:
          tcpSocket: {port: sentinel}
          periodSeconds: 5
        volumeMounts:
        - {name: scripts, mountPath: /scripts}
      volumes:
      - name: scripts
        configMap: {name: sentinel}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sentinel
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: sentinel}
