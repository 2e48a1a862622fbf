description: The result of quorate audit --inventory. Null means unknown.
properties:
  source: {type: string, description: What was read.}
  workloads:
    description: The stateful workloads, once for each environment.
    items:
      properties:
        kind: {type: string, description: "Its kind, or that of its operator's custom resource."}
        namespace: {type: string, description: Its namespace.}
        name: {type: string, description: Its name.}
        environment: {type: string, description: Empty unless a repository has several.}
        software: {type: string, nullable: true, description: The software that was recognized.}
        replicas: {type: integer, description: The desired number of pods.}
        ready: {type: integer, nullable: true, description: The pods that are ready.}
        storageClasses: {ref: strings, nullable: true, description: Those of its PVCs.}
        sizes: {ref: strings, nullable: true, description: "The volumes of one pod, e.g. 10Gi+2Gi."}
        reclaimPolicies: {ref: strings, nullable: true, description: Those of its volumes.}
        disruptionBudgets: {ref: strings, nullable: true, description: "The limit of each PDB, e.g. maxUnavailable 1."}
        spread: {ref: strings, description: "What its pods are spread across, e.g. nodes or zones (preferred)."}
        backup:
          description: The newest backup.
          properties:
            state: {enum: [fresh, scheduled, stale, none, unknown, not needed], description: Whether a recent one exists.}
            schedules: {ref: strings, optional: true, description: The CronJobs and Velero Schedules that cover it.}
            kind: {enum: [VolumeSnapshot, Velero, CronJob, operator], optional: true, description: What took it.}
            newest: {type: string, optional: true, description: Its object.}
            takenAt: {ref: time, optional: true}
            ageSeconds: {type: integer, optional: true, description: Its age.}
            reason: {type: string, optional: true, description: Why the state is unknown.}
  gaps: {ref: strings, description: Why there may be more workloads.}
  notJudged: {ref: notJudged}
  nextSteps:
    description: What to do next, in order.
    items:
      properties:
        title: {type: string, description: In the imperative.}
        commands: {ref: commands}
