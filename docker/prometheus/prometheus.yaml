global:
  scrape_interval: 5s
  scrape_timeout: 3s
  evaluation_interval: 5s

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: tidemark
    authorization:
      credentials_file: /run/tidemark/monitor.key
    file_sd_configs:
      - files: [/etc/tidemark-targets.yaml]
    dns_sd_configs:
      - {names: [issuer], type: A, port: 8080, refresh_interval: 10s}
    relabel_configs:
      # Alerts and graphs name nodes as the cluster does.
      - source_labels: [__address__]
        regex: ([^:]+):\d+
        target_label: node
      # DNS doesn't know an issuer's name, so its address stands in.
      - source_labels: [__meta_dns_name, node]
        regex: issuer;(.+)
        replacement: issuer-$1
        target_label: node
