sign: hashicorp
charts:
  vault:
    version: 0.34.1
    sections: {server: server}
    keys: {affinity: {}, topologySpreadConstraints: [], terminationGracePeriodSeconds: 10, persistentVolumeClaimRetentionPolicy: {whenScaled: Retain}}
