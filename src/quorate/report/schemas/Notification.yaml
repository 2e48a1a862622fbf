description: The body of a webhook of quorate watch --notify. Its exitCode is 0 when resolved, else 1.
properties:
  id: {type: string, description: Of this notification; also in the header Idempotency-Key.}
  status: {enum: [firing, update, resolved], description: Each incident fires once and is resolved once on a route.}
  route: {enum: [page, ticket], description: Critical alerts page.}
  incident: {type: string, description: "The same from firing to resolved. With route, it is the deduplication key for a pager."}
  title: {type: string, description: "One line: what, where, since when."}
  cluster: {type: string, description: The cluster's name.}
  subject: {type: string, description: "What it is about, e.g. statefulset/db in prod, node/node-2 or zone/zone-b."}
  at: {ref: time, description: When the notification was created.}
  since: {ref: time, description: When the incident began.}
  durationSeconds: {type: integer, description: "So far; when resolved, until the recovery."}
  down: {type: boolean, description: Whether a workload has too few ready pods.}
  nodeFailure: {ref: nodeFailure, nullable: true, description: Null for other causes and after the recovery.}
  workloads:
    description: Up to 200, the worst first. Empty if the subject is not watched.
    items:
      properties:
        kind: {type: string, description: "Its kind, e.g. StatefulSet."}
        namespace: {type: string, description: Its namespace.}
        name: {type: string, description: Its name.}
        state:
          enum: [down, problem, degraded, unknown, changing, "ready, members not asked", healthy, ready, stopped]
          description: Too few pods are ready; a cause or an alert is known; a pod is missing; it starts or is updated; all is well; scaled to 0.
        ready: {type: integer, description: Ready pods.}
        desired: {type: integer, description: Desired pods.}
        needed: {type: integer, description: Pods that must be ready for it to be available.}
  alerts: {items: {ref: firingAlert}, description: "Up to 20. When resolved: those that fired."}
  diagnosis: {ref: watchedDiagnosis, nullable: true, description: Of the worst workload. Null when resolved or not yet known.}
  lastCause: {type: string, description: The title of the last cause that was reported.}
  changes: {ref: strings, description: What has changed since the previous notification.}
  url: {type: string, description: A link to the page.}
