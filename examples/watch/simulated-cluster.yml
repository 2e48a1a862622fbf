# Prometheus scrapes a cluster of `quorate sim up --port 6443`. Replace TOKEN with the token in quorate.kubeconfig.
# Simulated pods and nodes have no reachable addresses, so they are scraped through the API server.
scrape_configs:
  - job_name: kube-state-metrics      # the job label in the mixin's rules
    scheme: https
    authorization: { credentials: TOKEN }
    tls_config: { insecure_skip_verify: true }
    static_configs:
      - targets: ["127.0.0.1:6443"]
  - job_name: pods
    kubernetes_sd_configs: [{ role: pod, kubeconfig_file: quorate.kubeconfig }]
    scheme: https
    authorization: { credentials: TOKEN }
    tls_config: { insecure_skip_verify: true }
    relabel_configs:
      - { source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], regex: "true", action: keep }
      - source_labels: [__meta_kubernetes_namespace, __meta_kubernetes_pod_name, __meta_kubernetes_pod_container_port_number]
        regex: (.+);(.+);(.+)
        target_label: __metrics_path__
        replacement: /api/v1/namespaces/$1/pods/$2:$3/proxy/metrics
      - { target_label: __address__, replacement: "127.0.0.1:6443" }
      - source_labels: [__meta_kubernetes_pod_name, __meta_kubernetes_pod_container_port_number]
        separator: ":"
        target_label: instance
      - { source_labels: [__meta_kubernetes_namespace], target_label: namespace }
      - { source_labels: [__meta_kubernetes_pod_name], target_label: pod }

  - job_name: kubelet
    kubernetes_sd_configs: [{ role: node, kubeconfig_file: quorate.kubeconfig }]
    scheme: https
    authorization: { credentials: TOKEN }
    tls_config: { insecure_skip_verify: true }
    relabel_configs:
      - source_labels: [__meta_kubernetes_node_name]
        target_label: __metrics_path__
        replacement: /api/v1/nodes/$1/proxy/metrics
      - { target_label: __address__, replacement: "127.0.0.1:6443" }
      - { source_labels: [__meta_kubernetes_node_name], target_label: node }
