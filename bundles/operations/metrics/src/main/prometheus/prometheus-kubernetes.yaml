# A Prometheus configuration for nodes in Kubernetes. See docs/operate/metrics.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [ngrid-alerts.yaml]

scrape_configs:
  # The pods of kubernetes.yaml in all namespaces, including those that are not ready.
  # Prometheus needs the permission to get, list and watch pods.
  - job_name: ngrid
    metrics_path: /ngrid-metrics/metrics
    kubernetes_sd_configs:
      - role: pod
        selectors:
          - {role: pod, label: app.kubernetes.io/name=ngrid}
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_container_port_name], regex: http, action: keep}
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      # Unlike its address, the name of a pod survives a restart.
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
