# Statements of other documents and of Kubernetes' documentation, each with the causes or checks that cover it.
# `correction`: what is wrong or missing in the statement. The rules of the playbooks are in the playbooks themselves.
- from: the debug guide
  statements:
    - statement: "Symptom 1: a pod stuck in Pending with FailedScheduling"
      causes: [insufficient-cpu, insufficient-memory, insufficient-other, anti-affinity, claim-pending, storage-class-missing, provisioner-silent]
      correction: under WaitForFirstConsumer the claim waits for the pod, not the pod for the claim
    - statement: "Symptom 2: a pod stuck in Terminating"
      causes: [finalizer-stuck, terminating-stuck, node-lost, grace-period-running]
      correction: kubernetes.io/pvc-protection keeps the claim, never the pod; a forced deletion removes only the Pod object, not its processes
    - statement: "Symptom 3: a rolling update stuck after some pods"
      causes: [partition-forgotten, not-ready, readiness-probe-wrong, broken-rollback, on-delete-drift]
      correction: currentRevision and updateRevision stay different under a partition and under OnDelete; the pods' hashes are compared
    - statement: "Symptom 4: the volume does not attach on the new node, ContainerCreating"
      causes: [volume-multi-attach, volume-attach-failed, mount-failed, start-silent]
      correction: the forced detach (6 minutes) begins only once the pod's object is gone, and only for nodes that are not ready
    - statement: "Symptom 5: peers cannot resolve each other's names"
      causes: [headless-service-missing, service-not-headless, service-selector-mismatch, dns-not-ready, bootstrap-deadlock]
      correction: names of pods that are not ready are published with publishNotReadyAddresses; answers are cached, 30 s is usual
    - statement: "Symptom 6: a crash loop after the volume was attached again"
      causes: [volume-permission, data-corrupt, volume-full, crash-application]
- from: the cheat sheet
  statements:
    - statement: Pod stuck in Pending, not scheduled
      causes: [insufficient-cpu, insufficient-memory, anti-affinity, storage-class-missing, provisioner-silent]
    - statement: Rolling update not progressing past an ordinal
      causes: [partition-forgotten, not-ready, broken-rollback]
    - statement: Claim stuck in Terminating
      causes: [claim-terminating]
      correction: removing the finalizers deletes the claim (and, with Delete, its data) while a pod still writes to it; no remedy does that
    - statement: Pods cannot reach peers by DNS name
      causes: [headless-service-missing, service-not-headless, service-selector-mismatch, dns-not-ready]
- from: the guides' common mistakes
  statements:
    - statement: No disruption budget, or an unsatisfiable one
      causes: [budget-blocks, budgets-overlap]
      correction: floor(n/2)+1 is n for two replicas and fewer; such a budget blocks every drain
    - statement: A regular Service instead of a headless one
      causes: [service-not-headless]
      correction: the API does not require that the Service exists
    - statement: The grace period is too short for a database; recovery takes long at the next start
      causes: [slow-start, data-corrupt, grace-period-running]
    - statement: A partition set for a canary and forgotten
      causes: [partition-forgotten]
    - statement: Pods Pending, as claims are not bound
      causes: [storage-class-missing, storage-class-unset, provisioning-failed, provisioner-silent, no-matching-volume, claim-pending]
    - statement: Data lost after a deletion
      causes: [claim-lost, claim-terminating, claim-missing, set-renamed]
      correction: the reclaim policy acts when the claim is deleted, not the pod
    - statement: Pod scheduled in the wrong zone; its volume is elsewhere
      causes: [volume-zone]
    - statement: A claim cannot attach to a new node
      causes: [volume-multi-attach, volume-attach-failed, volume-limit]
    - statement: Hard to schedule because of affinity
      causes: [anti-affinity, pod-affinity-unmatched, node-affinity-unmatched, node-selector-unmatched, topology-spread]
    - statement: StatefulSet controller errors, the API server throttles
      causes: [controller-backlogged, controller-down]
    - statement: Unhealthy during upgrades, probes misconfigured
      causes: [readiness-probe-wrong, liveness-probe-wrong, slow-start]
    - statement: Expansion of a claim fails
      causes: [volume-resize-pending]
    - statement: Permissions on the volume
      causes: [volume-permission]
    - statement: Disk full
      causes: [volume-full, evicted]
    - statement: Blocked by a finalizer
      causes: [finalizer-stuck]
    - statement: Repeated recreations of pods, crash loops of a damaged state
      causes: [data-corrupt, crash-application]
    - statement: Latency, backups, leader elections, split brain
      checks: [unseen, snapshots, quorum]
      correction: the API does not show them; the report says so and names the metrics to check
- from: how Kubernetes behaves
  statements:
    - statement: A lasting generation mismatch has few causes
      causes: [controller-down, controller-backlogged, writes-rejected, spec-rewritten]
      correction: quota, volumes, images and crashes leave the generations equal
    - statement: A pod of a bad revision that never became ready blocks the rollback (kubernetes/kubernetes#67250)
      causes: [broken-rollback]
      correction: the template is fixed first, then the blocking pod is deleted; pods' hashes are compared with updateRevision
    - statement: A paused Deployment observes its spec
      causes: [deployment-paused]
    - statement: ProgressDeadlineExceeded is a condition's reason, not an event
      causes: [progress-deadline, unhealthy-surge]
    - statement: An operator or GitOps tool reverts the template
      causes: [owner-fights, spec-rewritten]
    - statement: On node loss a StatefulSet's pod is not replaced
      causes: [node-lost]
      correction: Quorate never force-deletes it; the out-of-service taint is only for nodes that are certainly shut down
    - statement: A Pending claim under WaitForFirstConsumer is normal until its pod is scheduled
      causes: [claim-pending]
    - statement: Under OrderedReady the first pod may wait for peers that do not exist yet
      causes: [bootstrap-deadlock]
    - statement: Pods that are not ready block a drain too, under the default unhealthyPodEvictionPolicy
      causes: [budget-blocks]
    - statement: Events are kept for an hour and rate-limited when they repeat
      checks: [event-sequence, error-events]
      correction: missing evidence is not the same as no failure; the report lists it, and nothing is confirmed without it
    - statement: Admission plugins and webhooks refuse with their own messages
      causes: [quota-exceeded, limit-range-refused, webhook-refused, webhook-unreachable, policy-refused, pod-security-refused, service-account-missing, priority-class-missing, creation-refused]
    - statement: A rollout in progress is not a failure
      causes: [rollout-in-progress]
