apiVersion: v2
name: quorate
description: Runs quorate watch, a live page, notifications and metrics for the stateful workloads of a cluster.
type: application
version: 0.2.0
appVersion: "0.2.0"
kubeVersion: ">=1.25.0-0"
keywords: [statefulset, monitoring, quorum, slo]
