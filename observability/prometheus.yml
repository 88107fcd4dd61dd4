# What Prometheus scrapes in docker-compose.yml: the Actuator of each service, with the certificate of the group system:monitoring.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [/etc/prometheus/rules.yml]

# The dashboards and alerts select the services by these job names.
scrape_configs:
  - job_name: store
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: &monitoring
      ca_file: /pki/ca.crt
      cert_file: /pki/monitoring.crt
      key_file: /pki/monitoring.key
    static_configs:
      - targets: [store-1:8081, store-2:8081, store-3:8081]

  - job_name: apiserver
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    static_configs:
      - targets: [apiserver-1:8082, apiserver-2:8082]

  - job_name: controller
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    static_configs:
      - targets: [controller-1:8083, controller-2:8083]

  - job_name: scheduler
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    static_configs:
      - targets: [scheduler-1:8084, scheduler-2:8084]

  - job_name: hollow-nodes
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    static_configs:
      - targets: [hollow-nodes:8085]
