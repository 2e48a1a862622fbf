name: store
storageClass: standard
size: 64Mi
minReadySeconds: 0
message: hello
