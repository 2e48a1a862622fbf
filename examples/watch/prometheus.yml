# The least that Prometheus needs for the files of docs/watch.md. It goes beside quorate.rules.yaml.
global:
  scrape_interval: 30s          # as --interval of `quorate alerts rules`
rule_files: [quorate.rules.yaml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["localhost:9093"]}]
scrape_configs:
  - job_name: kube-state-metrics   # the rules select this job; --job names another
    honor_labels: true
    static_configs: [{targets: ["localhost:8080"]}]   # kube-state-metrics, or `quorate metrics --port 8080`
