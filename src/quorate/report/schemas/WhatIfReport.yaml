description: The result of quorate rehearse --what-if. It is simulated from the state that was read.
properties:
  action: {enum: [fail, drain, delete], description: What was simulated.}
  target: {ref: object, description: "The Node, Zone or Pod."}
  summary: {type: string, description: The result in one sentence.}
  simulatedSeconds: {type: number, description: The length of the simulation.}
  effects:
    description: The affected workloads, the worst first.
    items:
      properties:
        workload: {ref: object}
        verdict: {enum: [down, blocks, degraded], description: "It is unavailable, blocks the drain, or has fewer ready pods."}
        summary: {type: string, description: What happens to it.}
        remedy: {type: string, description: "The manual steps, with commands between backticks. May be empty."}
        desired: {type: integer, description: Its desired pods.}
        needed: {type: integer, description: The ready pods that it needs to serve.}
        readyBefore: {type: integer, description: Its ready pods before the event.}
        minReady: {type: integer, description: The lowest number of ready pods.}
        downtimeSeconds: {type: number, description: The time in which it is unavailable.}
        recoverySeconds: {type: number, nullable: true, description: The time until all pods are ready. Null if they never are.}
        timeline:
          description: What happens, in order.
          items:
            properties:
              afterSeconds: {type: number, description: The time since the event.}
              text: {type: string, description: What happens.}
  unaffected: {type: integer, description: The number of other stateful workloads.}
  assumptions: {ref: strings, description: What the simulation assumes.}
  notJudged: {ref: notJudged}
