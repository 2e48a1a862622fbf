# A replica set with MongoDB's default timeouts. The image has the old shell, so the readiness probe is the one that
# Quorate proposes for that shell.
apiVersion: v1
kind: Service
metadata:
  name: mongo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mongo}
  ports:
  - {name: mongodb, port: 27017}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongo
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: mongo}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mongo}
  template:
    metadata:
      labels: {app: mongo}
    spec:
      enableServiceLinks: false
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: mongo}
      containers:
      - name: mongod
        image: lab.local/mongo:8.3.7
        args:
        - --replSet=rs0
        - --bind_ip_all
        - --wiredTigerCacheSizeGB=0.25
        - --oplogSize=50
        - --quiet
        - --setParameter=diagnosticDataCollectionEnabled=false
        ports:
        - {name: mongodb, containerPort: 27017}
        readinessProbe:
          exec: {command: [mongo, --quiet, --eval, "h = db.isMaster(); quit(h.ismaster || h.secondary ? 0 : 1)"]}
          periodSeconds: 10
          timeoutSeconds: 10
        volumeMounts:
        - {name: data, mountPath: /data/db}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: initiate
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: initiate
        image: lab.local/mongo:8.3.7
        command:
        - sh
        - -c
        - |
          until mongo --quiet --host mongo-0.mongo --eval "
            members = [0, 1, 2].map(i => ({_id: i, host: 'mongo-' + i + '.mongo.$NAMESPACE.svc.cluster.local:27017'}));
            quit(db.isMaster().setName || rs.initiate({_id: 'rs0', members}).ok ? 0 : 1)"
          do sleep 5; done
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
