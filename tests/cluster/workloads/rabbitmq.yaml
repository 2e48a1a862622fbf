# Three nodes of RabbitMQ, named and given their cookie as by the Cluster Operator. A test joins them.
apiVersion: v1
kind: Service
metadata:
  name: rabbitmq-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: rabbitmq}
  ports:
  - {name: amqp, port: 5672}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-config
data:
  rabbitmq.conf: |
    log.console = true
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rabbitmq
spec:
  serviceName: rabbitmq-nodes
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: rabbitmq}
  template:
    metadata:
      labels: {app: rabbitmq}
    spec:
      nodeSelector: {kubernetes.io/hostname: node3}
      securityContext: {runAsUser: 999, fsGroup: 999}
      enableServiceLinks: false
      containers:
      - name: rabbitmq
        image: rabbitmq:4.2.5
        command:
        - sh
        - -c
        - |
          echo only-for-tests > ~/.erlang.cookie; chmod 600 ~/.erlang.cookie
          while [ -e ~/stopped ]; do sleep 1; done
          exec rabbitmq-server
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - {name: RABBITMQ_USE_LONGNAME, value: "true"}
        - {name: RABBITMQ_NODENAME, value: "rabbit@$(POD_NAME).rabbitmq-nodes.$(POD_NAMESPACE).svc.cluster.local"}
        - {name: RABBITMQ_CONFIG_FILE, value: /config/rabbitmq.conf}
        - {name: RABBITMQ_MNESIA_BASE, value: /var/lib/rabbitmq/mnesia}
        - {name: RABBITMQ_LOG_BASE, value: /var/lib/rabbitmq/log}
        - {name: RABBITMQ_ENABLED_PLUGINS_FILE, value: /var/lib/rabbitmq/enabled_plugins}
        # One scheduler and no busy waiting spare a small machine.
        - {name: ERL_FLAGS, value: +S 1 +SDcpu 1 +SDio 2 +sbwt none +sbwtdcpu none +sbwtdio none}
        ports:
        - {name: amqp, containerPort: 5672}
        readinessProbe:
          tcpSocket: {port: amqp}
        volumeMounts:
        - {name: data, mountPath: /var/lib/rabbitmq}
        - {name: config, mountPath: /config}
      volumes:
      - name: config
        configMap: {name: rabbitmq-config}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
