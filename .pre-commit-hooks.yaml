- id: quorate-audit
  name: quorate audit
  description: Find misconfigurations of stateful workloads that cause outages or data loss
  entry: quorate audit --changed
  language: python
  files: \.(ya?ml|json|tpl)$
  require_serial: true  # one call gets all files, so that each chart and overlay is audited once
