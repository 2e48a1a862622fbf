# The drill in which each built-in alert must fire, and its deadline. The format is that of `quorate alerts test --expect`.
KubernetesDeploymentGenerationMismatch: {drill: no-controller, within: 12m}
KubeStatefulSetGenerationMismatch: {drill: no-controller, within: 17m}
KubeDeploymentGenerationMismatch: {drill: no-controller, within: 17m}
KubeStatefulSetReplicasMismatch: {drill: member-unready, within: 17m}
KubeStatefulSetUpdateNotRolledOut: {drill: bad-image, within: 22m}
KubeDeploymentReplicasMismatch: {drill: quota-refusal, within: 17m}
KubeDeploymentRolloutStuck: {drill: deployment-stuck, within: 27m}
KubePodCrashLooping: {drill: crash-loop, within: 17m}
KubePodNotReady: {drill: claim-pending, within: 17m}
KubeContainerWaiting: {drill: bad-image, within: 65m}
KubePersistentVolumeErrors: {drill: volume-failed, within: 7m}
KubePdbNotEnoughHealthyPods: {drill: quorum-loss, within: 17m}
QuorateStatefulSetRolloutBlocked: {drill: blocked-revert, within: 17m}
QuorateStatefulSetPartitionForgotten: {drill: partition-forgotten, within: 25h30m}
QuorateStatefulSetOnDeleteDrift: {drill: on-delete-forgotten, within: 24h30m}
QuorateStatefulSetCreationRefused: {drill: quota-refusal, within: 12m}
QuorateDeploymentCreationRefused: {drill: quota-refusal, within: 7m}
QuorateQuorumAtRisk: {drill: zone-loss, within: 12m}
QuorateQuorumLost: {drill: quorum-loss, within: 5m}
QuorateMemberMissing: {drill: member-unready, within: 22m}
QuorateMemberOnLostNode: {drill: node-crash, within: 7m}
QuoratePodStuckTerminating: {drill: quorum-loss, within: 18m}
QuorateClaimNotBound: {drill: claim-pending, within: 17m}
QuorateClaimLost: {drill: claim-lost, within: 2m}
QuorateVolumeNotAttached: {drill: volume-not-attached, within: 12m}
QuorateControllerNotRenewing: {drill: no-controller, within: 5m}
QuorateSpecRewritten: {drill: spec-rewritten, within: 17m}
QuorateDeploymentPausedForgotten: {drill: deployment-paused, within: 24h30m}
QuorateBudgetNeverAllows: {drill: tight-budget, within: 62m}
QuorateHeadlessServiceMissing: {drill: service-deleted, within: 12m}
QuorateLeaderChurn: {drill: leader-churn, within: 15m}
QuorateBackupOld: {drill: backup-stops, within: 27h30m}
QuorateVolumeFillsUp: {drill: volume-fills, within: 18h}
QuorateMetricsMissing: {drill: exporter-down, within: 15m}
QuorateMetricsMislabeled: {drill: exporter-mislabeled, within: 12m}
QuorateErrorBudgetBurn (critical): {drill: quorum-loss, within: 3m}
QuorateErrorBudgetBurn (warning): {drill: slow-burn, within: 16h}
