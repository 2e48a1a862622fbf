# A minimal Prometheus configuration for Quorate's rules. Put it beside quorate.rules.yaml and the token of quorate watch.
global:
  scrape_interval: 30s          # as --interval of `quorate alerts rules`
rule_files: [quorate.rules.yaml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["localhost:9093"]}]
scrape_configs:
  - job_name: kube-state-metrics   # the rules select this job; --job names another
    honor_labels: true
    static_configs: [{targets: ["localhost:9747"]}]   # quorate watch -A --token-file token
    authorization: {credentials_file: token}
