# The documentation site, which Zensical builds: make docs. tools/make_reference.py writes docs/reference first.
site_name: Quorate
site_description: Audit, rehearse, diagnose and change stateful workloads on Kubernetes

theme:
  font: false # web fonts would come from another host
  icon:
    logo: lucide/database
  features: [content.code.copy, navigation.footer, navigation.indexes, navigation.tabs, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light mode}
extra_css: [assets/site.css]
extra:
  polyfills: [assets/iframe-worker.js] # else the plugin "offline" loads it from another host

plugins:
  - search
  - offline # the site, with its search, also works from a disk
  - mkdocstrings:
      handlers:
        python:
          paths: [src]
          options: {show_source: false, show_root_heading: true, show_root_full_path: false, heading_level: 2}

markdown_extensions:
  - admonition
  - attr_list
  - tables
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences

validation:
  links: {not_found: warn, anchors: warn}

nav:
  - Start:
      - index.md
      - install.md
      - tutorial.md
  - How-to guides:
      - Before you deploy:
          - guides/audit-a-repository.md
          - guides/audit-a-cluster.md
          - guides/fix-findings.md
          - guides/ignore-a-finding.md
          - guides/ci.md
          - guides/rehearse.md
      - On call:
          - guides/diagnose.md
          - guides/watch.md
          - guides/prometheus.md
      - Change a cluster:
          - guides/drain-a-node.md
          - guides/rollout.md
          - guides/resize.md
          - guides/pvcs-and-backups.md
      - Extend and integrate:
          - guides/unknown-software.md
          - guides/python-and-assistants.md
          - guides/simulated-cluster.md
          - guides/test-an-operator.md
  - Concepts:
      - concepts/results.md
      - concepts/simulated-and-measured.md
      - concepts/permissions.md
  - Reference:
      - reference/commands.md
      - reference/checks.md
      - reference/drills.md
      - reference/software.md
      - reference/causes.md
      - reference/faults.md
      - reference/python.md
      - File formats: formats.md
      - reference/catalogue-entries.md
      - annotations.md
  - Runbooks: alerts/
  - Contribute:
      - architecture.md
      - Decisions: decisions/
