description: Files for another program, such as alerting rules or dashboards.
properties:
  files:
    description: The files, in the order in which -o text prints them.
    items:
      properties:
        name: {type: string, description: A suggested file name.}
        content: {type: string, description: The exact content.}
