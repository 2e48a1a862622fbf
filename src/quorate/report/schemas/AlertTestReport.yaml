description: The result of quorate alerts test.
properties:
  summary: {type: string, description: The result in one sentence.}
  passed: {type: boolean, description: Whether no rule failed and every long outage pages.}
  sample: {type: boolean, description: Whether the sample StatefulSet was used.}
  untested: {ref: strings, description: "The applications that could not be read or simulated, with the reason."}
  rules:
    description: One entry for each alerting rule.
    items:
      properties:
        alert: {type: string, description: The alert's name.}
        title: {type: string, description: "The name, with the labels that distinguish rules of the same name."}
        severity: {type: string, description: Its severity label.}
        source: {type: string, description: Where it is defined.}
        status:
          enum: [fires, noisy, always, silent, untestable, error]
          description: It fires in a failure, in a normal operation, in a healthy cluster or never; or it cannot be tested or evaluated.
        synthetic: {type: boolean, description: Whether it fires only on generated series.}
        expected:
          nullable: true
          description: Where it must fire.
          properties:
            drills: {ref: strings, description: The drills.}
            withinSeconds: {type: integer, nullable: true, description: The deadline.}
        fires:
          description: The drills in which it fires.
          items:
            properties:
              drill: &drill {type: string, description: The drill's name.}
              application: &application {type: string, description: The application that the drill ran against.}
              afterSeconds: &after {type: integer, description: Time from the start of the drill until the alert fires.}
              stepSeconds: {type: integer, description: The evaluation interval that was used.}
        reason: {type: string, description: Why it is silent or untestable.}
        failures: {ref: strings, description: Why it fails the test.}
        missing:
          description: Metrics that it reads and the simulation lacks.
          items:
            properties:
              metric: {type: string, description: The metric or selector.}
              from: {type: string, description: Its exporter.}
  outages:
    description: The outages of more than five minutes. Empty if only some rules were tested.
    items:
      properties:
        drill: *drill
        application: *application
        seconds: {type: integer, description: The length of the outage.}
        page:
          nullable: true
          description: The first page. Null if no alert pages.
          properties:
            alert: {type: string, description: The alert's name.}
            afterSeconds: *after
  drills:
    description: One entry for each drill and application.
    items:
      properties:
        drill: *drill
        application: *application
        seconds: {type: integer, description: The simulated time.}
        skipped: {type: string, description: Why it was skipped. Empty if it ran.}
