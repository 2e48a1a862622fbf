description: The result of quorate audit --checklist.
properties:
  checklist: {enum: [pre-production, production, incident], description: Its name.}
  source: {type: string, description: What was read.}
  items:
    description: The items, in order.
    items:
      properties:
        id: {type: string, description: "Its ID, e.g. backups."}
        title: {type: string, description: What must be done.}
        state: {ref: itemState, description: The worst state of its entries.}
        entries:
          description: The evidence, the worst first.
          items:
            properties:
              state: {ref: itemState}
              object: {ref: object, nullable: true, description: Null for the whole namespace.}
              text: {type: string, description: "The evidence, or what is missing."}
              check: {type: string, nullable: true, description: The ID of the check that found it.}
              commands: {ref: commands}
  notJudged: {ref: notJudged}
definitions:
  itemState: {enum: [not done, unknown, check manually, done, not applicable]}
