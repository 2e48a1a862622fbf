# A ZooKeeper ensemble with three servers, each with its own node and zone. The disruption budget allows one eviction at a time, and the
# readiness probe fails if the server does not belong to the quorum.
apiVersion: v1
kind: Service
metadata:
  name: zookeeper-headless
  labels: {app.kubernetes.io/name: zookeeper}
spec:
  clusterIP: None
  # Servers elect a leader before they are ready, so their names must resolve before.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: zookeeper}
  ports:
  - {name: client, port: 2181}
  - {name: follower, port: 2888}
  - {name: election, port: 3888}
---
# For clients, so only ready servers.
apiVersion: v1
kind: Service
metadata:
  name: zookeeper
  labels: {app.kubernetes.io/name: zookeeper}
spec:
  selector: {app.kubernetes.io/name: zookeeper}
  ports:
  - {name: client, port: 2181}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper
  labels: {app.kubernetes.io/name: zookeeper}
data:
  zoo.cfg: |
    # Servers give up a failed leader after syncLimit ticks, 3 s. With the usual 10 s clients would notice the outage.
    tickTime=1000
    syncLimit=3
    initLimit=20
    dataDir=/data
    dataLogDir=/datalog
    autopurge.snapRetainCount=10
    autopurge.purgeInterval=1
    admin.enableServer=true
    4lw.commands.whitelist=srvr,ruok,mntr
    # Listen on every address, as the server's own name may not resolve to its new pod yet.
    quorumListenOnAllIPs=true
    server.1=zookeeper-0.zookeeper-headless:2888:3888;2181
    server.2=zookeeper-1.zookeeper-headless:2888:3888;2181
    server.3=zookeeper-2.zookeeper-headless:2888:3888;2181
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookeeper
spec:
  maxUnavailable: 1
  # Allows the eviction of a server that is already down. Otherwise a drain would wait for it.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: zookeeper}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  labels: {app.kubernetes.io/name: zookeeper}
spec:
  serviceName: zookeeper-headless
  replicas: 3
  # With OrderedReady zookeeper-0 would wait for a quorum, and zookeeper-1 for zookeeper-0. It would also block the revert of a bad update
  # until the broken pod is deleted manually (kubernetes/kubernetes#67250).
  podManagementPolicy: Parallel
  # A new pod is ready before the others can reach it: the DNS cache gives them its old address for up to 30 s.
  minReadySeconds: 35
  selector:
    matchLabels: {app.kubernetes.io/name: zookeeper}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: zookeeper}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app.kubernetes.io/name: zookeeper}
      initContainers:
      # The server's id is its ordinal plus one, as ids begin at 1.
      - name: id
        image: docker.io/library/zookeeper:3.9.4
        command: [bash, -c, 'echo $(( ${HOSTNAME##*-} + 1 )) > /data/myid']
        volumeMounts:
        - {name: data, mountPath: /data}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 64Mi}
      containers:
      - name: zookeeper
        image: docker.io/library/zookeeper:3.9.4
        command: [zkServer.sh, start-foreground, /config/zoo.cfg]
        env:
        # Half of the memory: the kernel's page cache and the JVM itself want the rest.
        # The JVM would keep the address of a deleted pod for another 30 s, and a failed lookup for 10 s.
        - {name: JVMFLAGS, value: -Xms512m -Xmx512m -Dsun.net.inetaddr.ttl=0 -Dsun.net.inetaddr.negative.ttl=0}
        ports:
        - {name: client, containerPort: 2181}
        - {name: follower, containerPort: 2888}
        - {name: election, containerPort: 3888}
        # "srvr" names a mode only in a quorum; "ruok" is answered by a server that has lost its quorum as well.
        readinessProbe:
          exec:
            command: [sh, -c, 'echo srvr | nc -w 2 127.0.0.1 2181 | grep -q Mode']
          periodSeconds: 5
          timeoutSeconds: 3
        # Liveness must not ask for the quorum, or the kubelet restarts the servers that wait for one.
        livenessProbe:
          exec:
            command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/2181 && echo ruok >&3 && grep -q imok <&3']
          periodSeconds: 10
          timeoutSeconds: 3
          failureThreshold: 6
        resources:
          requests: {cpu: 500m, memory: 1Gi}
          limits: {memory: 1Gi}
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
        - {name: datalog, mountPath: /datalog}
      volumes:
      - name: config
        configMap: {name: zookeeper}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: topology-aware
      resources:
        requests: {storage: 8Gi}
  # The transaction log on a volume of its own: its latency is that of every write.
  - metadata:
      name: datalog
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: topology-aware
      resources:
        requests: {storage: 8Gi}
