# The pod in which writes.py runs the client.
apiVersion: v1
kind: Pod
metadata:
  name: writer
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: writer
    image: python:3.11-slim
    command: [sleep, "86400"]
