description: What quorate diagnose --list prints.
properties:
  playbooks:
    description: Those of --playbooks, then the built-in ones.
    items:
      properties:
        name: {type: string, description: As --playbook takes it.}
        title: {type: string, description: What it is for.}
        source: {type: string, description: Where it comes from. May be empty.}
        kinds: {ref: strings, description: The kinds that it applies to. Empty for all.}
        alerts: {ref: strings, description: The alerts that select it.}
        symptoms: {ref: strings, description: The symptoms that select it.}
  causes: {ref: titles, description: The causes that a diagnosis can find.}
  remedies: {ref: titles, description: What --remedy takes.}
  checks: {ref: titles, description: The checks that a playbook can use.}
definitions:
  titles:
    items:
      properties:
        name: {type: string, description: Its ID.}
        title: {type: string, description: "What it is, in a few words."}
