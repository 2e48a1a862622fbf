description: >-
  `quorate rehearse --live`: drills on a real cluster, predicted beside observed. With --dry-run nothing is observed.
  All times are in seconds.
properties:
  application: {type: string, description: The application's name.}
  software: {type: string, description: The ID in the software catalog.}
  versions: {additionalProperties: {type: string}, description: "Of `kubernetes`, and after a run of the `software` and its `image`."}
  maxSleepSeconds: {type: number, description: The sleeps of the drills were shortened to this.}
  timeoutSeconds: {type: number, description: The time limits of the drills were shortened to this.}
  nodes: {type: integer, nullable: true, description: The nodes of the simulated cluster. Null for as many as needed.}
  zones: {type: integer, description: Its zones.}
  drills:
    description: In the order in which they run.
    items:
      properties:
        drill: {type: string, description: The drill's name.}
        skipped: {type: string, description: Why it was not run or not completed. Empty otherwise.}
        conditions:
          description: What was known before the drill. Null is unknown; the prediction is then the worst case.
          properties:
            leader: {type: integer, nullable: true, description: "The member that led, counted from 0."}
            podStartSeconds: {type: number, nullable: true, description: From the creation of a pod to the start of its containers.}
            dnsCacheSeconds: {type: number, nullable: true, description: For how long DNS can return the address of a replaced pod.}
            spread: {type: boolean, nullable: true, description: Whether the members have as many nodes and zones as the cluster allows.}
            primariesTogether: {type: boolean, nullable: true, description: "Whether the nodes that fail have half of the primaries, or a whole shard."}
            dnsFails: {type: boolean, nullable: true, description: Whether a node that fails runs a DNS server of the cluster.}
        predicted:
          description: The result of the simulation.
          properties:
            <<: &figures
              verdict: {ref: drillVerdict}
              reason: {type: string, description: The reason for the verdict.}
              longestOutageSeconds: {type: number, description: The longest time in which no member acknowledged a write.}
              downtimeSeconds: {type: number, description: All such times together.}
              clientOutageSeconds: {type: number, description: The longest outage of a client that connects again after 1 s without an answer.}
              untimedClientOutageSeconds: {type: number, description: The longest outage of a client without a timeout.}
              recoverySeconds: {type: number, nullable: true, description: The time until all members served again. Null if they never did.}
            lostWrites: {type: integer, description: "Acknowledged writes that are lost, at the model's rate of writes."}
            condition: {type: string, description: "When it holds, e.g. `if etcd-2 leads`. Empty if always."}
            basis: {ref: modelBasis}
            timeline: {ref: drillTimeline, nullable: true, description: Null if the drill does not apply.}
        observed:
          nullable: true
          description: What the probe has seen. Null unless the drill was completed.
          properties:
            <<: *figures
            lostWrites: {type: integer, nullable: true, description: Acknowledged writes that were missing afterwards. Null if they could not be read.}
            acknowledgedWrites: {type: integer, description: All writes of the probe that were acknowledged.}
            podStartSeconds: {items: {type: number}, description: From the creation of each new pod to the start of its containers.}
            timeline: {ref: drillTimeline}
  restored: {ref: strings, description: The changes that were undone.}
  left: {ref: strings, description: The changes that could not be undone. The next call tries again.}
  stopped: {type: string, description: Why the remaining drills were not run. Empty otherwise.}
definitions:
  drillTimeline:
    description: The course of a drill. Times count from its start.
    properties:
      length: {type: number, description: How long it took.}
      members:
        description: The states of each member. One lasts until the next begins.
        additionalProperties:
          items:
            properties:
              start: {type: number, description: When it began.}
              status: {enum: [serving, running, down], description: "`running`: its process runs, but does not serve."}
              leader: {type: boolean, description: Whether it led.}
              ready: {type: boolean, description: Whether its pod was ready.}
              node: {type: string, description: Its node. Empty if it had none.}
              revision: {type: string, description: The revision of its pod.}
              reason: {type: string, description: Why it did not serve.}
      outages: {items: {items: {type: number}}, description: The start and the end of each outage.}
      steps: {items: {items: {type: [number, string]}}, description: "When each step began, and what it did."}
