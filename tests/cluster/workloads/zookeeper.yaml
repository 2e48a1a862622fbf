# Three ZooKeeper servers. They share a node, because the image is large.
apiVersion: v1
kind: Service
metadata:
  name: zk
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zk}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zk
data:
  zoo.cfg: |
    tickTime=2000
    syncLimit=15
    initLimit=20
    dataDir=/data
    admin.enableServer=false
    quorumListenOnAllIPs=true
    reconfigEnabled=true
    skipACL=yes
    4lw.commands.whitelist=srvr,conf
    server.1=zk-0.zk:2888:3888;2181
    server.2=zk-1.zk:2888:3888;2181
    server.3=zk-2.zk:2888:3888;2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  serviceName: zk
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: zk}
  template:
    metadata:
      labels: {app: zk}
    spec:
      nodeSelector: {kubernetes.io/hostname: node2}
      terminationGracePeriodSeconds: 1
      containers:
      - name: zookeeper
        image: zookeeper:3.9.6
        command:
        - bash
        - -c
        - echo $(( ${HOSTNAME##*-} + 1 )) > /data/myid; cp /config/zoo.cfg /tmp; exec zkServer.sh start-foreground /tmp/zoo.cfg
        env:
        - {name: JVMFLAGS, value: -Xmx64m -Xss256k -XX:+UseSerialGC -XX:TieredStopAtLevel=1}
        ports:
        - {name: client, containerPort: 2181}
        readinessProbe:
          tcpSocket: {port: client}
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
        - {name: tls, mountPath: /tls}
      volumes:
      - name: config
        configMap: {name: zk}
      - name: tls
        secret: {secretName: tls, optional: true}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
