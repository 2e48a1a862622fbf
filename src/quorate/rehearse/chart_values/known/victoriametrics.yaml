sign: victoriametrics
charts:
  victoria-metrics-cluster:
    version: 0.49.0
    sections: {vmstorage: vmstorage, vmselect: vmselect}
    keys:
      replicaCount: 2
      podManagementPolicy: OrderedReady
      affinity: {}
      topologySpreadConstraints: []
      terminationGracePeriodSeconds: 60
      podDisruptionBudget: {enabled: false, minAvailable: 0, maxUnavailable: 0}
