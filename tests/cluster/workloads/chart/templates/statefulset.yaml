apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "{{ .Values.name }}"
spec:
  serviceName: store
  replicas: 2
  minReadySeconds: {{ .Values.minReadySeconds }}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app: "{{ .Values.name }}"}
  template:
    metadata:
      labels: {app: "{{ .Values.name }}"}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: store
        image: busybox:1.35
        command: [sleep, "86400"]
        env:
        - {name: MESSAGE, value: "{{ .Values.message }}"}
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      storageClassName: "{{ .Values.storageClass }}"
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: "{{ .Values.size }}"}
