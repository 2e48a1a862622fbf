description: The result of quorate diagnose.
properties:
  source: {type: string, description: "The cluster, dump or manifests."}
  simulated: {type: boolean, description: "Whether manifests were diagnosed in a simulated cluster, whose containers are assumed to work."}
  notJudged: {ref: notJudged}
  sharedCauses:
    description: Causes that several workloads share, such as a lost node.
    items:
      properties:
        check: {type: string, description: The ID of the cause.}
        title: {type: string, description: The cause in a few words.}
        objects: {ref: concerned}
        since: {ref: time, nullable: true, description: "When it began, if known."}
        dependents:
          description: The affected workloads.
          items:
            properties:
              object: {ref: object}
              pods: {ref: strings, description: Its affected pods.}
              claims: {ref: strings, description: Their PVCs.}
  diagnoses:
    description: One for each object, the most urgent first.
    items:
      properties:
        object: {ref: object}
        verdict: {enum: [healthy, ready, "ready, members not asked", stopped, progressing, problem, unknown], description: "unknown: there are symptoms, but no cause was found."}
        health: {ref: health, nullable: true, description: The verdict on its whole application. Null if it is not stateful.}
        causedBy: {ref: object, nullable: true, description: Another object in which the main cause lies.}
        headline: {type: string, description: The diagnosis in one sentence.}
        at: {ref: time, description: The time of the evidence.}
        since: {ref: time, nullable: true, description: "When the problem began, if known."}
        symptoms:
          description: What is wrong, without the cause.
          items:
            properties:
              id: {type: string, description: "Its type, e.g. unready."}
              message: {type: string, description: The symptom in words.}
              where: {type: string, description: The object and field that show it.}
              since: {ref: time, nullable: true, description: "When it began, if known."}
        findings: {items: {ref: finding}, description: "The possible causes, the most likely first."}
        impact:
          description: How far the problem reaches.
          properties:
            ready: {type: integer, description: Ready pods.}
            desired: {type: integer, description: Desired pods.}
            software: {type: string, description: The ID of the recognized software. May be empty.}
            quorum: {type: integer, nullable: true, description: The members that it needs.}
            hasQuorum: {type: boolean, nullable: true, description: Null if it has none or that is unknown.}
            quorumLostSince: {ref: time, nullable: true, description: "When quorum was lost, if known."}
            pods: {ref: strings, description: The affected pods.}
            claimsAtRisk: {ref: strings, description: PVCs that are lost or being deleted.}
            servicesWithoutEndpoints: {ref: strings, description: Its Services without a ready pod.}
            message: {type: string, description: All of this in words.}
        playbook:
          nullable: true
          description: "The playbook that was run, if any."
          properties:
            name: {type: string, description: As --playbook takes it.}
            title: {type: string, description: What it is for.}
            source: {type: string, description: Where it comes from. May be empty.}
            meaning: {type: string, description: What its alert or symptom means.}
            steps:
              description: In order.
              items:
                properties:
                  title: {type: string, description: The instruction.}
                  read: {ref: strings, description: What was read for it.}
                  results: {ref: strings, description: What was found.}
            rules:
              description: Each compares the times of signals with the onset.
              items:
                properties:
                  id: {type: string, description: Unique within the playbook.}
                  title: {type: string, description: What it would mean if it correlates.}
                  result: {enum: [correlated, not correlated, no evidence], description: Its result.}
                  within: {type: string, description: "The window, e.g. 30m."}
                  widened: {type: boolean, description: Whether the window was extended.}
                  message: {type: string, description: "The nearest signal, or what is missing."}
                  causes: {ref: strings, description: The causes that it stands for.}
            widened: {type: string, description: The result of the wider search if no rule correlates.}
            dismissed:
              description: Common assumptions that do not apply.
              items:
                properties:
                  title: {type: string, description: The assumption.}
                  message: {type: string, description: Why it does not apply.}
            mitigation: {ref: strings, description: The playbook's general advice.}
        timeline:
          description: Oldest first.
          items:
            properties:
              at: {ref: time}
              until: {ref: time, nullable: true, description: The last occurrence of a repeated event.}
              about: {type: string, description: "The object, as Kind/name."}
              message: {type: string, description: What happened.}
              source: {type: string, description: "Where it was read, e.g. event."}
              count: {type: integer, description: How often it happened.}
              warning: {type: boolean, description: Whether it indicates a problem.}
        logs:
          description: "If no cause was found beyond what happens: the patterns of the logs, without those that healthy peers also have."
          items:
            properties:
              pod: {type: string, description: The name of the pod.}
              container: {type: string, description: The name of the container.}
              patterns:
                description: "Lines that differ only in their values, in the order of their last one."
                items:
                  properties:
                    text: {type: string, description: The last line.}
                    count: {type: integer, description: How many lines have this pattern.}
                    level: {enum: [fatal, error, warning, info, ""], description: Their severity; empty if they show none.}
                    first: {ref: time, nullable: true, description: When the first was logged.}
                    last: {ref: time, nullable: true, description: When the last was logged.}
        members: {type: string, description: "Whether the members of its database were asked, and what is not known of them. Empty if its software has no queries."}
        notRead: {ref: strings, description: "Resources that were not read, with the reasons."}
        notExamined: {ref: strings, description: Causes that were not checked because an object is malformed.}
        remarks: {ref: strings, description: Notes on the input.}
        next: {ref: commands, description: Commands that show more if no cause was found.}
