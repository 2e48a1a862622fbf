# What the kinds share. report/schema.py explains the abbreviations; report/shapes.py and coverage.py build the data.
envelope:
  title: Quorate output
  description: What every command prints with -o json or -o yaml. Within one apiVersion, fields are only added.
  properties:
    apiVersion: {const: quorate.dev/v1, description: The version of this schema.}
    kind: {type: string, description: The type of result. It determines the other fields.}
    quorateVersion: {type: string, description: The version of Quorate that wrote it.}
    exitCode:
      enum: [0, 1, 2, 130]
      description: "The command's exit code: 0 nothing is wrong, 1 a problem or refused, 2 an error or unknown, 130 interrupted."
    warnings: {ref: strings, description: The warnings that were also printed on stderr.}

strings: {items: {type: string}}
time: {type: string, format: date-time, description: "RFC 3339, in UTC."}
severity: {enum: [error, warning, note]}
place: {type: string, description: "Where it is written, as FILE:LINE or a path. Empty for an object of a cluster."}
environments: {items: {type: string}, description: The repository's environments in which it occurs. Empty for other input.}
commands: {items: {type: string}, description: "Shell commands, in order."}

health:
  description: >-
    The verdict of status, diagnose and watch. healthy: the members say so. ready, members not asked: only readiness was seen.
    ready: it has no queries and holds no data. stopped: it has 0 replicas.
  enum: [split brain, down, degraded, unknown, "ready, members not asked", healthy, ready, stopped]
object:
  description: A Kubernetes object.
  properties: &object
    kind: {type: string, description: "Its kind, e.g. StatefulSet."}
    namespace: {type: string, description: Empty if the kind is cluster-scoped.}
    name: {type: string, description: Its name.}

finding:
  description: One mistake or fault in one object.
  properties:
    key: {type: string, description: Identifies it from run to run.}
    check: {type: string, description: "The ID of the check, drill or cause. Empty if a diagnosis found no cause."}
    title: {type: string, description: The kind of problem in a few words. May be empty.}
    severity: {ref: severity}
    object: {ref: object, nullable: true, description: The object that has the problem. Null for a namespace or the cluster.}
    workload: {ref: object, nullable: true, description: The workload that is affected.}
    causedBy: {ref: object, nullable: true, description: Another object whose problem causes this one.}
    field: {type: string, description: "The path in the object, e.g. spec.template.spec.containers[db].livenessProbe."}
    place: {ref: place}
    environments: {ref: environments}
    since: {ref: time, nullable: true, description: "When it began, if known."}
    message: {type: string, description: What is wrong.}
    evidence: {ref: strings, description: The facts that it is based on.}
    proof: {ref: proof}
    fix: {ref: fix}
    assessment: {ref: assessment, optional: true}

proof:
  description: How a finding is known.
  properties:
    kind:
      enum: [observed, simulated, refuted, not simulated]
      description: Observed in objects, events or logs; shown in a simulated cluster; shown there to be harmless; or unproven.
    text: {type: string, description: "What was seen, or why there is no proof."}
    drill: {type: string, description: "The drill that was simulated, if any."}
    before: {type: string, description: Its verdict without the fix.}
    after: {type: string, description: Its verdict with the fix.}
    detail: {type: string, description: The reason for its verdict.}
    model: {ref: modelBasis, nullable: true, description: Null if no model of the software was needed.}

fix:
  description: What to do about a finding.
  properties:
    title: {type: string, description: In the imperative. Empty if no fix is known.}
    simulated: {type: boolean, description: Whether a simulation has shown that it helps.}
    risk: {type: string, description: "What it costs, or what to check first."}
    immutable: {type: string, description: "A changed field that a running object does not accept, if any."}
    commands: {ref: commands}
    changes:
      description: The edits of objects.
      items:
        properties:
          object: {ref: object}
          new: {type: boolean, description: Whether the object is created.}
          place: {ref: place}
          patch: {description: "The patch, or the whole new object."}
    values:
      optional: true
      nullable: true
      description: The same edits as values of the Helm chart that renders the objects.
      properties:
        chart: {type: string, description: The chart's name.}
        release: {type: string, description: The release's name.}
        file: {type: string, nullable: true, description: "The file that holds the release's values, if known."}
        path: {type: array, description: The keys under which the values are in that file.}
        yaml: {description: The values to set.}
    steps:
      optional: true
      description: The instructions of the text report.
      items:
        properties:
          text: {type: string, description: What to do.}
          code: {type: string, description: Commands or YAML to paste. May be empty.}
          language: {type: string, description: "sh or yaml; empty without code."}

judged:
  description: The stateful workloads that were judged.
  items:
    properties:
      <<: *object
      release: {type: string, nullable: true, description: The Helm release that installs it.}
      place: {ref: place}
      environments: {ref: environments}

notJudged:
  description: The workloads, applications and files that could not be read, rendered or simulated. They never count as passed.
  items:
    properties:
      name: {type: string, description: "KIND/NAMESPACE/NAME or a path, as accept-not-judged in .quorate.yaml takes it."}
      place: {ref: place}
      environments: {ref: environments}
      stateful: {enum: ["yes", maybe, "no"], description: Whether it is or contains a stateful workload.}
      reason: {type: string, description: Why it was not judged.}
      nextStep:
        description: What would let it be judged.
        properties:
          title: {type: string, description: In the imperative.}
          commands: {ref: commands}
      accepted: {type: string, nullable: true, description: "The reason given in .quorate.yaml, if it is accepted."}

restoreTest:
  description: The result of one restore test. Null values were not measured.
  properties:
    at: {ref: time, description: When the restore began.}
    verdict: {enum: [restorable, starts, failed], description: "restorable: the check passed; starts: there was no check."}
    member: {type: string, description: The restored pod.}
    backup: {type: string, description: The VolumeSnapshots or the Velero backup.}
    dataOf: {ref: time, nullable: true, description: When the backup was taken.}
    dataAgeSeconds: {type: integer, nullable: true, description: The age of the backup (RPO).}
    readySeconds: {type: integer, nullable: true, description: Time until the pod was ready.}
    verifiedSeconds: {type: integer, nullable: true, description: Time until the check passed (RTO).}
    sizeBytes: {type: integer, nullable: true, description: The requested size of the pod's PVCs.}
    summary: {type: string, description: The result in one line.}
modelBasis: {enum: [measured, documented, assumed], description: What the timings of the software's model rest on.}

drillVerdict: {enum: [pass, accepted, degraded, fail, skipped]}

concerned: {items: {type: string}, description: "The objects that it concerns, as Kind/name."}

observations:
  items:
    properties:
      message: {type: string, description: The fact.}
      where: {type: string, description: "The object and field, event or log that shows it."}
      at: {ref: time, nullable: true, description: "When it began, if known."}

assessment:
  description: How a diagnosis has weighed a cause.
  properties:
    state: {enum: [problem, notice, progress], description: "notice: nothing is wrong yet. progress: a change is in progress."}
    grade:
      enum: [confirmed, likely, cause unknown]
      description: "confirmed: the evidence states the reason. likely: it allows others. cause unknown: it only shows what happens."
    for: {ref: observations, description: The evidence for it.}
    against: {ref: observations, description: The evidence against it.}
    missing: {ref: strings, description: Evidence that was not available.}
    objects: {ref: concerned}
    explainedBy: {type: string, nullable: true, description: Another cause of which this one is a consequence.}
    fixCheck: {type: string, nullable: true, description: "What a dry run and a simulated copy have shown of its fix, or why it was not checked."}
    remedies:
      description: What --fix tries, in order.
      items:
        properties:
          name: {type: string, description: As --remedy takes it.}
          target: {type: string, description: "The object, as Kind/name."}
          parameters: {type: object, description: As --param takes them.}

nodeFailure:
  description: Failed nodes, as the shared cause of an incident.
  properties:
    nodes: {ref: strings, description: "The nodes that are, or were, NotReady with pods of the workloads."}
    zone: {type: string, description: "Their zone, if all of its nodes are NotReady; else empty."}
    since: {ref: time, description: When the first one became NotReady.}

watchedDiagnosis:
  description: The short diagnosis of a watched workload.
  properties:
    finding: {ref: finding, description: The most likely cause.}
    otherCauses: {ref: strings, description: The titles of further causes.}
    command: {type: string, description: The command for the full diagnosis. May be empty.}

firingAlert:
  description: An alert that quorate watch has raised or received.
  properties:
    name: {type: string, description: Its alertname.}
    severity: {enum: [critical, warning, info], description: Critical alerts page; the others are tickets.}
    since: {ref: time, description: When it began to fire.}
    summary: {type: string, description: What is wrong.}
    sources: {items: {enum: [quorate, alertmanager]}, description: Where it comes from.}
    silenced: {optional: true, type: boolean, description: Whether a planned change silences it.}
