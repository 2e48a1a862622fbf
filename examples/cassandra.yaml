# A Cassandra ring with one node in each of three zones. Every row has three copies (NetworkTopologyStrategy, RF 3), and clients that read
# and write at LOCAL_QUORUM need two of them.
#
# The drill bad-update is reported as degraded. Nodes must join the ring one at a time, as two that bootstrap together may claim the same
# token ranges. So podManagementPolicy stays OrderedReady, and then the revert of a bad update waits until the broken pod is deleted manually
# (kubernetes/kubernetes#67250).
#
# The drill volume-loss is reported as degraded, too: the ring expects the old node until it is removed with nodetool.
apiVersion: v1
kind: Service
metadata:
  name: cassandra
  labels: {app.kubernetes.io/name: cassandra}
spec:
  clusterIP: None
  # A restarted node finds the seeds by name, and they may not be ready either.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: cassandra}
  ports:
  - {name: cql, port: 9042}
  - {name: gossip, port: 7000}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cassandra
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: cassandra}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
  labels: {app.kubernetes.io/name: cassandra}
spec:
  serviceName: cassandra
  replicas: 3
  podManagementPolicy: OrderedReady
  selector:
    matchLabels: {app.kubernetes.io/name: cassandra}
  template:
    metadata:
      labels: {app.kubernetes.io/name: cassandra}
    spec:
      # nodetool drain flushes the memtables before the exit.
      terminationGracePeriodSeconds: 180
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: cassandra}
      # Each zone is a rack and holds one of the three copies.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app.kubernetes.io/name: cassandra}
      containers:
      - name: cassandra
        image: docker.io/library/cassandra:5.0.5
        env:
        - {name: CASSANDRA_CLUSTER_NAME, value: ring}
        - {name: CASSANDRA_SEEDS, value: 'cassandra-0.cassandra,cassandra-1.cassandra'}
        - {name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch}
        - {name: MAX_HEAP_SIZE, value: 2G}
        - {name: HEAP_NEWSIZE, value: 400M}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        ports:
        - {name: cql, containerPort: 9042}
        - {name: gossip, containerPort: 7000}
        lifecycle:
          preStop:
            exec: {command: [nodetool, drain]}
        # A node is ready when the ring reports it as up and normal, not while it still streams its ranges.
        readinessProbe:
          exec:
            command: [bash, -c, 'nodetool status | grep -qE "^UN +${POD_IP} "']
          periodSeconds: 10
          timeoutSeconds: 5
        # Replaying a commit log may take long. The container must not be restarted meanwhile.
        startupProbe:
          tcpSocket: {port: cql}
          periodSeconds: 10
          failureThreshold: 60
        resources:
          requests: {cpu: "1", memory: 4Gi}
          limits: {memory: 4Gi}
        volumeMounts:
        - {name: data, mountPath: /var/lib/cassandra}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: topology-aware
      resources:
        requests: {storage: 100Gi}
