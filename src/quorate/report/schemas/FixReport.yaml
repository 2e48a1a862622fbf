description: The result of quorate diagnose --fix.
properties:
  fixes:
    description: One for each independent cause.
    items:
      properties:
        source: {type: string, description: The cluster.}
        object: {ref: object, nullable: true, description: The workload. Null if none could be chosen.}
        cause: {type: string, nullable: true, description: The ID of the cause.}
        state:
          enum: [needless, refused, planned, declined, failed, partly, done, fixed]
          description: >-
            needless: nothing is wrong. refused: see the message. planned: --dry-run. declined: the user said no.
            failed: the first step failed. partly: some steps were applied. done: all were, but a problem remains.
            fixed: the workload is healthy.
        message: {type: string, description: Why it was refused or has failed.}
        plan:
          nullable: true
          description: Null if no remedy applies.
          properties:
            remedy: {type: string, description: As --remedy takes it.}
            title: {type: string, description: What it does.}
            risks: {ref: strings, description: "What it costs, or what to check first."}
            notes: {ref: strings, description: Facts to know before agreeing.}
            needsYes: {type: boolean, description: "Whether it cannot be undone, and requires --yes."}
        steps:
          description: In order.
          items:
            properties:
              title: {type: string, description: What it does.}
              verb: {enum: [patch, evict, create, watch, delete], description: The API verb.}
              object: {ref: object}
              uid: {type: string, nullable: true, description: Of the object as it was diagnosed.}
              state: {enum: [would, done, failed, left], description: "would: the dry run succeeded. left: not run."}
              diff: {type: string, description: "The change, as a unified diff."}
              message: {type: string, description: "The error, if any."}
              manifest: {type: object, optional: true, description: An object that was not created. It may be the only copy.}
        left: {ref: strings, description: The steps that remain after a failure.}
        before: {type: string, nullable: true, description: The verdict before the fix.}
        after: {type: string, nullable: true, description: The verdict after it.}
        headline: {type: string, description: That of the last diagnosis.}
