# The documentation site, which Zensical builds: make docs. tools/make_reference.py writes docs/reference first.
site_name: Quorate
site_description: Audit, rehearse, diagnose and change stateful workloads on Kubernetes

theme:
  font: false # web fonts would come from another host
  icon:
    logo: lucide/database
  features: [content.code.copy, navigation.footer, navigation.indexes, navigation.sections, navigation.tabs, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light mode}
extra_css: [assets/site.css]
extra:
  polyfills: # loaded in this order, before the theme's script
    - assets/iframe-worker.js # else the plugin "offline" loads it from another host
    - assets/questions.js

plugins:
  - search
  - meta # reads docs/decisions/.meta.yml
  - awesome-nav # reads docs/.nav.yml
  - offline # the site, with its search, also works from a disk
  - mkdocstrings:
      handlers:
        python:
          paths: [src]
          options:
            docstring_section_style: list
            heading_level: 2
            separate_signature: true
            show_root_full_path: false
            show_root_heading: true
            show_signature_annotations: true
            show_source: false

markdown_extensions:
  - admonition
  - attr_list
  - def_list
  - tables
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences

validation:
  links: {not_found: warn, anchors: warn}
