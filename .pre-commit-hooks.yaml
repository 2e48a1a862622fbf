- id: quorate-audit
  name: quorate audit
  description: Find the known mistakes of stateful workloads, each proven by simulation
  entry: quorate audit --changed
  language: python
  files: \.(ya?ml|json|tpl)$
  require_serial: true  # one call gets all files, so that each chart and overlay is audited once
