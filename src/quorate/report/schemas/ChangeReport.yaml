description: The plan and result of rollout, resize, drain, or a subcommand of quorate claims.
properties:
  change: {enum: [rollout, resize, drain, mark, unmark, backup, delete, restore-test], description: The type of change.}
  objects: {items: {ref: object}, description: "The StatefulSet, the nodes or the PVCs."}
  live: {type: boolean, description: "False for manifests and dumps, where a change is only simulated."}
  state:
    enum: [done, planned, unneeded, in progress, paused, restorable, starts, refused, blocked, declined, stopped, failed, interrupted]
    description: How it ended. The states from refused on have an exit code other than 0.
  result: {type: string, description: The result or the reason.}
  notes: {ref: strings, description: Risks and what else to do.}
  commands: {additionalProperties: {type: string}, description: "The commands to run next, by purpose: resume, abort."}
  plan:
    optional: true
    description: The change as it ran in a simulated copy of the cluster.
    properties:
      steps:
        description: The writes, in order.
        items:
          properties:
            atSeconds: {type: number, description: Time since the start.}
            action: {type: string, description: What is written.}
            irreversible: {type: string, nullable: true, description: Why no abort can undo it.}
      seconds: {type: number, description: The simulated duration.}
      maxUnavailable: {type: integer, description: The most pods that were not ready at once.}
      restarted: {ref: strings, description: The pods that restarted.}
      kubernetesVersion: {type: string, description: The simulated version.}
  steps: {ref: strings, optional: true, description: "The plan of a drain: the cordon, and a line for each group."}
  left:
    optional: true
    description: The pods that a drain has left, or would leave, and the groups that are not back.
    items:
      properties:
        kind: {type: string, description: "Pod, or the kind of the workload of a group."}
        namespace: {type: string, description: Its namespace.}
        name: {type: string, description: Its name.}
        node: {type: string, description: The node of a pod; empty for a group.}
        reason: {type: string, description: "Why, and what to do."}
  restoreTest: {ref: restoreTest, optional: true, description: "The result of restore-test, if it has one."}
