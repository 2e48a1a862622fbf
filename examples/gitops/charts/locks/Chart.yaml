apiVersion: v2
name: locks
description: An etcd cluster
version: 1.0.0
