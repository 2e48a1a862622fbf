description: The result of quorate status. Null means unknown.
properties:
  source: {type: string, description: What was read.}
  at: {ref: time}
  outdated: {type: string, nullable: true, description: "With --watch: the error that has kept it from being refreshed."}
  summary: {type: string, description: The first line of the text.}
  workloads:
    description: One for each application, the worst verdict first.
    items:
      properties:
        kind: {type: string, description: The kind of its first workload.}
        namespace: {type: string, description: Its namespace.}
        name: {type: string, description: Its name.}
        verdict: {ref: health, description: Its health.}
        software: {type: string, nullable: true, description: The software that was recognized.}
        sources: {items: {ref: statusSource}, description: Where the roles are from.}
        leaders: {ref: strings, description: The members that lead.}
        writable: {type: boolean, nullable: true, description: Whether it accepts writes.}
        canLose: {type: integer, nullable: true, description: How many more members it can lose and still accept writes.}
        disruptionsAllowed: {type: integer, nullable: true, description: By its strictest PDB. Also null without one.}
        lagUnit: {type: string, nullable: true, description: "Such as bytes, entries or seconds."}
        problems:
          description: The most serious first.
          items:
            properties:
              id: {type: string, description: Such as replica-stalled.}
              pods: {ref: strings, description: Those that it is about.}
              message: {type: string, description: With the evidence.}
        members:
          description: In the order of their ordinals.
          items:
            properties:
              name: {type: string, description: That of its pod.}
              outcome:
                enum: [answered, not-running, down, timeout, denied, forbidden, missing-tool, cut, unreachable, unreadable, not-asked]
                description: The result of the queries.
              detail: {type: string, description: Why the member itself has not answered.}
              source: {ref: statusSource, nullable: true, description: Where its role is from.}
              role: {type: string, nullable: true, description: In the software's own term.}
              writable: {type: boolean, nullable: true, description: Whether it accepts writes.}
              inSync: {type: boolean, nullable: true, description: Whether it has joined and caught up.}
              lag: {type: integer, nullable: true, description: In lagUnit. Also null for a leader.}
              version: {type: string, nullable: true, description: That of its software.}
              ready: {type: boolean, description: Whether its pod is ready and not terminating.}
              node: {type: string, nullable: true, description: Its node.}
              zone: {type: string, nullable: true, description: The zone of its node.}
              volumes:
                description: Its PVCs.
                items:
                  properties:
                    claim: {type: string, description: The name of the PVC.}
                    size: {type: string, nullable: true, description: Such as 10Gi.}
                    storageClass: {type: string, nullable: true, description: Its StorageClass.}
                    used: {type: number, nullable: true, description: "The used part of its bytes or inodes, 0 to 1."}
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
        nextCommand: {type: string, nullable: true, description: What to run if it has a problem.}
  unfinishedChanges:
    description: Those of the selected objects, also of a StatefulSet that a resize has deleted.
    items:
      properties:
        kind: {enum: [rollout, resize, drain, live rehearsal], description: What was begun.}
        object: {ref: object, description: "The StatefulSet, Node or Namespace."}
        since: {ref: time, nullable: true, description: When it began.}
        resume: {type: string, description: The command that continues it. That of a live rehearsal undoes what was left.}
        abort: {type: string, nullable: true, description: The command that aborts it.}
  unknown:
    description: What could not be found out.
    items:
      properties:
        about: {ref: strings, description: "Workloads, or some of their members."}
        reason: {type: string, description: Why.}
        advice: {type: string, description: What to do.}
        commands: {ref: commands}
  notes: {ref: strings, description: Why details such as backups are unknown.}
  queries:
    optional: true
    description: "With -v: what was sent."
    items:
      properties:
        command: {type: string, description: It does the same in the first pod.}
        what: {type: string, description: "The kind of request, and the pods that got it."}
definitions:
  statusSource: {enum: [members, simulation, prometheus, operator, labels, lock]}
