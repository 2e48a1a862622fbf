description: The state of the stateful workloads, from /api/workloads of quorate watch.
properties:
  cluster: {type: string, description: "The kubeconfig context, or what else was read."}
  origin: {enum: [cluster, dump, simulation], description: "A live cluster, a dump, or manifests in a simulated cluster."}
  at: {ref: time, description: The cluster's time.}
  staleSince: {ref: time, nullable: true, description: Since when the cluster cannot be read. Null while it can.}
  summary: {type: string, description: The verdict in one line.}
  incidents:
    description: The worst first. All workloads that failed nodes affect share one.
    items:
      properties:
        title: {type: string, description: What is wrong.}
        since: {ref: time, nullable: true, description: "When it began, if known."}
        nodeFailure: {ref: nodeFailure, nullable: true, description: Null if the cause is another.}
        workloads: {items: {ref: object}, description: The affected workloads.}
  workloads:
    description: The worst first.
    items:
      properties:
        kind: {type: string, description: "Its kind, e.g. StatefulSet."}
        namespace: {type: string, description: Its namespace.}
        name: {type: string, description: Its name.}
        state:
          enum: [down, problem, degraded, unknown, changing, "ready, members not asked", healthy, ready, stopped]
          description: It does not serve; a cause or an alert is known; a pod is missing or reports a problem; queries fail; it starts or is updated; else its health.
        health: {ref: health, nullable: true, description: The verdict of this moment. Null for a backup CronJob.}
        ready: {type: integer, description: Ready pods.}
        desired: {type: integer, description: Desired pods.}
        needed: {type: integer, description: Pods that must be ready for it to be available.}
        software: {type: string, description: "E.g. etcd. Empty if unknown."}
        since: {ref: time, nullable: true, description: "When it last became or stopped being healthy or down, if known."}
        plannedChange: {type: string, description: "The drain, rollout or resize in progress, if any."}
        updateRevision: {type: string, description: A StatefulSet's newest revision.}
        pods:
          description: By ordinal, including missing ones.
          items:
            properties:
              name: {type: string, description: Its name.}
              state: {enum: [ready, not-ready, pending, terminating, missing], description: Its state.}
              reason: {type: string, description: "Why it is not ready, e.g. CrashLoopBackOff."}
              node: {type: string, description: Its node.}
              zone: {type: string, description: The node's zone.}
              revision: {type: string, description: Its revision.}
              restarts: {type: integer, description: Restarts of its containers.}
              pvcs:
                description: Its PersistentVolumeClaims.
                items:
                  properties:
                    name: {type: string, description: Its name.}
                    phase: {type: string, description: "Its phase, or Terminating, or Missing."}
                    size: {type: string, description: "E.g. 10Gi."}
              role: {type: string, description: "E.g. primary. Empty if unknown."}
              lag: {type: integer, nullable: true, description: "In the lagUnit. Null for a leader, and if unknown."}
              inSync: {type: boolean, nullable: true, description: Whether it has joined and caught up. Null if unknown.}
        replication:
          nullable: true
          description: Its group. Null if its members are not queried and no other source knows them.
          properties:
            sources: {items: {enum: [members, operator, labels, lock, prometheus, simulation]}, description: Where the roles are from.}
            lagUnit: {type: string, description: "E.g. bytes."}
            writable: {type: boolean, nullable: true, description: Whether it accepts writes. Null if unknown.}
            failureTolerance: {type: integer, nullable: true, description: How many more members it can lose. Null if unknown.}
            problems: {items: {type: string}, description: "What its members report, the worst first."}
            unknowns: {items: {type: string}, description: What could not be found out.}
        podDisruptionBudget:
          nullable: true
          description: The strictest one that selects its pods.
          properties:
            name: {type: string, description: Its name.}
            disruptionsAllowed: {type: integer, description: Evictions that it allows now.}
        errorBudget:
          nullable: true
          description: Of the strictest SLO. Time that was not watched counts as available.
          properties:
            slo: {type: string, description: The SLO's name. Empty for the default one.}
            target: {type: number, description: In percent.}
            periodSeconds: {type: integer, description: The SLO's period.}
            allowedSeconds: {type: integer, description: Downtime allowed in a period.}
            spentSeconds: {type: integer, description: Downtime in the last period.}
            remaining: {type: number, description: The fraction that is left. Negative if overspent.}
            burnRate1h: {type: number, description: Over the last hour. At 1 the error budget lasts exactly one period.}
            burnRate6h: {type: number, description: Over the last 6 hours.}
        alerts: {items: {ref: firingAlert}, description: The alerts that are firing.}
        diagnosis: {ref: watchedDiagnosis, nullable: true, description: Null if nothing is wrong or it is not diagnosed yet.}
