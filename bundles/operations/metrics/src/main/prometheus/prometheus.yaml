# A Prometheus configuration for nodes at fixed addresses. See docs/operate/metrics.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [ngrid-alerts.yaml]

scrape_configs:
  # List every node of the cluster.
  - job_name: ngrid
    metrics_path: /ngrid-metrics/metrics
    static_configs:
      - targets: ["node-1:8181", "node-2:8181", "node-3:8181"]
