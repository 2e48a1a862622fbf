# Brokers of Kafka as a Deployment: each update gives them new names and empty disks.
apiVersion: apps/v1
kind: Deployment
metadata: {name: broker}
spec:
  replicas: 3
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      containers:
      - name: broker
        image: apache/kafka:4.1.0
        env:
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
        ports:
        - {containerPort: 9092}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka}
      volumes:
      - {name: data, emptyDir: {}}
