# ZooKeeper with the usual timeouts and the JVM's own DNS cache, members that start in order, and a probe of the port.
apiVersion: v1
kind: Service
metadata:
  name: zk-hs
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zk}
---
apiVersion: v1
kind: Service
metadata:
  name: zk-cs
spec:
  selector: {app: zk}
  ports:
  - {name: client, port: 2181}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: zk}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  serviceName: zk-hs
  replicas: 3
  selector:
    matchLabels: {app: zk}
  template:
    metadata:
      labels: {app: zk}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: zk}
      containers:
      - name: zookeeper
        image: zookeeper:3.9.6
        command: [bash, -ec]
        args:
        - |
          echo $(( ${HOSTNAME##*-} + 1 )) >/data/myid
          cat >/tmp/zoo.cfg <<END
          tickTime=2000
          syncLimit=5
          initLimit=10
          dataDir=/data
          admin.enableServer=false
          4lw.commands.whitelist=srvr,mntr
          server.1=zk-0.zk-hs.$NAMESPACE.svc.cluster.local:2888:3888;2181
          server.2=zk-1.zk-hs.$NAMESPACE.svc.cluster.local:2888:3888;2181
          server.3=zk-2.zk-hs.$NAMESPACE.svc.cluster.local:2888:3888;2181
          END
          exec zkServer.sh start-foreground /tmp/zoo.cfg
        env:
        - {name: JVMFLAGS, value: -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1}
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: client, containerPort: 2181}
        readinessProbe:
          tcpSocket: {port: 2181}
          periodSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
